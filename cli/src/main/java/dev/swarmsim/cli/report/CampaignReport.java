package dev.swarmsim.cli.report;

import dev.swarmsim.cli.ci.CiCase;
import dev.swarmsim.cli.ci.CiResult;
import dev.swarmsim.cli.ci.FileLine;
import dev.swarmsim.cli.text.JsonOutput;
import dev.swarmsim.cli.text.Seeds;
import dev.swarmsim.simulator.base.stored.Build;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.campaign.CampaignStopReason;
import dev.swarmsim.simulator.campaign.CampaignTotals;
import dev.swarmsim.simulator.campaign.RunRecord;
import dev.swarmsim.simulator.campaign.RunRecord.Verdict;
import dev.swarmsim.simulator.campaign.ShardCoverage;
import dev.swarmsim.simulator.run.Failure;
import dev.swarmsim.simulator.run.steps.FailureText;
import dev.swarmsim.simulator.scenario.Expectations;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Formats the results of a campaign as text, as JSON, or for build servers.
 *
 * @param tally all runs, including saved runs of earlier invocations
 * @param invocation the runs of this invocation
 * @param builds how many runs there are of each build
 * @param damagedLines how many lines of stored results cannot be read
 * @param gaps missing and unfinished shards
 * @param sometimes the marks that at least one run should reach
 * @param repeat the command that repeats a run
 * @param file the file of a run's scenario
 */
