package dev.swarmsim.simulator.runner.cause;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.run.Failure;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.runner.generate.ScenarioGenerator;
import dev.swarmsim.simulator.runner.shrink.OrderedExecutor;
import dev.swarmsim.simulator.runner.shrink.ResolvedScenarios;
import dev.swarmsim.simulator.runner.shrink.ShrinkDeadline;
import dev.swarmsim.simulator.runner.shrink.Shrinker;
import dev.swarmsim.simulator.runner.shrink.WorldTrial;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.Claim;
import dev.swarmsim.simulator.scenario.Expectations;
import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.FaultCatalogue;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.expression.Condition;
import dev.swarmsim.simulator.scenario.expression.ExpressionException;
import dev.swarmsim.simulator.scenario.expression.ExpressionParser;
import dev.swarmsim.simulator.scenario.read.Vocabularies;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tightens an expectation of a shipped scenario, so that one known step fails it, and hides that
 * step among five random faults. A fault is harmless if the expectation holds without the cause.
 */
@Tag("slow")
class HiddenCausesTest {
  /** With other seeds a random fault can become part of the reason, and then stays. */
  private static final long SEED = Long.getLong("swarmsim.noise-seed", 1);

  private static final long SECOND = 1_000_000_000L;
  private static final int HARMLESS_FAULTS = 5;

