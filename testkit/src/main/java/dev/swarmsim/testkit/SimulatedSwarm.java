package dev.swarmsim.testkit;

import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.Stage;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.ClusterPlan;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.expression.Condition;
import dev.swarmsim.simulator.scenario.expression.ExpressionException;
import dev.swarmsim.simulator.scenario.expression.ExpressionParser;
import dev.swarmsim.simulator.scenario.expression.Vocabulary;
import dev.swarmsim.simulator.text.Durations;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A simulated Docker Swarm for tests. Virtual time advances only inside its methods, and all
 * invariants are checked after every event.
 *
 * <p>A failed command or expectation throws an {@link AssertionError} with the seed and the last
 * log lines. A violated invariant throws a {@link
 * dev.swarmsim.simulator.run.BrokenInvariantException}.
 */
public final class SimulatedSwarm {
  private static final long POLL_NANOS = Duration.ofMillis(100).toNanos();
  private static final long COMMAND_TIMEOUT_NANOS = Duration.ofMinutes(2).toNanos();
  private static final int LAST_LINES = 20;

  private final long seed;
  private final ClusterPlan cluster;
  private final WorldStage stage;
  private final ArrayDeque<RunLogLine> log = new ArrayDeque<>();
  private int steps;

  SimulatedSwarm(SwarmBuilder made) {
    this.seed = made.seed();
    this.cluster = made.scenario().cluster();
    this.stage = WorldStage.open(made.scenario(), made.options().loggedTo(this::append));
  }

  /**
   * Returns a builder for a swarm.
   *
   * @param managers number of managers, 1 or more, named m1, m2, ...
   * @param workers number of workers, named w1, w2, ...
   */
  public static SwarmBuilder of(int managers, int workers) {
    return new SwarmBuilder(managers, workers);
  }

  /** Returns the underlying stage, for operations that this class does not offer. */
  public WorldStage stage() {
    return stage;
  }

  /** Returns the seed of all random streams. */
  public long seed() {
    return seed;
  }

  /**
   * Runs a docker command on the leader or, without one, on the first running manager. It must
   * succeed within two minutes of virtual time.
   *
   * @param line the command without the word {@code docker}
   * @return its standard output
   */
  public String docker(String line) {
    Stage.Printed printed = dockerOn(commandNode(), line);
    if (printed.exitCode() != 0) {
      throw failure(
          "docker %s ended with exit code %s: %s"
              .formatted(line, printed.exitCode(), printed.stderr().strip()));
    }
    return printed.stdout();
  }

  /**
   * Runs a docker command on a machine. The command may fail.
   *
   * @return its exit code and output; exit code 124 after a timeout of two minutes of virtual time
   */
  public Stage.Printed dockerOn(String node, String line) {
    return stage.docker(node, line, COMMAND_TIMEOUT_NANOS);
  }

  private String commandNode() {
    return stage
        .facts()
        .leader()
        .filter(leader -> stage.engine(leader).isPresent())
        .or(() -> managers().filter(stage::runs).findFirst())
        .orElseThrow(() -> failure("no manager is running"));
  }

  private java.util.stream.Stream<String> managers() {
    return stage.names().stream().filter(stage.look()::isManager);
  }

  /**
   * Injects a fault, or runs any other scenario step, written without {@code at:}, as in {@code
   * {crash: leader, for: 20s}}. Returns immediately, while the fault remains active.
   *
   * @throws IllegalArgumentException if the step is invalid
   */
  public SimulatedSwarm inject(String step) {
    try {
      steps++;
      Step read = ScenarioRunner.reader().step(cluster, step, "step-" + steps, stage.nowNanos());
      return inject(read);
    } catch (ScenarioException invalid) {
      throw new IllegalArgumentException(invalid.getMessage(), invalid);
    }
  }

  private SimulatedSwarm inject(Step step) {
    stage
        .act(step)
        .ifPresent(
            error -> {
              throw failure(step.action() + ": " + error);
            });
    return this;
  }

