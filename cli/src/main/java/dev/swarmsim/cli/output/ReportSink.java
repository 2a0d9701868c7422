package dev.swarmsim.cli.output;

import dev.swarmsim.cli.command.CliCommand;
import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.cli.text.IoErrorText;
import dev.swarmsim.cli.text.LineFeedWriter;
import dev.swarmsim.cli.text.Paint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/** Destination of a report: standard output or a UTF-8 file. */
public final class ReportSink implements AutoCloseable {
  private final CliCommand command;
  private final Optional<ReportFile> file;

  private ReportSink(CliCommand command, Optional<ReportFile> file) {
    this.command = command;
    this.file = file;
  }

  /**
   * Opens the file, or uses the command's output if none is given.
   *
   * @throws UserErrorException if the file cannot be written
   */
  public static ReportSink open(Optional<Path> file, CliCommand command) {
    return new ReportSink(command, file.map(ReportSink::writer));
  }

  public void line(String line) {
    Consumer<String> target =
        file.<Consumer<String>>map(out -> out::println).orElse(command::print);
    target.accept(line);
  }

  /** Returns the colours to use; a file is coloured only with {@code --color always}. */
  public Paint paint(CliContext context) {
    return file.isPresent() ? command.paint(CliContext.none()) : command.paint(context);
  }

  /** Replaces the file, if there is one. Without this call, closing keeps its old content. */
  public void commit() {
    file.ifPresent(ReportFile::commit);
  }

  @Override
  public void close() {
    file.ifPresent(ReportFile::close);
  }

  /**
   * Opens a UTF-8 file for writing, and creates its directory if needed.
   *
   * @return a writer that must be committed
   * @throws UserErrorException if it cannot be opened
   */
  public static ReportFile writer(Path path) {
    return writer(path, false);
  }

  /** Replaces a file with what a function writes. */
  public static void write(Path path, Consumer<LineFeedWriter> content) {
    try (ReportFile out = writer(path)) {
      content.accept(out);
      out.commit();
    }
  }

  /** Replaces a file with a text that may contain secrets, so that only its owner can read it. */
  public static void writePrivate(Path path, String text) {
    try (ReportFile out = writer(path, true)) {
      out.write(text);
      out.commit();
    }
  }

  private static ReportFile writer(Path path, boolean ownerOnly) {
    try {
      return ReportFile.open(path, ownerOnly);
    } catch (NoSuchFileException missing) {
      throw error(path, "its directory cannot be created");
    } catch (IOException unwritable) {
      throw error(path, Files.isDirectory(path) ? "it is a directory" : IoErrorText.of(unwritable));
    }
  }

  /**
   * Checks before a run that its report can be written, without leaving a file behind.
   *
   * @throws UserErrorException if it cannot
   */
  public static void requireWritable(Path path) {
    writer(path).close();
  }

  public static UserErrorException error(Path path, String reason) {
    return new UserErrorException(
        ExitCode.USAGE, "cannot write report \"" + path + "\": " + reason);
  }
}