public record CampaignReport(
    CampaignTotals tally,
    Invocation invocation,
    Map<Build, Long> builds,
    long damagedLines,
    List<ShardCoverage.Gap> gaps,
    Collection<String> sometimes,
    Function<RunRecord, String> repeat,
    Function<RunRecord, String> file) {
  private static final double NANOS = 1e9;
  private static final int LONGEST_TEXT_LINES = 4;
  private static final int MAX_LISTED_GAPS = 10;

  /**
   * One invocation of a campaign, which may have been resumed several times.
   *
   * @param runs its runs
   * @param wallNanos how long it took, in real nanoseconds
   * @param ending why it stopped; empty if it only merged results
   */
  public record Invocation(
      CampaignTotals runs, long wallNanos, Optional<CampaignStopReason> ending) {}

  /**
   * Returns the report as lines of text.
   *
   * @param build the build that reports
   */
  public List<String> text(Build build) {
    var lines = new ArrayList<String>();
    lines.add(speed());
    invocation.ending().flatMap(this::early).ifPresent(lines::add);
    lines.add(verdicts());
    if (tally.partlyTested() > 0) {
      lines.add(
          format(
              "%,d of the passed runs left something untested, and alone would be undecided",
              tally.partlyTested()));
    }
    lines.addAll(untestedLines());
    lines.addAll(gapLines());
    if (builds.keySet().stream().anyMatch(build::isOtherThan)) {
      lines.add(otherBuilds(build));
    }
    for (CampaignTotals.Group group : tally.groups()) {
      RunRecord run = group.quickest();
      lines.add("");
      lines.add(format("%,d x %s", group.runs(), group.summary() + reasonOf(group)));
      lines.add(
          format(
              "  quickest: seed %s, %,d events, at %.3f s",
              Seeds.format(run.seed()),
              run.events(),
              run.failure().map(Failure::timeNanos).orElse(0L) / NANOS));
      run.failure()
          .map(failure -> FailureText.observed(failure.check(), failure.text()))
          .orElse("")
          .lines()
          .limit(LONGEST_TEXT_LINES)
          .forEach(line -> lines.add("  " + line));
      tally.withReason(group).why().lines().forEach(why -> lines.add("  " + why));
      lines.add("  repeat with: " + repeat.apply(run));
    }
    tally
        .statements()
        .forEach((scenario, counts) -> {
          lines.add("");
          lines.add("expectations of " + scenario + " (number of runs):");
          counts.forEach((statement, runs) -> lines.add(format("  %,10d  %s", runs, statement)));
        });
    lines.add("");
    lines.add("coverage (number of runs that reached each mark):");
    tally.reached().forEach((mark, runs) -> lines.add(format("  %,10d  %s", runs, mark)));
    for (String missed : tally.missed(sometimes)) {
      lines.add("  never       " + missed + " (try more seeds or other faults)");
    }
    return lines;
  }

  /** A failure stops a campaign early, so it may well leave something untested. */
  private List<String> untestedLines() {
    var lines = new ArrayList<String>();
    if (tally.failures() == 0 && !tally.untested().isEmpty()) {
      tally.untested().forEach(untested -> lines.add("undecided: " + untested));
      lines.add(
          "  correct the scenario, try more seeds, or allow that with "
              + Expectations.MAY_BE_UNTESTED
              + ": true");
    }
    return lines;
  }

  private List<String> gapLines() {
    var lines = new ArrayList<String>();
    for (ShardCoverage.Gap gap : gaps.subList(0, Math.min(gaps.size(), MAX_LISTED_GAPS))) {
      lines.add(
          format(
              "incomplete: shard %s of seeds %s is %s (%,d of %s); %s",
              gap.plan().shard(),
              gap.plan().ranges(),
              gap.missing() ? "missing" : "unfinished",
              gap.runs(),
              Prose.count(gap.plan().runs(), "run"),
              gap.missing() ? "run it, or name its directory" : "continue it with --resume"));
    }
    if (gaps.size() > MAX_LISTED_GAPS) {
      lines.add(
          format("incomplete: %,d more; --format json lists all", gaps.size() - MAX_LISTED_GAPS));
    }
    return lines;
  }

  private String speed() {
    double seconds = Math.max(invocation.wallNanos(), 1) / NANOS;
    CampaignTotals runs = invocation.runs();
    return format(
        "%s in %.1f s: %,.1f runs/s, %,.0f virtual s/s, %,.0f events/s",
        Prose.count(runs.runs(), "run"),
        seconds,
        runs.runs() / seconds,
        runs.virtualNanos() / NANOS / seconds,
        runs.events() / seconds);
  }

  private String otherBuilds(Build build) {
    return builds.entrySet().stream()
            .map(made ->
                format(
                    "%,d by %s%s",
                    made.getValue(),
                    made.getKey(),
                    build.isOtherThan(made.getKey()) ? "" : ", this one"))
            .collect(Collectors.joining("; ", "runs by build: ", ""))
        + ". A failure found by another build may not reproduce on this one";
  }

  /** Returns the reason if the campaign stopped before the last seed. */
  private Optional<String> early(CampaignStopReason ending) {
    return switch (ending) {
      case SEEDS -> Optional.empty();
      case FAILURES ->
          Optional.of(
              invocation.runs().failures() == 0
                  ? "stopped early: the shards together reached the --failures limit"
                  : format(
                      "stopped early: %s failed; raise --failures to continue",
                      Prose.count(invocation.runs().failures(), "run")));
      case TIME -> Optional.of("stopped early: reached the --time limit");
      case INTERRUPTED -> Optional.of("stopped early: interrupted");
    };
  }

  private String verdicts() {
    long earlier = tally.runs() - invocation.runs().runs();
    String all = earlier == 0 ? "" : format("including %s: ", Prose.count(earlier, "earlier run"));
    return all
        + format(
            "passed %,d, failed %,d, undecided %,d, not deterministic %,d of %,d run twice,"
                + " internal errors %,d",
            tally.runs(Verdict.HELD),
            tally.runs(Verdict.BROKEN),
            tally.runs(Verdict.UNKNOWN),
            tally.runs(Verdict.NOT_DETERMINISTIC),
            tally.repeated(),
            tally.runs(Verdict.ERROR));
  }

  @SuppressWarnings("AnnotateFormatMethod") // @FormatMethod is not on the class path.
  private static String format(String format, Object... values) {
    return String.format(Locale.ROOT, format, values);
  }

  /** Returns what tells a group from others with the same signature. */
  private String reasonOf(CampaignTotals.Group group) {
    String reason = tally.withReason(group).reason();
    return reason.isEmpty() ? "" : " (" + reason + ")";
  }

  /** Returns the report as JSON, without a trailing line feed. */
  public String json(Build build) {
    var json = JsonOutput.by(build).put("runs", tally.runs());
    for (Verdict verdict : Verdict.values()) {
      json.put(verdict.toString(), tally.runs(verdict));
    }
    var part =
        new JsonObject()
            .put("runs", invocation.runs().runs())
            .put("wallNanos", invocation.wallNanos());
    invocation.ending().ifPresent(ending -> part.put("endedBy", ending.toString()));
    return JsonOutput.text(
        json.put("repeated", tally.repeated())
            .put("virtualNanos", tally.virtualNanos())
            .put("events", tally.events())
            .put("session", part.build())
            .put("builds", builds.entrySet().stream().map(CampaignReport::json).toList())
            .put("damagedLines", damagedLines)
            .put("incompleteShards", gaps.stream().map(CampaignReport::json).toList())
            .put("failures", tally.groups().stream().map(this::json).toList())
            .put("statements", tally.statements())
            .put("partlyTested", tally.partlyTested())
            .put("untested", tally.untested())
            .put("reached", tally.reached())
            .put("missed", List.copyOf(tally.missed(sometimes))));
  }

  private static Map<String, Object> json(Map.Entry<Build, Long> made) {
    return new JsonObject()
        .put("swarmsim", made.getKey().version())
        .put("commit", made.getKey().commit())
        .put("runs", made.getValue())
        .build();
  }

  private static Map<String, Object> json(ShardCoverage.Gap gap) {
    return new JsonObject()
        .put("shard", gap.plan().shard().toString())
        .put("seeds", gap.plan().ranges())
        .put("missing", gap.missing())
        .put("runs", gap.runs())
        .put("plannedRuns", gap.plan().runs())
        .build();
  }

  private Map<String, Object> json(CampaignTotals.Group group) {
    RunRecord run = group.quickest();
    return new JsonObject()
        .put("signature", group.signature())
        .put("reason", tally.withReason(group).reason())
        .put("runs", group.runs())
        .put("scenario", run.scenario())
        .put("file", file.apply(run))
        .put("seed", Seeds.format(run.seed()))
        .put("verdict", run.verdict().toString())
        .put("text", run.failure().map(Failure::text).orElse(""))
        .put("traceHash", run.traceHash())
        .put("repeat", repeat.apply(run))
        .build();
  }

  /** Returns one test case for the whole campaign, and one for each kind of failure. */
  public CiResult forCi(Build build) {
    var cases = new ArrayList<CiCase>();
    CiCase whole =
        CiCase.of(
            format("%d runs", tally.runs()), "campaign", Optional.empty(), invocation.wallNanos());
    String missing = String.join("\n", gapLines());
    cases.add(
        gaps.isEmpty()
            ? whole
            : whole
                .ended(CiCase.Status.ERROR, "shards are missing or unfinished", missing)
                .alerting(missing));
    String untested = String.join("\n", untestedLines());
    if (!untested.isEmpty()) {
      cases.add(
          CiCase.of("everything is tested", "campaign", Optional.empty(), 0)
              .ended(CiCase.Status.FAILED, "the campaign is undecided", untested)
              .alerting(untested));
    }
    for (CampaignTotals.Group group : tally.groups()) {
      RunRecord run = group.quickest();
      String text =
          run.failure().map(Failure::text).orElse("") + "\nrepeat with: " + repeat.apply(run);
      cases.add(
          CiCase.of(
                  group.signature() + reasonOf(group),
                  run.scenario(),
                  FileLine.of(file.apply(run), 0),
                  0)
              .ended(CiCase.Status.FAILED, format("%d runs", group.runs()), text)
              .alerting(text));
    }
    List<Map.Entry<String, String>> properties = List.of(Map.entry("commit", build.commit()));
    return new CiResult(
        List.of(
            new CiResult.Suite(
                "campaign", Optional.empty(), invocation.wallNanos(), properties, cases)));
  }
}
