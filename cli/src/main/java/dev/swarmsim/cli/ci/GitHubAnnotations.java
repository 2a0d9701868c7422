package dev.swarmsim.cli.ci;

import dev.swarmsim.cli.command.CliCommand;
import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.text.InertText;

/** Prints alerts as workflow commands, which GitHub Actions shows at their lines. */
public final class GitHubAnnotations {
  private GitHubAnnotations() {}

  /**
   * Prints the alerts of a result if the command runs under GitHub Actions.
   *
   * @param toError whether standard output has a document, which must stay alone there. GitHub
   *     reads both streams
   */
  public static void print(
      CiResult result, CliCommand command, CliContext context, boolean toError) {
    if ("true".equals(context.environment().get("GITHUB_ACTIONS"))) {
      Checkout checkout = Checkout.of(context);
      result.alerts().forEach(alert -> command.printAnnotation(line(alert, checkout), toError));
    }
  }

  private static String line(Alert alert, Checkout checkout) {
    String level =
        switch (alert.severity()) {
          case CRITICAL, HIGH -> "error";
          case MEDIUM -> "warning";
          case LOW -> "notice";
        };
    String place =
        alert
            .place()
            .map(at ->
                "file=%s,line=%s,"
                    .formatted(property(checkout.path(at.file())), Math.max(at.line(), 1)))
            .orElse("");
    return "::%s %stitle=%s::%s"
        .formatted(level, place, property(alert.title()), data(alert.message()));
  }

  private static String data(String text) {
    return InertText.of(text).replace("%", "%25").replace("\r", "%0D").replace("\n", "%0A");
  }

  private static String property(String text) {
    return data(text).replace(":", "%3A").replace(",", "%2C");
  }
}
