package dev.swarmsim.cli.ci;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.advice.audit.Severity;
import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.base.stored.Build;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.base.text.json.Json;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.BinaryOperator;

/**
 * Writes the alerts of a result as SARIF 2.1.0, with the fields that GitHub's page "SARIF support
 * for code scanning" requires.
 */
public final class SarifLog {
  private static final int FINGERPRINT_DIGITS = 16;

  private SarifLog() {}

  /** Returns the document, without a trailing line feed. */
  public static String text(CiResult result, Build build, Checkout checkout) {
    var worst = new LinkedHashMap<Alert.Rule, Severity>();
    for (Alert alert : result.alerts()) {
      worst.merge(alert.rule(), alert.severity(), BinaryOperator.minBy(Severity::compareTo));
    }
    List<Tree> rules = worst.keySet().stream().map(rule -> rule(rule, worst.get(rule))).toList();
    List<Tree> notifications =
        result.remarks().stream()
            .map(text -> Tree.of("level", "note", "message", message(text)))
            .toList();
    Tree run =
        Tree.of("results", result.alerts().stream().map(one -> result(one, checkout)).toList())
            .with(
                "tool.driver",
                Tree.of("name", "swarmsim", "version", build.version(), "rules", rules))
            .plus(
                "invocations",
                Tree.of("executionSuccessful", true, "toolExecutionNotifications", notifications));
    Tree log =
        Tree.of("$schema", "https://json.schemastore.org/sarif-2.1.0.json", "version", "2.1.0")
            .plus("runs", run);
    return Json.pretty(Json.parse(log.toString()), "  ");
  }

  private static Tree rule(Alert.Rule rule, Severity worst) {
    String level = level(worst);
    return Tree.of("id", rule.id(), "name", rule.id())
        .put("shortDescription", message(rule.description().split("(?<=\\.) ", 2)[0]))
        .put("fullDescription", message(rule.description()))
        .put("help", message(rule.description() + "\n\n" + rule.help()))
        .with("defaultConfiguration.level", level)
        .put(
            "properties",
            Tree.of("problem.severity", level.equals("note") ? "recommendation" : level));
  }

  private static Tree result(Alert alert, Checkout checkout) {
    // GitHub reads only this key. Its uploader would derive it from a line that alerts may share.
    String hash = FileContent.digest(alert.id());
    Tree fingerprints =
        Tree.of(
            "primaryLocationLineHash",
            hash.substring(hash.length() - FINGERPRINT_DIGITS) + ":1",
            "finding/v1",
            alert.id());
    Tree result =
        Tree.of("ruleId", alert.rule().id(), "level", level(alert.severity()))
            .put("message", message(alert.message()))
            .put("partialFingerprints", fingerprints)
            .with("properties.severity", Prose.word(alert.severity()));
    return alert.place().map(at -> result.plus("locations", location(at, checkout))).orElse(result);
  }

  private static Tree location(FileLine place, Checkout checkout) {
    String uri =
        URLEncoder.encode(checkout.path(place.file()), StandardCharsets.UTF_8)
            .replace("+", "%20")
            .replace("%2F", "/");
    return Tree.EMPTY
        .with("physicalLocation.artifactLocation.uri", uri.startsWith("/") ? "file://" + uri : uri)
        .with("physicalLocation.region.startLine", Math.max(place.line(), 1));
  }

  private static String level(Severity severity) {
    return switch (severity) {
      case CRITICAL, HIGH -> "error";
      case MEDIUM -> "warning";
      case LOW -> "note";
    };
  }

  /**
   * In SARIF, braces are placeholders (§3.11.5), and {@code [text](target)} is a link (§3.11.6).
   */
  private static Tree message(String text) {
    return Tree.of("text", text.replace("{", "{{").replace("}", "}}").replace("](", "] ("));
  }
}
