package dev.swarmsim.cli.help;

import dev.swarmsim.cli.command.CliCommand;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.Version;
import dev.swarmsim.cli.text.JsonOutput;
import picocli.CommandLine.Option;

/** Shows the swarmsim version, JDK and platform. */
@picocli.CommandLine.Command(
    header = "Shows the swarmsim version, JDK and platform.",
    footer = {"  swarmsim version", "  swarmsim version --json"})
public final class VersionCommand extends CliCommand {
  @Option(names = "--json", description = "Print as JSON.")
  private boolean json;

  @Override
  public Integer call() {
    if (json) {
      print(
          JsonOutput.text(
              JsonOutput.by(Version.build())
                  .put("java", Version.ofJava())
                  .put("system", Version.ofSystem())));
    } else {
      for (String line : new Version().getVersion()) {
        print(line);
      }
    }
    return ExitCode.SUCCESS;
  }
}
