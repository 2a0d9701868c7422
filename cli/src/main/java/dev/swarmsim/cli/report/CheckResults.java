package dev.swarmsim.cli.report;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.text.json.Json;
import java.io.File;
import java.io.StringWriter;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;

/**
 * The result of {@code check} for build servers: as SARIF 2.1.0, as JUnit XML, and as annotations
 * of GitHub Actions. It reads the JSON output, and so reveals no more than that.
 */
public final class CheckResults {
  /** An error that begins with its file and line, or with helm's template. */
  private static final Pattern PLACED =
      Pattern.compile("(?:(.+?):(\\d{1,9})|(\\S+/templates/\\S+)): .*");

  /**
   * @param level "error" if it fails the check, else "warning", or "note" if it is waived
   */
  private record Reported(
      String id, String level, boolean undecided, String message, String file, int line) {
    String rule() {
      return id.replaceFirst(":.*", "");
    }

    boolean fails() {
      return level.equals("error");
    }
  }

  private final List<Reported> results = new ArrayList<>();
  private final List<String> remarks = new ArrayList<>();
  private final String subject;
  private final Map<String, String> templateFiles = new HashMap<>();

  /**
   * @param json the fields of the JSON output
   * @param subject the file of a finding that names none
   * @param fails whether a severity fails the check
   */
  public CheckResults(Map<String, Object> json, String subject, Predicate<String> fails) {
    this.subject = subject;
    var report = (Tree) Tree.fromJson(json);
    report.trees("findings").forEach(one -> add(one, fails, List.of()));
    report.trees("undecidedFindings").forEach(one -> add(one, fails, report.trees("settle")));
    report
        .trees("waived")
        .forEach(
            one ->
                results.add(
                    new Reported(
                        one.text("id"),
                        "note",
                        false,
                        "Waived: " + one.text("reason"),
                        subject,
                        1)));
    for (Object error : report.get("errors") instanceof List<?> errors ? errors : List.of()) {
      String text = error instanceof Tree tree ? tree.text("error") : error.toString();
      Matcher place = PLACED.matcher(text);
      boolean placed = place.matches();
      results.add(
          new Reported(
              "rejected:" + (results.size() + 1),
              "error",
              false,
              text,
              !placed ? subject : place.group(1) == null ? fileOf(place.group(3)) : place.group(1),
              placed && place.group(2) != null ? Integer.parseInt(place.group(2)) : 1));
    }
    remarks.add(report.text("verdict"));
    report.trees("usedAssumptions").forEach(one -> remarks.add(one.text("line")));
    remarks.addAll(report.texts("notes"));
  }

  private void add(Tree finding, Predicate<String> fails, List<Tree> settling) {
    List<String> doubts = finding.texts("dependsOn");
    var lines =
        new ArrayList<>(
            List.of(finding.text("text"), finding.text("evidence"), finding.text("fix.condition")));
    lines.addAll(finding.texts("fix.diff"));
    if (finding.texts("fix.diff").isEmpty() || finding.text("source.file").isEmpty()) {
      lines.addAll(finding.texts("fix.commands"));
    }
    lines.add(finding.text("advice"));
    doubts.forEach(doubt -> lines.add("Undecided: this finding depends on " + doubt + "."));
    settling.stream()
        .filter(one -> !Collections.disjoint(one.texts("dependsOn"), doubts))
        .forEach(one -> lines.add("If it is true, state: " + one.text("line")));
    lines.removeIf(String::isEmpty);
    String template = finding.text("source.template");
    String file = finding.text("source.file", subject);
    // Rendered manifests may be kept in a repository that lacks their chart.
    boolean inTemplate = !template.isEmpty() && (isFile(fileOf(template)) || !isFile(file));
    results.add(
        new Reported(
            finding.text("id"),
            fails.test(finding.text("severity")) ? "error" : "warning",
            !doubts.isEmpty(),
            String.join("\n", lines),
            inTemplate ? fileOf(template) : file,
            inTemplate ? 1 : (int) finding.number("source.line", 1)));
  }

  /** helm begins the path of a template with the chart's name, and not with its directory. */
  private String fileOf(String template) {
    String inChart = template.substring(template.indexOf('/') + 1);
    return templateFiles.computeIfAbsent(
        template,
        unused ->
            Stream.of(template, inChart)
                .flatMap(
                    path ->
                        Stream.of(
                                "",
                                "charts/",
                                "chart/",
                                "helm/",
                                "deploy/",
                                "deploy/charts/",
                                "deploy/helm/")
                            .map(directory -> directory + path))
                .filter(CheckResults::isFile)
                .findFirst()
                .orElse(template));
  }

