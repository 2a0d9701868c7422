package dev.swarmsim.cli.report;

import dev.swarmsim.cli.text.JsonOutput;
import dev.swarmsim.cli.text.Paint;
import dev.swarmsim.cli.text.Seeds;
import dev.swarmsim.simulator.base.stored.Build;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.base.text.VirtualTimes;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.runner.cause.Cause;
import dev.swarmsim.simulator.runner.cause.CauseSample;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/** Formats a cause analysis as a text chart or as JSON. */
public final class CauseReport {
  /** Number of log lines shown before and after the critical interval. */
  private static final int LINES_AROUND = 4;

  private static final int MAX_LINES_BETWEEN = 12;
  private static final int BAR = 40;

  private final ScenarioSpec scenario;
  private final Cause cause;
  private final List<RunLogLine> log;

  /** Output format. */
  public enum Format {
    /** Human-readable text. */
    TEXT,
    /** Machine-readable JSON. */
    JSON;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * @param log the log of the failing run, in time order
   */
  public CauseReport(ScenarioSpec scenario, Cause cause, List<RunLogLine> log) {
    this.scenario = scenario;
    this.cause = cause;
    this.log = log.stream().filter(line -> line.kind() != RunLogLine.Kind.OUTPUT).toList();
  }

  /** Prints the chart, the conclusion and the log around the critical interval. */
  public void text(Paint paint, Consumer<String> lines) {
    lines.accept(
        "%s, seed %s: %s"
            .formatted(scenario.name(), Seeds.format(scenario.seed()), cause.failure().check()));
    lines.accept("  " + cause.failure().text().lines().findFirst().orElse(""));
    lines.accept("");
    lines.accept("reseeded at  runs with the same failure");
    for (CauseSample point : cause.points()) {
      lines.accept(line(point, paint));
    }
    lines.accept("");
    lines.accept(sentence());
    lines.accept("");
    lines.accept("log around that time:");
    int width = scenario.cluster().names().stream().mapToInt(String::length).max().orElse(0);
    var printer = new LogPrinter(width, paint, lines);
    around().forEach(printer::print);
    lines.accept("");
    lines.accept(
        String.format(
            Locale.ROOT,
            "%s%s",
            Prose.count(cause.runs(), "run"),
            cause.finished() ? "" : "; stopped early: raise --wall for a more precise result"));
  }

  private String line(CauseSample point, Paint paint) {
    String mark = "";
    if (point.timeNanos() == cause.failure().timeNanos()) {
      mark = "  the failure";
    } else if (point.timeNanos() == cause.inevitableNanos()) {
      mark = "  inevitable";
    } else if (point.timeNanos() == cause.lastAvoidableNanos().orElse(-1)) {
      mark = "  still avoidable";
    }
    int length = point.runs() == 0 ? 0 : point.failed() * BAR / point.runs();
    String bar = (point.failed() > 0 && length == 0 ? "▏" : "█".repeat(length));
    return String.format(
        Locale.ROOT,
        "%11s  %3d of %-3d  %s%s",
        VirtualTimes.clock(point.timeNanos()),
        point.failed(),
        point.runs(),
        bar,
        mark.isEmpty() ? "" : paint.strong(mark));
  }

  private String sentence() {
    if (cause.lastAvoidableNanos().isEmpty() && cause.inevitableNanos() > 0) {
      return "The search stopped too early to determine whether the failure was avoidable.";
    }
    if (cause.lastAvoidableNanos().isEmpty()) {
      return "The failure occurred in every reseeded run: the scenario alone causes it.";
    }
    long warning = cause.failure().timeNanos() - cause.inevitableNanos();
    return String.format(
        Locale.ROOT,
        "The failure was avoidable until %s and inevitable from %s, %s before it was detected.",
        VirtualTimes.clock(cause.lastAvoidableNanos().getAsLong()),
        VirtualTimes.clock(cause.inevitableNanos()),
        VirtualTimes.clock(warning));
  }

  /** Returns a bounded excerpt of the log around the critical interval. */
  private List<RunLogLine> around() {
    long from = cause.lastAvoidableNanos().orElse(0);
    int first = 0;
    while (first < log.size() && log.get(first).timeNanos() < from) {
      first++;
    }
    int last = first;
    while (last < log.size() && log.get(last).timeNanos() <= cause.inevitableNanos()) {
      last++;
    }
    return log.subList(
        Math.max(0, first - LINES_AROUND),
        Math.min(log.size(), Math.min(last, first + MAX_LINES_BETWEEN) + LINES_AROUND));
  }

  /** Returns the report as one JSON object. Times are virtual nanoseconds. */
  public String json(Build build) {
    var json =
        JsonOutput.by(build)
            .put("scenario", scenario.name())
            .put("seed", Seeds.format(scenario.seed()))
            .put("failure", JsonReport.failure(cause.failure()))
            .put("inevitableNanos", cause.inevitableNanos());
    cause.lastAvoidableNanos().ifPresent(nanos -> json.put("lastChanceNanos", nanos));
    return JsonOutput.text(
        json.put("runs", cause.runs())
            .put("finished", cause.finished())
            .put("points", cause.points().stream().map(CauseReport::json).toList())
            .put("story", JsonReport.log(around())));
  }

  private static Map<String, Object> json(CauseSample point) {
    return new JsonObject()
        .put("timeNanos", point.timeNanos())
        .put("rolls", point.runs())
        .put("failed", point.failed())
        .put("failedOtherwise", point.failedOtherwise())
        .build();
  }
}
