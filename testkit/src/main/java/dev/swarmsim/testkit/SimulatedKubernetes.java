package dev.swarmsim.testkit;

import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A simulated Kubernetes cluster for tests. Virtual time advances only inside its methods, and all
 * invariants are checked after every event. It fails as a {@link SimulatedSwarm} does.
 */
public final class SimulatedKubernetes {
  private final SteppedCluster driver;
  private final WorldStage stage;

  SimulatedKubernetes(ScenarioSpec scenario, RunOptions options) {
    this.driver = SteppedCluster.start(scenario, options);
    this.stage = driver.stage();
  }

  /**
   * Returns a builder for a cluster.
   *
   * @param controlPlanes number of control-plane nodes, 1 or more, named cp1, cp2, ...
   * @param workers number of workers, named w1, w2, ...
   */
  public static KubernetesBuilder of(int controlPlanes, int workers) {
    return new KubernetesBuilder(controlPlanes, workers);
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
   * Runs a kubectl command where etcd has its leader or, without one, on the first running API
   * server. It must succeed within two minutes of virtual time.
   *
   * @param line the command without the word {@code kubectl}
   * @return its standard output
   */
  public String kubectl(String line) {
    String node =
        Stream.concat(stage.facts().leader().stream(), stage.names().stream())
            .filter(stage.cluster()::acceptsCommands)
            .findFirst()
            .orElseThrow(() -> driver.unreachable("no API server is running", "kubectl", line));
    return driver.output("kubectl", node, line);
  }

  /**
   * Runs a kubectl command against the API server of a node. The command may fail.
   *
   * @return its exit code and output; exit code 124 after a timeout of two minutes of virtual time
   */
  public WorldStage.Printed kubectlOn(String node, String line) {
    return driver.command("kubectl", node, line);
  }

  /**
   * Like {@link #kubectl}, for etcdctl. It runs where etcd has its leader or, without one, a
   * running member.
   */
  public String etcdctl(String line) {
    String node =
        stage
            .facts()
            .leader()
            .or(() -> stage.view().liveMembers().stream().findFirst())
            .orElseThrow(() -> driver.unreachable("no member of etcd is running", "etcdctl", line));
    return driver.output("etcdctl", node, line);
  }

  /** Like {@link #kubectlOn}, for etcdctl. The command may fail. */
  public WorldStage.Printed etcdctlOn(String node, String line) {
    return driver.command("etcdctl", node, line);
  }

  /**
   * Runs a kubeadm command on a machine, and returns its output. It must succeed, as for {@link
   * #kubectl}.
   */
  public String kubeadm(String node, String line) {
    return driver.output("kubeadm", node, line);
  }

  /** Like {@link #kubectlOn}, for kubeadm. The command may fail. */
  public WorldStage.Printed kubeadmOn(String node, String line) {
    return driver.command("kubeadm", node, line);
  }

  /** Like {@link SimulatedSwarm#commands}. */
  public List<CommandResult> commands() {
    return driver.commands();
  }

  /** Like {@link SimulatedSwarm#acknowledged}. */
  public List<CommandResult> acknowledged() {
    return driver.acknowledged();
  }

  /** Like {@link SimulatedSwarm#requireCoverage}. */
  public SimulatedKubernetes requireCoverage(String situation, int percent) {
    driver.requireCoverage(situation, percent);
    return this;
  }

  /** Like {@link SimulatedSwarm#inject(String)}. A fault may also name a {@code process}. */
  public SimulatedKubernetes inject(String step) {
    driver.inject(step);
    return this;
  }

  /** Like {@link SimulatedSwarm#inject(FaultSchedule)}. */
  public SimulatedKubernetes inject(FaultSchedule schedule) {
    driver.player().inject(schedule);
    return this;
  }

  /** Like {@link SimulatedSwarm#inject(FaultTimeline)}. */
  public SimulatedKubernetes inject(FaultTimeline faults) {
    driver.player().inject(faults);
    return this;
  }

  /** Ends all faults, and starts all machines and processes that are stopped. */
  public SimulatedKubernetes heal() {
    return inject("{heal: all}").inject("{resume: all}").inject("{restart: all}");
  }

  /** Advances virtual time. */
  public SimulatedKubernetes runFor(Duration time) {
    driver.runFor(time);
    return this;
  }

  /** Like {@link SimulatedSwarm#holds}. */
  public boolean holds(String condition) {
    return driver.holds(condition);
  }

  /** Asserts that a condition holds now. */
  public SimulatedKubernetes expect(String condition) {
    driver.expect(condition);
    return this;
  }

  /** Asserts that a condition becomes true within a time limit, and returns as soon as it does. */
  public SimulatedKubernetes eventually(Duration within, String condition) {
    driver.eventually(within, condition);
    return this;
  }

  /**
   * Asserts that a condition is true after a time limit, and stays true for a further minute and
   * until the cluster has reacted. Use it to test a recovery: {@link #eventually} also passes
   * before a fault has had its effect.
   */
  public SimulatedKubernetes settles(Duration within, String condition) {
    driver.settles(within, Optional.empty(), condition);
    return this;
  }

  /** Like {@link #settles(Duration, String)}, with the time for which it must stay true. */
  public SimulatedKubernetes settles(Duration within, Duration stays, String condition) {
    driver.settles(within, Optional.of(stays), condition);
    return this;
  }

  /**
   * Runs expectations that may go untested, such as one about a workload that must never exist.
   * They then only warn.
   */
  public SimulatedKubernetes mayBeUntested(Runnable expectations) {
    driver.mayBeUntested(expectations);
    return this;
  }

  /**
   * Asserts that a condition holds from now on for a period, after every instant that has events.
   */
  public SimulatedKubernetes always(Duration time, String condition) {
    driver.always(time, condition);
    return this;
  }

  /** Like {@link SimulatedSwarm#alwaysUnder(FaultTimeline, String)}. */
  public SimulatedKubernetes alwaysUnder(FaultTimeline faults, String condition) {
    return alwaysUnder(faults, SteppedCluster.AFTER_FAULTS, condition);
  }

  /** Like {@link #alwaysUnder(FaultTimeline, String)}, with another time after the last fault. */
  public SimulatedKubernetes alwaysUnder(FaultTimeline faults, Duration after, String condition) {
    driver.alwaysUnder(faults, after, condition);
    return this;
  }

  /** Like {@link #alwaysUnder(FaultTimeline, String)}, for faults that follow one another. */
  public SimulatedKubernetes alwaysUnder(FaultSchedule faults, String condition) {
    return alwaysUnder(faults.toTimeline(), condition);
  }

  /**
   * Explains the state of a subject.
   *
   * @param subject {@code elections}, {@code quorum}, a deployment, a pod or a node
   */
  public List<String> explain(String subject) {
    return stage.explainer().of(subject);
  }
}
