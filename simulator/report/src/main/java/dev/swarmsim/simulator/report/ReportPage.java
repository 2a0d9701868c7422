package dev.swarmsim.simulator.report;

import dev.swarmsim.simulator.base.text.VirtualTimes;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.Failure;
import dev.swarmsim.simulator.run.RunTable;
import dev.swarmsim.simulator.run.cluster.NodeStates;
import dev.swarmsim.simulator.run.steps.FailureText;
import dev.swarmsim.simulator.runner.cause.Cause;
import dev.swarmsim.simulator.runner.cause.FailureExplanation;
import dev.swarmsim.simulator.runner.verdict.RunVerdict;
import dev.swarmsim.simulator.scenario.NodePlan;
import java.io.IOException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Renders a run as a self-contained HTML file. The verdict, the checks and the command to repeat
 * the run are static text; a script draws its recording.
 */
public final class ReportPage {

  private static final Set<String> PLAIN_TOPICS =
      Set.of("fault", "command", "raft", "node", "check");

  /** Maximum number of log lines shown without JavaScript. */
  private static final int MAX_PLAIN_LOG_LINES = 400;

  private final Report report;

  private ReportPage(Report report) {
    this.report = report;
  }

  /**
   * Writes the page.
   *
   * @throws IOException if {@code out} cannot be written
   */
  public static void write(Report report, Appendable out) throws IOException {
    PageTemplate.write("report/report.html", new ReportPage(report).parts(), out);
  }

  private Map<String, String> parts() {
    var parts = new LinkedHashMap<String, String>();
    String verdict = verdict();
    parts.put("version", Html.text(report.version()));
    parts.put("name", Html.text(report.scenario().name()));
    parts.put("verdict", verdict);
    parts.put("style", WebFiles.style("report/report.css"));
    parts.put("script", WebFiles.script("report/report.js"));
    parts.put("about", about());
    parts.put("seed", Html.text(report.seed()));
    parts.put("hash", report.result().traceHash());
    parts.put("length", VirtualTimes.clock(report.result().virtualNanos()));
    parts.put("events", String.format(Locale.ROOT, "%,d", report.result().events()));
    parts.put("machines", machines());
    parts.put("repeat", Html.text(report.repeat()));
    parts.put(
        "failure",
        report.failure().map(this::failure).orElse("")
            + tested().warnings().stream()
                .map(ReportPage::paragraph)
                .collect(Collectors.joining()));
    parts.put("comparison", comparison(report.recorder().tables()));
    parts.put("checks", checks());
    parts.put("checksSummary", Html.text(tested().summary()));
    parts.put(
        "checksOpen",
        count(CheckResult.Outcome.BROKEN) > 1
                || (!verdict().equals("failed") && count(CheckResult.Outcome.UNDECIDED) > 0)
            ? " open"
            : "");
    parts.put("cursor", VirtualTimes.clock(report.cursorNanos()));
    parts.put("data", data());
    parts.put("still", StillPicture.svg(report.recorder(), report.cursorNanos()));
    parts.put("plainLog", plainLog());
    return parts;
  }

  /** Returns what {@code report.js} reads. */
  private String data() {
    var json =
        new JsonObject()
            .put("recording", report.recorder().recording())
            .put("end", micros(report.result().virtualNanos()));
    report
        .failure()
        .ifPresent(failure ->
            json.put(
                "failure",
                new JsonObject()
                    .put("t", micros(failure.timeNanos()))
                    .put(
                        "text",
                        FailureText.once(
                            failure.check()
                                + (failure.text().isEmpty() ? "" : ": " + failure.text())))
                    .build()));
    report.cause().ifPresent(cause -> json.put("chances", chances(cause)));
    return PageTemplate.data(json.build());
  }

  private static Map<String, Object> chances(Cause cause) {
    var json =
        new JsonObject()
            .put("inevitable", micros(cause.inevitableNanos()))
            .put(
                "points",
                cause.points().stream()
                    .map(point -> List.of(micros(point.timeNanos()), point.failed(), point.runs()))
                    .toList());
    cause.lastAvoidableNanos().ifPresent(nanos -> json.put("avoidable", micros(nanos)));
    return json.build();
  }

  /** Rounds up like the recording's rows, so that an event has one time in the whole page. */
  private static long micros(long nanos) {
    return Math.ceilDiv(nanos, 1_000);
  }

  private String verdict() {
    return tested().word();
  }

