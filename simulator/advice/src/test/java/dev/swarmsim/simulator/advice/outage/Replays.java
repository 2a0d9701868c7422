package dev.swarmsim.simulator.advice.outage;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.advice.kube.outage.KubeEventImport;
import dev.swarmsim.simulator.advice.swarm.outage.SwarmEventImport;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.kube.imported.ClusterFile;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.RunTable;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.runner.meter.Period;
import dev.swarmsim.simulator.runner.meter.ShortPeriods;
import dev.swarmsim.simulator.runner.meter.ShortPeriods.Shortage;
import dev.swarmsim.simulator.runner.verdict.RunVerdict;
import dev.swarmsim.simulator.runner.verdict.ScenarioRun;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ImportedCluster;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.read.EmbeddedSwarm;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;

/** Imports events, and runs the scenarios that they give. */
final class Replays {
  private Replays() {}

  /** Returns a file of the directory {@code outages}, which may be compressed. */
  static String recorded(String name) throws IOException {
    try (InputStream file = Replays.class.getResourceAsStream("/outages/" + name);
        InputStream text = name.endsWith(".gz") ? new GZIPInputStream(file) : file) {
      return new String(text.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  static ImportedCluster cluster(String text) {
    return ScenarioRunner.reader().swarmFiles().parse(text);
  }

  static String imported(
      String events, ImportedCluster cluster, Optional<Instant> since, Optional<Instant> until) {
    EventImport orchestrator =
        cluster instanceof ClusterFile ? new KubeEventImport() : new SwarmEventImport();
    var record = new EventRecord();
    assertTrue(orchestrator.recognizes(events));
    orchestrator.read("the events", events, new StringReader(events), record);
    return new OutageScenario(orchestrator, record, cluster, since, until)
        .write(Optional.empty(), () -> false)
        .text();
  }

  static ScenarioSpec parse(String scenario) {
    return assertDoesNotThrow(() -> ScenarioRunner.reader().read("outage.yaml", scenario));
  }

  /** Returns the commands and faults, without their times and the usual options of a drain. */
  static List<String> steps(String scenario) {
    return parse(scenario).steps().stream()
        .filter(step -> !(step.action() instanceof Action.Shuffle))
        .map(step ->
            step.action() instanceof Action.Command command
                ? command.command()
                : ScenarioWriter.untimed(step).replaceAll("[{}]|, for: \\w+", ""))
        .map(text -> text.replaceFirst(" --ignore.*", ""))
        .toList();
  }

  /** Runs a scenario, and returns its tables and the checks that did not hold. */
  static String assertVerdict(String expected, String scenario) {
    ScenarioSpec spec = parse(scenario);
    var report = new StringJoiner("\n");
    Observer tables =
        new Observer() {
          @Override
          public void tabulated(RunTable table) {
            table.rows().forEach(row -> report.add(String.join(" ", row)));
          }
        };
    RunResult result = ScenarioRunner.run(spec, RunOptions.DEFAULT.watchedBy(tables));
    result.checks().stream()
        .filter(check -> check.outcome() != CheckResult.Outcome.HELD)
        .forEach(check -> report.add(check.name() + ": " + check.detail()));
    assertEquals(expected, RunVerdict.of(spec, result).word(), steps(scenario) + "\n" + report);
    return report.toString();
  }

  /** Returns for each workload the seconds with too few ready, and as "NAME none" with none. */
  static Map<String, Long> downtime(ScenarioRun run) {
    var periods = new ArrayList<Period<Shortage>>();
    var meter = new ShortPeriods(run.stage().cluster(), 0, periods::add);
    while (run.step()) {
      // The meter observes each event.
    }
    periods.addAll(meter.lasting(run.stage().nowNanos()));
    var seconds = new TreeMap<String, Long>();
    for (Period<Shortage> period : periods) {
      seconds.merge(period.value().workload(), Prose.seconds(period.nanos()), Long::sum);
      seconds.merge(
          period.value().workload() + " none",
          period.value().none() ? Prose.seconds(period.nanos()) : 0,
          Long::sum);
    }
    return seconds;
  }

  static void assertContains(String part, String text) {
    assertTrue(
        text.contains(part),
        () ->
            "no \""
                + part
                + "\" in:\n"
                + text.replaceFirst("(?s)\n" + EmbeddedSwarm.KEY + ":.*", ""));
  }
}
