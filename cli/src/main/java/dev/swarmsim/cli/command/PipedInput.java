package dev.swarmsim.cli.command;

import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.scenario.FileLimit;
import dev.swarmsim.simulator.scenario.FileText;
import java.io.IOException;

/** Reads all of standard input for a simulated command, or throws a {@link UserErrorException}. */
public final class PipedInput {
  private PipedInput() {}

  /** Returns it as text, as for a stack file or a manifest. */
  public static String text(CliContext context) {
    try {
      return FileText.of(FileLimit.COMMAND_INPUT.readAll(context.input()));
    } catch (IOException failed) {
      throw unreadable(failed);
    }
  }

  /** Returns its exact bytes as {@link FileContent}, as for a secret. */
  public static String content(CliContext context) {
    try {
      return FileContent.of(FileLimit.COMMAND_INPUT.readAll(context.input()));
    } catch (IOException failed) {
      throw unreadable(failed);
    }
  }

  private static UserErrorException unreadable(IOException failed) {
    return new UserErrorException(
        ExitCode.USAGE, "cannot read standard input: " + failed.getMessage());
  }
}
