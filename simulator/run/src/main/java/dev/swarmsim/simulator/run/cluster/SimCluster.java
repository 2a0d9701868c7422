package dev.swarmsim.simulator.run.cluster;

import dev.swarmsim.simulator.container.host.ContainerRuntime;
import dev.swarmsim.simulator.container.host.ListeningPort;
import dev.swarmsim.simulator.machine.Bootstrap;
import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.MachineSoftware;
import dev.swarmsim.simulator.run.NodeView;
import dev.swarmsim.simulator.run.diagram.DiagramCanvas;
import dev.swarmsim.simulator.run.diagram.ObjectDrawing;
import dev.swarmsim.simulator.run.explain.QuorumRepair;
import dev.swarmsim.simulator.run.explain.Reasons;
import dev.swarmsim.simulator.run.metrics.Exposition;
import dev.swarmsim.simulator.run.metrics.MemberMetrics;
import dev.swarmsim.simulator.run.reason.Diagnosis;
import dev.swarmsim.simulator.run.reason.FactReason;
import dev.swarmsim.simulator.run.reason.Writability;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import dev.swarmsim.simulator.scenario.expression.Facts;
import dev.swarmsim.simulator.scenario.read.ScenarioCatalogue;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/**
 * The machines of one run or session, with an orchestrator on them. Its processes are the {@link
 * MachineSoftware} that is installed there.
 *
 * <p>The methods without a default are enough to run, step, fuzz, shrink and draw it. A default
 * that throws belongs to a {@link Capability}, and is never called without that.
 */
public interface SimCluster {
  /** Returns what it was created from. */
  ClusterSetup setup();

  /** Returns its machines and Raft members, for reading. */
  ClusterView view();

  /** Powers on the machines and starts to form the cluster. */
  Bootstrap bootstrap();

  /** Returns how long before a stage begins it must boot, so that its clock is not ahead then. */
  default long bootLeadNanos() {
    return 0;
  }

  /** Returns what a scenario's conditions read. */
  Facts facts();

  /** Returns why {@link Facts#writable} is false; empty if it is true. See {@link Writability}. */
  default Optional<FactReason> writeObstacle() {
    return facts().writable() ? Optional.empty() : Optional.of(FactReason.Kind.NO_LEADER.of());
  }

  /**
   * Returns the names of the checks that run. They report to {@link Infrastructure#checkFailed}.
   */
  List<String> checks();

  /**
   * Returns the command line of one user.
   *
   * @param files what the user's commands can read
   * @param onRead receives path and content of each of these files that is read
   */
  CommandClient client(ScenarioFiles files, BiConsumer<String, String> onRead);

  /** Returns whether the {@link #client} finds a server on a machine. */
  default boolean acceptsCommands(String node) {
    return view().member(node).isPresent();
  }

  /** Returns a new judge of the liveness check. By default the cluster must be writable. */
  default LivenessGoal livenessGoal() {
    return _ -> Optional.of("no leader has a quorum").filter(_ -> !facts().writable());
  }

  /** Continues with other random draws; 0 selects those of the seed. */
  default void shuffle(int number) {
    infrastructure().streams().reroll(number);
  }

  /** Returns the causes that {@code explain} shows besides elections. */
  default Reasons reasons() {
    return Reasons.NONE;
  }

  /** Returns the commands that {@code explain quorum} offers besides a restart. */
  default QuorumRepair repair() {
    return QuorumRepair.NONE;
  }

  /** Returns what it adds to the reasons of failed conditions. */
  default Diagnosis diagnosis() {
    return Diagnosis.NONE;
  }

  /** Returns what the goals of an exercise examine. */
  default ClusterAudit audit() {
    return ClusterAudit.NONE;
  }

  /** Starts to draw its objects. Machines, Raft members and faults are drawn without it. */
  default ObjectDrawing drawOn(DiagramCanvas canvas) {
    return ObjectDrawing.NONE;
  }

  /** Starts to report those of {@link ScenarioCatalogue#marks} that are not about Raft. */
  default void countMarks(Consumer<String> marks) {}

  /**
   * Returns a sentence for each job, probe and health check that has passed by assumption, which
   * begins with its workload.
   */
  default List<String> assumptions() {
    return List.of();
  }

  /** Reports the future events of workloads that have replicas. */
  default void trackEvents(Consumer<WorkloadEvent> events) {}

  /** Counts the replicas of all workloads in one pass, by the names that conditions use. */
  default SortedMap<String, ReplicaCount> replicaCounts() {
    return new TreeMap<>();
  }

  /** Returns the TCP ports of the stored services and workloads, in ascending order. */
  default List<PublishedPort> publishedPorts() {
    return List.of();
  }

  /** Returns the settings of a workload that {@link #replicaCounts} names. */
  default Optional<WorkloadSetup> setupOf(String workload) {
    return Optional.empty();
  }

  /**
   * Starts to collect the names of workloads and published ports (":8080"), and returns whether one
   * has existed since then.
   */
  default Predicate<String> trackWorkloads() {
    return _ -> false;
  }

  /** Starts to keep the {@link #listableObjects}. Call it before the first command. */
  default void trackObjects() {}

  /** Returns the objects that it has had; empty without {@link #trackObjects}. */
  default Optional<ListableObjects> listableObjects() {
    return Optional.empty();
  }

  /**
   * Starts to track which workloads are short of containers; empty if its log says that already.
   *
   * @param beforeChange called before each change of the result's state
   */
  default Optional<WorkloadStatus> trackStatus(Runnable beforeChange) {
    return Optional.empty();
  }

  /** Returns what a machine's Raft member has stored; empty without a member or workloads. */
  default Optional<StoredState> stored(String node) {
    return Optional.empty();
  }

  /**
   * Writes the metrics of its processes and objects; by default only the {@link MemberMetrics}.
   *
   * @param nodes the present summaries of all machines
   */
  default void writeMetrics(List<NodeView> nodes, Exposition out) {
    MemberMetrics.write(nodes, out);
  }

  /** Returns its Engines and their traffic; see {@link Capability#CONTAINERS}. */
  default ClusterContainers containers() {
    throw new UnsupportedOperationException("containers");
  }

  /** Returns what the shell of a machine reaches; empty if it has only files of its own. */
  default Optional<MachineAccess> access(String node) {
    return Optional.empty();
  }

  /** Returns the containers of a machine, if it can have any. */
  default Optional<ContainerRuntime> containers(String node) {
    return Optional.empty();
  }

  /** Returns the TCP ports of a machine's daemons. */
  default List<ListeningPort> listeners(String node) {
    return List.of();
  }

  /** Returns a program such as etcdctl; see {@link Capability#ETCD_TOOLS}. */
  default CommandClient tool(String program) {
    throw new UnsupportedOperationException(program);
  }

  /** Returns the scenario's clients; see {@link Capability#SIMULATED_CLIENTS}. */
  default SimulatedClients simulatedClients() {
    throw new UnsupportedOperationException("simulated clients");
  }

  /**
   * Skips the quiet time until a virtual time; see {@link Capability#QUIET_TIME}.
   *
   * @param done receives the nanoseconds that were skipped
   */
  default void skipUntil(long endNanos, LongConsumer done) {
    throw new UnsupportedOperationException("quiet time");
  }

  /** Returns the orchestrator's names, words and capabilities. */
  default OrchestratorProfile orchestrator() {
    return setup().scenario().orchestrator();
  }

  /** Returns its time, network and machines. */
  default Infrastructure infrastructure() {
    return view().faults().infrastructure();
  }
}