  private static boolean isFile(String path) {
    return new File(path).isFile();
  }

  /** Returns a workflow command for each result that is not waived. */
  public List<String> annotations() {
    return results.stream()
        .filter(one -> !one.level().equals("note"))
        .map(
            one ->
                GitHubAnnotations.command(
                    one.level(), relative(one.file()), one.line(), one.id(), one.message()))
        .toList();
  }

  private static String relative(String file) {
    return file.replaceFirst(
            "^(\\.|" + Pattern.quote(Path.of("").toAbsolutePath().toString()) + ")[/\\\\]", "")
        .replace('\\', '/');
  }

  /**
   * Returns the SARIF log. A waived finding is only a notification, since GitHub would open an
   * alert for it.
   */
  public String sarif(String version) {
    Map<Boolean, List<Reported>> byWaiver =
        results.stream().collect(Collectors.partitioningBy(one -> one.level().equals("note")));
    List<Tree> rules =
        byWaiver.get(false).stream()
            .map(Reported::rule)
            .distinct()
            .map(rule -> Tree.of("id", rule).with("shortDescription.text", rule))
            .toList();
    List<Tree> notifications =
        Stream.concat(
                remarks.stream(),
                byWaiver.get(true).stream().map(one -> one.id() + ": " + one.message()))
            .map(text -> Tree.of("level", "note", "message", message(text)))
            .toList();
    Tree run =
        Tree.of("results", byWaiver.get(false).stream().map(CheckResults::sarif).toList())
            .with("tool.driver", Tree.of("name", "swarmsim", "version", version, "rules", rules))
            .plus(
                "invocations",
                Tree.of("executionSuccessful", true, "toolExecutionNotifications", notifications));
    return Json.pretty(
        Json.parse(
            Tree.of(
                    "$schema",
                    "https://json.schemastore.org/sarif-2.1.0.json",
                    "version",
                    "2.1.0",
                    "runs",
                    List.of(run))
                .toString()),
        "  ");
  }

  private static Tree sarif(Reported one) {
    String uri =
        URLEncoder.encode(relative(one.file()), StandardCharsets.UTF_8)
            .replace("+", "%20")
            .replace("%2F", "/");
    return Tree.of(
            "ruleId",
            one.rule(),
            "level",
            one.level(),
            "message",
            message(one.message()),
            "partialFingerprints",
            Tree.of("finding/v1", one.id()))
        .plus(
            "locations",
            Tree.EMPTY
                .with(
                    "physicalLocation.artifactLocation.uri",
                    uri.startsWith("/") ? "file://" + uri : uri)
                .with("physicalLocation.region.startLine", one.line()));
  }

  /** In SARIF, {@code [text](target)} would be a link. */
  private static Tree message(String text) {
    return Tree.of("text", text.replace("](", "] ("));
  }

  /**
   * Returns a test case for each result, and one for the check. What does not fail the check counts
   * as skipped.
   */
  public String junit() {
    var text = new StringWriter();
    try {
      var xml = new IndentedXml(XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(text));
      xml.declaration();
      xml.open("testsuites");
      xml.open(
          "testsuite",
          "name",
          "swarmsim check",
          "tests",
          Integer.toString(results.size() + 1),
          "failures",
          count("failure"),
          "errors",
          count("error"),
          "skipped",
          count("skipped"));
      xml.open("testcase", "classname", subject, "name", "the check has run");
      xml.text("system-out", String.join("\n", remarks));
      xml.close();
      for (Reported one : results) {
        xml.open("testcase", "classname", relative(one.file()), "name", one.id());
        xml.text(
            element(one),
            one.message().lines().findFirst().orElse(""),
            relative(one.file()) + ":" + one.line() + "\n" + one.message());
        xml.close();
      }
      xml.close();
      xml.close();
      xml.end();
    } catch (XMLStreamException impossible) {
      throw new IllegalStateException(impossible);
    }
    return text.toString();
  }

  private static String element(Reported one) {
    return !one.fails() ? "skipped" : one.undecided() ? "error" : "failure";
  }

  private String count(String element) {
    return Long.toString(
        results.stream().map(CheckResults::element).filter(element::equals).count());
  }
}
