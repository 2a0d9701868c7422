package dev.swarmsim.testkit;

import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A simulated Docker Swarm for tests. Virtual time advances only inside its methods, and all
 * invariants are checked after every event.
 *
 * <p>A failed command or expectation throws an {@link AssertionError} with the seed and the last
 * log lines. A violated invariant throws a {@link
 * dev.swarmsim.simulator.run.BrokenInvariantException}. Both name a scenario file that repeats the
 * test. The system property {@code swarmsim.failures} chooses its directory, or is {@code off}.
 */
public final class SimulatedSwarm {
  private final SteppedCluster driver;
  private final WorldStage stage;

  SimulatedSwarm(SwarmBuilder made) {
    this.driver = SteppedCluster.start(scenario(made), made.options());
    this.stage = driver.stage();
  }

  static ScenarioSpec scenario(SwarmBuilder made) {
    return made.stepped(OrchestratorProfile.SWARM);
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
    driver.recording().omit("any change made through stage()");
    return stage;
  }

  /** Returns the seed of all random streams. */
  public long seed() {
    return driver.seed();
  }

  /**
   * Runs a docker command on the leader or, without one, on the first running manager. It must
   * succeed within two minutes of virtual time.
   *
   * @param line the command without the word {@code docker}
   * @return its standard output
   */
  public String docker(String line) {
    return driver.output("docker", commandNode(line), line);
  }

  /**
   * Runs a docker command on a machine. The command may fail.
   *
   * @return its exit code and output; exit code 124 after a timeout of two minutes of virtual time
   */
  public WorldStage.Printed dockerOn(String node, String line) {
    return driver.command("docker", node, line);
  }

  /**
   * Returns the results of the commands of timelines, and of injected ones that may fail, in the
   * order of their starts. It waits up to two minutes of virtual time for those that still run, and
   * then for injected ones that must succeed.
   */
  public List<CommandResult> commands() {
    return driver.commands();
  }

  /** Returns those of {@link #commands} that ended with exit code 0. */
  public List<CommandResult> acknowledged() {
    return driver.acknowledged();
  }

  /**
   * Fails the running jqwik property unless enough of its tries reach a situation.
   *
   * @param situation a mark such as {@code eviction} or {@code quorum-lost}, or a condition, which
   *     must turn true after this call
   * @param percent 0 to 100; with 0, the situation is only reported
   * @throws IllegalStateException outside a property
   */
  public SimulatedSwarm requireCoverage(String situation, int percent) {
    driver.requireCoverage(situation, percent);
    return this;
  }

  private String commandNode(String line) {
    return stage
        .facts()
        .leader()
        .filter(leader -> stage.engine(leader).isPresent())
        .or(() -> managers().filter(stage::runs).findFirst())
        .orElseThrow(() -> driver.unreachable("no manager is running", "docker", line));
  }

  private java.util.stream.Stream<String> managers() {
    return stage.names().stream().filter(stage.view()::holdsMember);
  }

  /**
   * Injects a fault, or runs any other scenario step, written without {@code at:}, as in {@code
   * {crash: leader, for: 20s}}. Returns immediately, while the fault remains active.
   *
   * <p>A command must succeed unless it has {@code may-fail: true}. This method waits for a step
   * that tests its output. Another command that must succeed gets 50 ms, and then continues beside
   * the test, which it fails as soon as it fails itself.
   *
   * @throws IllegalArgumentException if the step is invalid
   */
  public SimulatedSwarm inject(String step) {
    driver.inject(step);
    return this;
  }

  /**
   * Injects faults one after another and advances time until the last has ended. Skips a fault
   * whose target matches no node, such as {@code leader} during an election, with a warning. To
   * test a condition meanwhile, use {@link #alwaysUnder(FaultSchedule, String)}.
   */
  public SimulatedSwarm inject(FaultSchedule schedule) {
    driver.player().inject(schedule);
    return this;
  }

  /**
   * Plays the faults and commands of a timeline, and advances time until all have ended. The faults
   * must happen, as for {@link #alwaysUnder(FaultTimeline, String)}.
   */
  public SimulatedSwarm inject(FaultTimeline faults) {
    driver.player().inject(faults);
    return this;
  }

  /**
   * Ends all faults: restores links, disks, registries and clocks, resumes paused machines and
   * starts stopped ones.
   */
  public SimulatedSwarm heal() {
    driver.recording().addHeal(stage.nowNanos());
    stage.view().faults().heal(Optional.empty());
    stage.view().faults().revive(stage.names());
    return this;
  }

  /** Advances virtual time. */
  public SimulatedSwarm runFor(Duration time) {
    driver.runFor(time);
    return this;
  }

  /**
   * Evaluates a condition of the scenario language, such as {@code running(web) == 6 and leader
   * exists}.
   *
   * @throws IllegalArgumentException if the condition is invalid
   */
  public boolean holds(String condition) {
    return driver.holds(condition);
  }

  /** Asserts that a condition holds now. */
  public SimulatedSwarm expect(String condition) {
    driver.expect(condition);
    return this;
  }

  /** Asserts that a condition becomes true within a time limit, and returns as soon as it does. */
  public SimulatedSwarm eventually(Duration within, String condition) {
    driver.eventually(within, condition);
    return this;
  }

  /**
   * Asserts that a condition is true after a time limit, and stays true for a further minute and
   * until the cluster has reacted. Use it to test a recovery: {@link #eventually} also passes
   * before a fault has had its effect.
   */
  public SimulatedSwarm settles(Duration within, String condition) {
    driver.settles(within, Optional.empty(), condition);
    return this;
  }

  /** Like {@link #settles(Duration, String)}, with the time for which it must stay true. */
  public SimulatedSwarm settles(Duration within, Duration stays, String condition) {
    driver.settles(within, Optional.of(stays), condition);
    return this;
  }

  /**
   * Runs expectations that may go untested, such as one about a workload that must never exist.
   * They then only warn.
   */
  public SimulatedSwarm mayBeUntested(Runnable expectations) {
    driver.mayBeUntested(expectations);
    return this;
  }

  /**
   * Asserts that a condition holds from now on for a period, after every instant that has events.
   */
  public SimulatedSwarm always(Duration time, String condition) {
    driver.always(time, condition);
    return this;
  }

  /**
   * Injects faults, and asserts that a condition holds from now until one minute after the last has
   * ended. It is evaluated after every instant that has events. The timeline starts at the next
   * whole second.
   *
   * <p>It also fails if the condition names a workload that never existed, if a fault cannot be
   * injected, or if no fault has an effect. In a jqwik property, whose faults are random, a fault
   * that cannot be injected gets a warning, and a try without any effect is discarded.
   */
  public SimulatedSwarm alwaysUnder(FaultTimeline faults, String condition) {
    return alwaysUnder(faults, SteppedCluster.AFTER_FAULTS, condition);
  }

  /** Like {@link #alwaysUnder(FaultTimeline, String)}, with another time after the last fault. */
  public SimulatedSwarm alwaysUnder(FaultTimeline faults, Duration after, String condition) {
    driver.alwaysUnder(faults, after, condition);
    return this;
  }

  /** Like {@link #alwaysUnder(FaultTimeline, String)}, for faults that follow one another. */
  public SimulatedSwarm alwaysUnder(FaultSchedule faults, String condition) {
    return alwaysUnder(faults.toTimeline(), condition);
  }

  /**
   * Explains the history of a subject.
   *
   * @param subject {@code elections}, {@code quorum}, a service, or a task such as {@code web.3}
   */
  public List<String> explain(String subject) {
    return stage.explainer().of(subject);
  }
}
