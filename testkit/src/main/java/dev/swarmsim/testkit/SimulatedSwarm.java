package dev.swarmsim.testkit;

import dev.swarmsim.simulator.cluster.stage.SimStage;
import dev.swarmsim.simulator.orchestrators.Orchestrators;
import dev.swarmsim.simulator.run.ClusterStage;
import dev.swarmsim.simulator.run.Stage;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A simulated Docker Swarm for tests. Virtual time advances only inside its methods, and all
 * invariants are checked after every event.
 *
 * <p>A failed command or expectation throws an {@link AssertionError} with the seed and the last
 * log lines. A violated invariant throws a {@link
 * dev.swarmsim.simulator.run.BrokenInvariantException}.
 */
public final class SimulatedSwarm {
  private final StageDriver driver;
  private final SimStage stage;
  private final WorldStage released;

  SimulatedSwarm(SwarmBuilder made) {
    this.driver = new StageDriver(made.scenario(), made.options(), 0);
    this.stage =
        Orchestrators.open(
            made.scenario().runBy(OrchestratorProfile.SWARM),
            made.options().toSettings().loggedTo(driver::append),
            0);
    this.released = (WorldStage) ClusterStage.of(stage);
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
    return released;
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
    return driver.output(stage, "docker " + line, dockerOn(commandNode(), line));
  }

  /**
   * Runs a docker command on a machine. The command may fail.
   *
   * @return its exit code and output; exit code 124 after a timeout of two minutes of virtual time
   */
  public Stage.Printed dockerOn(String node, String line) {
    return stage.docker(node, line, StageDriver.COMMAND_TIMEOUT_NANOS);
  }

  private String commandNode() {
    return stage
        .facts()
        .leader()
        .filter(leader -> stage.engine(leader).isPresent())
        .or(() -> managers().filter(stage::runs).findFirst())
        .orElseThrow(() -> driver.failure(stage, "no manager is running"));
  }

  private java.util.stream.Stream<String> managers() {
    return stage.names().stream().filter(stage.view()::holdsMember);
  }

  /**
   * Injects a fault, or runs any other scenario step, written without {@code at:}, as in {@code
   * {crash: leader, for: 20s}}. Returns immediately, while the fault remains active.
   *
   * @throws IllegalArgumentException if the step is invalid
   */
  public SimulatedSwarm inject(String step) {
    driver.inject(stage, step);
    return this;
  }

  /**
   * Injects faults one after another and advances time until the last has ended. Skips a fault
   * whose target matches no node, such as {@code leader} during an election.
   */
  public SimulatedSwarm inject(FaultSchedule schedule) {
    driver.inject(stage, schedule);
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
    released.faults().heal(Optional.empty());
    released.faults().revive(stage.names());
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
    return driver.holds(stage, condition);
  }

  /** Asserts that a condition holds now. */
  public SimulatedSwarm expect(String condition) {
    driver.expect(stage, condition);
    return this;
  }

  /** Asserts that a condition becomes true within a time limit, and returns as soon as it does. */
  public SimulatedSwarm eventually(Duration within, String condition) {
    driver.eventually(stage, within, condition);
    return this;
  }

  /** Asserts that a condition holds throughout a period, evaluating it every 100 ms. */
  public SimulatedSwarm always(Duration time, String condition) {
    driver.always(stage, time, condition);
    return this;
  }

  /**
   * Explains the history of a subject.
   *
   * @param subject {@code elections}, a service, or a task such as {@code web.3}
   */
  public List<String> explain(String subject) {
    return stage.explainer().of(subject);
  }
}
