package dev.swarmsim.cli.testing;

import dev.swarmsim.cli.ci.CiResult;
import dev.swarmsim.cli.ci.GitHubAnnotations;
import dev.swarmsim.cli.command.CliCommand;
import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.output.ReportSink;
import dev.swarmsim.cli.report.ReportFormat;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Options for the format and destination of a report. */
public final class ReportOptions {
  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      description = "Output format: text, json or junit (default: text).")
  private ReportFormat format = ReportFormat.TEXT;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FILE",
      description = "Write the report to FILE instead of standard output.")
  private Optional<Path> output = Optional.empty();

  public ReportFormat format() {
    return format;
  }

  /**
   * Opens the destination of the report.
   *
   * @throws UserErrorException if the file cannot be written
   */
  public ReportSink open(CliCommand command) {
    return ReportSink.open(output, command);
  }

  /** Prints annotations if the command runs under GitHub Actions. */
  public void annotate(CiResult result, CliCommand command, CliContext context) {
    GitHubAnnotations.print(result, command, context, format() != ReportFormat.TEXT);
  }
}
