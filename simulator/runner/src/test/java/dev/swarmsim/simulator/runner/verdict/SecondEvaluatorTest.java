package dev.swarmsim.simulator.runner.verdict;

import static dev.swarmsim.simulator.runner.verdict.RecordedFacts.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.CheckResult.Outcome;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.runner.verdict.RecordedFacts.Formula;
import dev.swarmsim.simulator.runner.verdict.RecordedFacts.Judgement;
import dev.swarmsim.simulator.runner.verdict.RecordedFacts.Truth;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.expression.Fact;
import dev.swarmsim.simulator.scenario.expression.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the evaluator with {@link RecordedFacts} on random conditions, forms and faults. */
class SecondEvaluatorTest {
  private static final int CASES_PER_FORM = 7;
  private static final int END_SECONDS = 90;
  private static final Fact NODE = new Fact.State("w1");

  /** The replicas of a job cannot be known. */
  private static final List<Fact> NUMBERS =
      List.of(
          Fact.Plain.LEADERS,
          Fact.Plain.CANDIDATES,
          Fact.Plain.TERM,
          Fact.Plain.MANAGERS_UP,
          Fact.Plain.MANAGERS_REACHABLE,
          new Fact.Running(Optional.of("web"), Optional.empty()),
          new Fact.Ready("web"),
          new Fact.Updated("web"),
          new Fact.Replicas("web"),
          new Fact.Replicas("job"),
          new Fact.Pending("web"),
          new Fact.Answers(30_080, Optional.empty()));

  private static final Map<String, String> STEPS =
      Map.of(
          "swarm",
          """
          - {at: 5s, docker: service create -d --name web --replicas 3 -p 30080:80 nginx}
          - {at: 9s, docker: service create -d --name job --mode replicated-job alpine}
          - {at: 9s, docker: service update -d --force --update-delay 9s web}
          """,
          "kubernetes",
          """
          - {at: 5s, kubectl: create deployment web --replicas 3 --image nginx}
          - {at: 5s, kubectl: create service nodeport web --tcp 80:80 --node-port 30080}
          - {at: 9s, kubectl: create job job --image alpine}
          - {at: 9s, kubectl: rollout restart deployment web}
          """);