  private String about() {
    return paragraph(report.scenario().about()) + paragraph(report.note());
  }

  private static String paragraph(String text) {
    return text.isBlank() ? "" : "<p class=\"about\">" + Html.text(text) + "</p>";
  }

  private static String comparison(List<RunTable> tables) {
    if (tables.isEmpty()) {
      return "";
    }
    var html =
        new StringBuilder(
            "<section class=\"comparison\" aria-label=\"The real outage and the simulation\""
                + " tabindex=\"0\">");
    for (RunTable table : tables) {
      html.append("<table>");
      for (int row = 0; row < table.rows().size(); row++) {
        html.append(table.marked().contains(row) ? "<tr class=\"failed\">" : "<tr>");
        for (String cell : table.rows().get(row)) {
          html.append(row == 0 ? "<th>" : "<td>").append(Html.text(cell));
        }
      }
      html.append("</table>");
    }
    return html.append("</section>").toString();
  }

  private String machines() {
    return Stream.of(NodePlan.Part.values())
        .filter(part -> report.recorder().count(part) > 0)
        .map(part -> {
          long count = report.recorder().count(part);
          String noun =
              part == NodePlan.Part.SPARE
                  ? "standalone Engine"
                  : part == NodePlan.Part.MANAGER
                      ? report.recorder().orchestrator().words().manager()
                      : NodeStates.word(part);
          return count + " " + noun + (count == 1 ? "" : "s");
        })
        .collect(Collectors.joining(", "));
  }

  private String failure(Failure failure) {
    boolean expected = report.result().held();
    return "<div class=\"failure%s\"><strong>%s %s</strong> at %s%s<pre>%s</pre></div>"
        .formatted(
            expected ? " expected" : "",
            Html.text(failure.check()),
            expected ? "failed, as the scenario says it must," : "failed",
            VirtualTimes.clock(failure.timeNanos()),
            expected ? "" : "; the report opens there",
            Html.text(
                explained(
                    report.result().checks().stream()
                        .filter(this::shownAbove)
                        .findFirst()
                        .orElseThrow())));
  }

  private String explained(CheckResult check) {
    return String.join("\n", FailureExplanation.linesFor(check, report.explanations()));
  }

  private RunVerdict tested() {
    return RunVerdict.of(report.scenario(), report.result());
  }

  private long count(CheckResult.Outcome outcome) {
    return report.result().checks().stream().filter(check -> check.outcome() == outcome).count();
  }

  private String checks() {
    return tested().entries().stream()
        .sorted(Comparator.comparing(RunVerdict.Entry::kind))
        .map(this::check)
        .collect(Collectors.joining());
  }

  private String check(RunVerdict.Entry entry) {
    CheckResult check = entry.check();
    String sign = entry.passed() ? "&#x2713;" : entry.failed() ? "&#x2715;" : "?";
    String when =
        entry.failed()
            ? check.timeNanos().map(nanos -> " at " + VirtualTimes.clock(nanos)).orElse("")
            : "";
    String text =
        entry
            .untested()
            .map(why -> "not tested: " + why)
            .orElseGet(() -> shownAbove(check) ? "" : explained(check));
    String style = entry.untested().isPresent() ? "undecided" : entry.word();
    return "      <li class=\"%s\"><b role=\"img\" aria-label=\"%s\">%s</b>%s%s%s</li>\n"
        .formatted(
            style,
            entry.word(),
            sign,
            Html.text(check.name()),
            when,
            text.isEmpty() ? "" : " <small>" + Html.text(text) + "</small>");
  }

  private boolean shownAbove(CheckResult check) {
    return report
        .failure()
        .filter(shown -> shown.check().equals(check.name()) && shown.text().equals(check.detail()))
        .isPresent();
  }

  /** Renders the main log lines for browsers without JavaScript. */
  private String plainLog() {
    return report
        .recorder()
        .diagram()
        .rows()
        .read(Set.of("line"), Long.MAX_VALUE)
        .filter(row -> PLAIN_TOPICS.contains(RecordedState.names(row.get(3)).getFirst()))
        .limit(MAX_PLAIN_LOG_LINES)
        .map(row ->
            "    <li>%10s  %s  %s</li>\n"
                .formatted(
                    VirtualTimes.clock((Long) row.get(0) * 1_000),
                    Html.text((String) row.get(2)),
                    Html.text(RecordedState.names(row.get(3)).getLast())))
        .collect(Collectors.joining());
  }
}
