package dev.swarmsim.testkit;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The failure of a test on a cluster: what has failed, then why, and last the end of the log.
 *
 * <p>A build prints the message of a failed property up to four times, and its stack trace once. So
 * there the message has only what has failed, and the stack trace begins with the whole report.
 */
final class ClusterAssertionError extends AssertionError {
  private static final long serialVersionUID = 1L;

  private final String headline;
  private final List<String> report;
  private final boolean inProperty;

  /**
   * @param report the lines below the headline
   */
  ClusterAssertionError(String headline, List<String> report, boolean inProperty) {
    super(headline + indented(inProperty ? List.of("the stack trace has the report") : report));
    this.headline = headline;
    this.report = report;
    this.inProperty = inProperty;
  }

  /** Returns a copy whose report begins with these lines. */
  ClusterAssertionError explainedBy(List<String> lines) {
    var copy =
        new ClusterAssertionError(
            headline, Stream.concat(lines.stream(), report.stream()).toList(), inProperty);
    copy.setStackTrace(getStackTrace());
    Stream.of(getSuppressed()).forEach(copy::addSuppressed);
    return copy;
  }

  static String indented(List<String> lines) {
    return lines.stream().map(line -> "\n  " + line).collect(Collectors.joining());
  }

  @Override
  @SuppressWarnings("OverrideThrowableToString") // The message must stay short; see above.
  public String toString() {
    return getClass().getName() + ": " + headline + indented(report);
  }
}