  /** Each run has 56 cases, so these are 2,240. */
  static Stream<Arguments> runs() {
    return IntStream.rangeClosed(1, 40)
        .mapToObj(seed -> Arguments.of(seed % 2 == 0 ? "swarm" : "kubernetes", seed));
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("runs")
  void bothEvaluatorsAgreeForManySeeds(String orchestrator, int seed) throws ScenarioException {
    bothEvaluatorsAgree(orchestrator, seed);
  }

  @ParameterizedTest
  @CsvSource({"swarm, 41", "kubernetes, 42"})
  void bothEvaluatorsAgree(String orchestrator, int seed) throws ScenarioException {
    var trial = new Trial(orchestrator, seed);
    trial.addCases("when");
    trial.lines.add("expect:");
    for (String form :
        List.of("always", "never", "at", "eventually", "settles", "seen", "sometimes")) {
      trial.lines.add("  " + form + ":");
      trial.addCases(form);
    }

    trial.run();

    trial.comparisons.forEach(Runnable::run);
  }

  @ParameterizedTest
  @CsvSource({
    "swarm, 1, at",
    "swarm, 2, always",
    "swarm, 3, never",
    "kubernetes, 4, at",
    "kubernetes, 5, settles"
  })
  void conditionAndItsNegationNeverBothPass(String orchestrator, int seed, String form)
      throws ScenarioException {
    var trial = new Trial(orchestrator, seed);
    trial.lines.addAll(List.of("expect:", "  " + form + ":"));
    int first = trial.lines.size() + 1;
    for (int i = 0; i < 100; i++) {
      Formula formula = trial.formula(2);
      int from = trial.random.nextInt(60);
      trial.add(form, formula, from, 5);
      trial.add(form, formula.not(), from, 5);
    }

    trial.run();

    var pairs = new HashSet<List<Outcome>>();
    for (int line = first; line < trial.lines.size(); line += 2) {
      pairs.add(List.of(trial.judgement(line).outcome(), trial.judgement(line + 1).outcome()));
    }
    assertFalse(pairs.contains(List.of(Outcome.HELD, Outcome.HELD)));
    assertTrue(pairs.contains(List.of(Outcome.HELD, Outcome.BROKEN)));
    assertTrue(pairs.contains(List.of(Outcome.UNDECIDED, Outcome.UNDECIDED)));
  }

  private static final class Trial {
    final SplittableRandom random;
    final List<String> lines = new ArrayList<>();
    final List<Runnable> comparisons = new ArrayList<>();
    private RecordedFacts second;
    private RunResult result;

    Trial(String orchestrator, int seed) {
      random = new SplittableRandom(seed);
      String head =
          """
          scenario: 1
          name: second
          seed: %d
          ends: %ds
          cluster: {orchestrator: %s, managers: 3, workers: 2}
          random: {pick: 2..6, during: 10s..55s, for: 1s..30s, budget: none, from: [crash, kill, pause, isolate, stall, topple, {hang: web}]}
          steps:
          """
              .formatted(seed, END_SECONDS, orchestrator);
      (head + STEPS.get(orchestrator)).lines().forEach(lines::add);
    }

    void addCases(String form) {
      for (int i = 0; i < CASES_PER_FORM; i++) {
        add(form, formula(2), random.nextInt(60), 1 + random.nextInt(29));
      }
    }

    void add(String form, Formula formula, int fromSeconds, int seconds) {
      String that = "that: \"" + formula.text() + "\"";
      lines.add(
          switch (form) {
            case "when" -> "- {at: 9s, when: {%s}, shuffle: 0}".formatted(that);
            case "always", "never" ->
                "  - {from: %ds, to: %ds, %s}".formatted(fromSeconds, fromSeconds + seconds, that);
            case "at" -> "  - {time: %ds, %s}".formatted(fromSeconds, that);
            case "seen" -> "  - {time: %ds, within: %ds, %s}".formatted(fromSeconds, seconds, that);
            case "sometimes" -> "  - {%s}".formatted(that);
            // An open span would also need the cluster to be at rest when the run ends.
            case "settles" ->
                "  - {after: %ds, within: %ds, to: %ds, %s}"
                    .formatted(fromSeconds, seconds, END_SECONDS, that);
            default -> "  - {after: %ds, within: %ds, %s}".formatted(fromSeconds, seconds, that);
          });
      int line = lines.size();
      comparisons.add(() ->
          compare(form, formula, line, fromSeconds * SECOND, (fromSeconds + seconds) * SECOND));
    }

    private void compare(String form, Formula formula, int line, long from, long to) {
      long end = result.virtualNanos();
      String title = form + ": " + lines.get(line - 1);
      switch (form) {
        case "always" -> agree(second.always(formula, from, to), line, title);
        case "never" -> agree(second.always(formula.not(), from, to), line, title);
        case "at" -> agree(second.always(formula, from, from), line, title);
        case "eventually" -> agree(second.eventually(formula, from, to), line, title);
        case "settles" -> agree(second.always(formula, to, end), line, title);
        case "seen" -> {
          // A turn counts once the cluster has formed. That is within the first second, and the
          // second evaluator does not know when, so only a turn in that second may go either way.
          boolean held = judgement(line).outcome() == Outcome.HELD;
          assertEquals(
              second.turnsTrue(formula, held ? 0 : SECOND, 2 * from - to, to), held, title);
        }
        case "sometimes" ->
            assertEquals(
                second.values(formula, 0, end).containsValue(Truth.TRUE),
                result.marks().containsKey(formula.text()),
                title);
        // A triggered step runs at the instant or a nanosecond later; see TriggerWatch.
        default ->
            assertEquals(
                0,
                (judgement(line).timeNanos()
                        - second.eventually(formula, 9 * SECOND, end).timeNanos())
                    >> 1,
                title);
      }
    }

    /**
     * The second evaluator knows values, but not subjects. The last workload is created at 9s, so a
     * condition that has held before 10s may be untested for want of its subject.
     */
    private void agree(Judgement expected, int line, String title) {
      boolean premature =
          expected.outcome() == Outcome.HELD
              && expected.timeNanos() < 10 * SECOND
              && check(line).detail().contains("did not exist yet");
      if (!premature) {
        assertEquals(expected, judgement(line), title);
      }
    }

    Formula formula(int depth) {
      return switch (random.nextInt(depth == 0 ? 3 : 0, 10)) {
        case 0 -> formula(depth - 1).not();
        case 1 -> formula(depth - 1).and(formula(depth - 1));
        case 2 -> formula(depth - 1).or(formula(depth - 1));
        case 3 -> random.nextBoolean() ? is(Fact.Plain.WRITABLE, "true") : is(NODE, "ready");
        case 4 -> comparison(Fact.Plain.TIME, new Value.Time(random.nextInt(80) * SECOND));
        default ->
            comparison(
                NUMBERS.get(random.nextInt(NUMBERS.size())), new Value.Count(random.nextInt(4)));
      };
    }

    private static Formula is(Fact fact, String value) {
      return new Formula(
          fact + " == " + value, facts -> Truth.of(facts.get(fact).toString().equals(value)));
    }

    private Formula comparison(Fact fact, Value bound) {
      int sign = random.nextInt(-1, 2);
      boolean negated = random.nextBoolean();
      String relation =
          (negated ? List.of(">=", "!=", "<=") : List.of("<", "==", ">")).get(sign + 1);
      return new Formula(
          fact + " " + relation + " " + bound,
          facts ->
              facts.containsKey(fact)
                  ? Truth.of(negated != (Long.signum(size(facts.get(fact)) - size(bound)) == sign))
                  : Truth.UNKNOWN);
    }

    private static long size(Value value) {
      return value instanceof Value.Time time ? time.nanos() : ((Value.Count) value).count();
    }

    void run() throws ScenarioException {
      ScenarioRun run =
          ScenarioRun.open(
              ScenarioRunner.reader().read("second", String.join("\n", lines)), RunOptions.DEFAULT);
      second =
          new RecordedFacts(
              run.stage(),
              Stream.concat(NUMBERS.stream(), Stream.of(NODE, Fact.Plain.WRITABLE)).toList());
      while (run.step()) {
        // The second evaluator records each event.
      }
      result = run.end();
    }

    Judgement judgement(int line) {
      return new Judgement(check(line).outcome(), check(line).timeNanos().orElseThrow());
    }

    private CheckResult check(int line) {
      return result.checks().stream().filter(one -> one.line() == line).findFirst().orElseThrow();
    }
  }
}