  /**
   * Injects faults one after another and advances time until the last has ended. Skips a fault
   * whose target matches no node, such as {@code leader} during an election.
   */
  public SimulatedSwarm inject(FaultSchedule schedule) {
    for (FaultSchedule.Fault fault : schedule.faults()) {
      runFor(fault.pause());
      steps++;
      var unused = stage.act(fault.step("step-" + steps, stage.nowNanos()));
      runFor(fault.length());
    }
    return this;
  }

  /**
   * Injects a fault.
   *
   * @deprecated use {@link #inject(String)}
   */
  @Deprecated
  @SuppressWarnings("InlineMeSuggester") // Error Prone's annotations are not a dependency.
  public SimulatedSwarm suffer(String step) {
    return inject(step);
  }

  /**
   * Injects a sequence of faults.
   *
   * @deprecated use {@link #inject(FaultSchedule)}
   */
  @Deprecated
  @SuppressWarnings("InlineMeSuggester") // Error Prone's annotations are not a dependency.
  public SimulatedSwarm suffer(FaultSchedule schedule) {
    return inject(schedule);
  }

  /**
   * Ends all faults: restores links, disks, registries and clocks, resumes paused machines and
   * starts stopped ones.
   */
  public SimulatedSwarm heal() {
    stage.faults().heal(Optional.empty());
    stage.faults().revive(stage.names());
    return this;
  }

  /** Advances virtual time. */
  public SimulatedSwarm runFor(Duration time) {
    stage.runFor(time.toNanos());
    return this;
  }

  /**
   * Evaluates a condition of the scenario language, such as {@code running(web) == 6 and leader
   * exists}.
   *
   * @throws IllegalArgumentException if the condition is invalid
   */
  public boolean holds(String condition) {
    return read(condition).holds(stage.facts());
  }

  /** Asserts that a condition holds now. */
  public SimulatedSwarm expect(String condition) {
    Condition that = read(condition);
    if (!that.holds(stage.facts())) {
      throw failure("condition not met: " + that.explain(stage.facts()));
    }
    return this;
  }

  /** Asserts that a condition becomes true within a time limit, and returns as soon as it does. */
  public SimulatedSwarm eventually(Duration within, String condition) {
    Condition that = read(condition);
    long deadline = stage.nowNanos() + within.toNanos();
    while (!that.holds(stage.facts())) {
      if (stage.nowNanos() >= deadline) {
        throw failure(
            "condition not met within %s: %s"
                .formatted(Durations.format(within.toNanos()), that.explain(stage.facts())));
      }
      stage.runTo(Math.min(deadline, stage.nowNanos() + POLL_NANOS));
    }
    return this;
  }

  /** Asserts that a condition holds throughout a period, evaluating it every 100 ms. */
  public SimulatedSwarm always(Duration time, String condition) {
    long end = stage.nowNanos() + time.toNanos();
    expect(condition);
    while (stage.nowNanos() < end) {
      stage.runTo(Math.min(end, stage.nowNanos() + POLL_NANOS));
      expect(condition);
    }
    return this;
  }

  /**
   * Explains the history of a subject.
   *
   * @param subject {@code elections}, a service, or a task such as {@code web.3}
   */
  public List<String> explain(String subject) {
    return stage.explanations().of(subject);
  }

  private Condition read(String condition) {
    try {
      return ExpressionParser.parse(condition, new Vocabulary(stage.names(), Optional.empty()));
    } catch (ExpressionException invalid) {
      throw new IllegalArgumentException(
          "\"%s\" is not a condition: %s%s"
              .formatted(
                  condition,
                  invalid.getMessage(),
                  invalid.suggestion().map(near -> "; did you mean: " + near).orElse("")),
          invalid);
    }
  }

  private void append(RunLogLine line) {
    log.addLast(line);
    if (log.size() > LAST_LINES) {
      log.removeFirst();
    }
  }

  private AssertionError failure(String text) {
    return new AssertionError(
        "%s%n  at %s of virtual time, seed %s; last log lines:%n%s"
            .formatted(
                text,
                Durations.format(stage.nowNanos()),
                seed,
                log.stream().map(SimulatedSwarm::line).collect(Collectors.joining("\n"))));
  }

  private static String line(RunLogLine line) {
    return String.format(
        Locale.ROOT, "  %10.3f s  %-4s %s", line.timeNanos() / 1e9, line.node(), line.text());
  }
}