  @ParameterizedTest(name = "{0}: {3} {5}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          autolock                  | crash      | 90  | at     | 130 | leader exists        | locked
          deaf-follower             | isolate    | 60  | at     | 170 | term <= 6            | campaigning
          disk-full                 | full       | 20  | at     | 45  | up(managers) == 3    | node-failed
          engine-restarts-in-time   | kill       | 60  | at     | 69  | running(web) == 6    | exited
          force-new-cluster         | crash      | 60  | always | 80  | writable             | members-down
          four-cut-in-half          | partition  | 60  | at     | 110 | leader exists        | members-cut-off
          job-loses-its-node        | crash      | 40  | at     | 42  | running(web) == 2    | node-lost
          leader-crash              | crash      | 60  | at     | 65  | leader exists        | leader-stopped
          leader-freezes            | pause      | 60  | always | 80  | writable             | leader-stopped
          leader-in-the-minority    | isolate    | 60  | always | 80  | writable             | leader-cut-off
          never-healthy             | unhealthy  | 70  | at     | 80  | running(well) == 1   | exited
          nfs-server-down           | nfs        | 45  | at     | 80  | running(s_app) == 1  | cannot-start
          quorum-loss               | crash      | 90  | at     | 110 | writable             | members-down
          registry-outage           | registry   | 25  | at     | 50  | running(new) == 3    | cannot-start
          routing-mesh              | crash      | 60  | at     | 61  | answers(8080) >= 5   | routed-to-lost-node
          spread-over-zones         | crash      | 120 | at     | 125 | running(zoned) == 6  | node-lost
          three-network-cut         | isolate    | 60  | at     | 110 | leader == m1         | leader-cut-off
          two-managers-lose-one     | crash      | 60  | always | 80  | writable             | members-down
          worker-lost               | crash      | 60  | always | 80  | running(web) >= 6    | node-lost
          worker-returns            | crash      | 90  | always | 120 | node(w1) != down     | machine-off
          k8s-disk-on-dead-node     | crash      | 30  | at     | 90  | running(db) == 1     | node-lost
          k8s-etcd-full             | etcd-quota | 5   | at     | 240 | writable             | no-space
          k8s-leader-lost           | crash      | 30  | always | 40  | writable             | leader-stopped
          k8s-node-deleted          | crash      | 30  | always | 50  | running(web) >= 6    | node-lost
          k8s-partition             | isolate    | 30  | at     | 120 | running(web) <= 1    | stray
          k8s-quorum-loss           | crash      | 30  | at     | 40  | writable             | members-down
          k8s-scheduler-down        | kill       | 20  | at     | 45  | pending(web) == 0    | no-scheduler
          k8s-story-one-node        | crash      | 20  | at     | 60  | running(site) >= 1   | node-lost
          k8s-too-many-lost         | crash      | 30  | at     | 120 | running(web) >= 3    | node-lost
          k8s-worker-lost           | crash      | 30  | at     | 90  | node(w1) == ready    | machine-off
          """)
  void explanationNamesTheCauseAndShrinkingKeepsIt(
      String name,
      String kind,
      int causeSeconds,
      String form,
      int seconds,
      String that,
      String reason)
      throws Exception {
    ScenarioSpec tight = tightened(name, form, causeSeconds, seconds, that);
    Step cause =
        tight.steps().stream()
            .filter(step -> step.atNanos() == causeSeconds * SECOND && kindOf(step).equals(kind))
            .findFirst()
            .orElseThrow();
    ScenarioSpec hidden = hidden(tight, cause);

    FailureExplanation explanation = explained(hidden);
    ScenarioSpec shrunk = shrunk(hidden);
    FailureExplanation ofShrunk = explained(shrunk);

    String shown = explanation.lines() + "\n" + ScenarioWriter.write(shrunk);
    List<Integer> named = explanation.needed().steps().stream().map(Step::line).toList();
    assertAll(
        shown,
        () -> assertTrue(named.contains(cause.line()), "names the cause"),
        () -> assertFalse(named.contains(0), "names no random fault"),
        () -> assertTrue(explanation.reason().key().contains(reason), "gives the reason"),
        () -> assertTrue(ofShrunk.reason().key().contains(reason), "keeps the reason"),
        () ->
            assertTrue(
                ofShrunk.needed().steps().stream().anyMatch(step -> kindOf(step).equals(kind)),
                "keeps the cause"),
        () -> assertTrue(kindsOf(tight).containsAll(kindsOf(shrunk)), "keeps no random fault"));
  }

  /** Returns a scenario up to a time, with one expectation. Its commands may fail. */
  private static ScenarioSpec tightened(
      String name, String form, int causeSeconds, int seconds, String that)
      throws IOException, ScenarioException, ExpressionException {
    ScenarioSpec shipped = ScenarioRunner.reader().read(Path.of("../../scenarios", name + ".yaml"));
    long endNanos = seconds * SECOND;
    var steps = new ArrayList<Step>();
    for (Step step : shipped.steps()) {
      if (step.atNanos() < endNanos && step.action() instanceof Action.Command command) {
        steps.add(
            new Step(
                step.id(),
                step.atNanos(),
                command.expectingNothing(),
                Optional.empty(),
                step.line(),
                true));
      } else if (step.atNanos() < endNanos && step.action() instanceof Fault) {
        steps.add(step);
      }
    }
    Condition condition = ExpressionParser.parse(that, Vocabularies.of(shipped.cluster()));
    Claim claim =
        form.equals("always")
            ? Claim.always((causeSeconds - 5) * SECOND, endNanos, condition)
            : Claim.at(endNanos, condition, 0);
    Expectations expect = Expectations.none().withClaims(List.of(claim));
    return shipped.but().steps(steps).expect(expect).endsNanos(endNanos + 60 * SECOND).build();
  }

  /**
   * Adds faults that begin before the failure. None is of the cause's kind, which identifies it.
   */
  private static ScenarioSpec hidden(ScenarioSpec tight, Step cause) throws ScenarioException {
    Failure failure = run(tight).failure().orElseThrow();
    ScenarioSpec source =
        ScenarioRunner.reader()
            .read(
                "noise",
                """
                scenario: 1
                name: noise
                cluster: {orchestrator: %s, managers: 3, workers: 1}
                random:
                  from: [crash, kill, pause, isolate, delay, clog, refuse, reset, stall, slow, slow-disk, clock]
                  during: 10s..%ds
                """
                    .formatted(tight.orchestrator().name(), failure.timeNanos() / SECOND));
    var random = new SplittableRandom(SEED + tight.name().hashCode());
    ScenarioSpec hidden = tight;
    for (int tries = 1; hidden.steps().size() < tight.steps().size() + HARMLESS_FAULTS; tries++) {
      assertTrue(tries < 200, "no harmless fault was found");
      Step drawn = ScenarioGenerator.concrete(source, random.nextLong()).steps().getFirst();
      var steps = new ArrayList<>(hidden.steps());
      steps.add(
          new Step(
              Optional.of("noise" + tries), drawn.atNanos(), drawn.action(), drawn.forNanos(), 0));
      steps.sort(Comparator.comparingLong(Step::atNanos));
      ScenarioSpec candidate = hidden.but().steps(List.copyOf(steps)).build();
      steps.remove(cause);
      if (!kindOf(drawn).equals(kindOf(cause))
          && run(hidden.but().steps(steps).build()).held()
          && run(candidate).failure().map(Failure::text).equals(Optional.of(failure.text()))) {
        hidden = candidate;
      }
    }
    return hidden;
  }

  static ScenarioSpec shrunk(ScenarioSpec scenario) {
    try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
      return new Shrinker(
              new WorldTrial(ScenarioRunner::run, RunOptions.DEFAULT),
              from -> ResolvedScenarios.of(from, ScenarioRunner::run, RunOptions.DEFAULT),
              (from, workers) -> FailureExplainer.keptSteps(from, RunOptions.DEFAULT, workers),
              ScenarioRunner.reader(),
              new OrderedExecutor(thread, 1, ShrinkDeadline.after(() -> 0, 1, () -> false)),
              _ -> {})
          .shrink(scenario)
          .orElseThrow()
          .scenario();
    }
  }

  private static FailureExplanation explained(ScenarioSpec scenario) {
    return FailureExplainer.explain(scenario, RunOptions.DEFAULT, run(scenario)).getFirst();
  }

  private static RunResult run(ScenarioSpec scenario) {
    return ScenarioRunner.run(scenario, RunOptions.DEFAULT);
  }

  private static String kindOf(Step step) {
    return step.action() instanceof Fault fault ? FaultCatalogue.kindOf(fault).name() : "";
  }

  private static List<String> kindsOf(ScenarioSpec scenario) {
    return scenario.steps().stream().map(HiddenCausesTest::kindOf).toList();
  }
}
