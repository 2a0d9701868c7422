package dev.swarmsim.cli.debug;

import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.cli.text.DurationConverter;
import picocli.CommandLine.Option;

/** Options for the time limit and thread count of a search. */
final class SearchOptions {
  @Option(
      names = "--wall",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      defaultValue = "60s",
      description = "Wall-clock time limit (default: 60s).")
  private long wallNanos;

  @Option(
      names = "--jobs",
      paramLabel = "N",
      defaultValue = "0",
      description = "Number of parallel runs (default: one per processor).")
  private int jobs;

  /**
   * Starts the thread pool; the time limit counts from now.
   *
   * @throws UserErrorException if {@code --jobs} is negative
   */
  SearchPool startPool(CliContext context) {
    if (jobs < 0) {
      throw new UserErrorException(ExitCode.USAGE, "--jobs must be 0 or more");
    }
    return new SearchPool(jobs, wallNanos, context);
  }
}
