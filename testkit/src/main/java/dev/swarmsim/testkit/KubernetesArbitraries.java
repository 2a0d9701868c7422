package dev.swarmsim.testkit;

import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.KubeProgram;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.NodeGroup;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.SiteFault;
import dev.swarmsim.simulator.scenario.Target;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;

/** jqwik arbitraries for clusters, faults and kubectl commands of a {@link SimulatedKubernetes}. */
public final class KubernetesArbitraries {
  private static final Set<Target> OF_CONTROL_PLANES =
      Set.of(
          Target.Group.LEADER,
          Target.Group.FOLLOWERS,
          Target.Group.ONE_FOLLOWER,
          Target.Group.A_LIVE_MANAGER,
          Target.Group.MANAGERS,
          Target.Group.MINORITY,
          Target.Group.MINORITY_THIRD,
          Target.Group.MAJORITY);

  /** The peers of etcd, the API server, the pod network and the kubelet. */
  private static final List<Integer> CONTROL_PLANE_PORTS = List.of(2380, 6443, 8472, 10_250);

  private static final List<Integer> WORKER_PORTS = List.of(8472, 10_250);

  private KubernetesArbitraries() {}

  /**
   * Generates clusters for {@link KubernetesBuilder#cluster}; shrinks to fewer nodes. Pods need a
   * worker, because control planes are tainted, so each cluster has one.
   *
   * @param maxControlPlanes 1 or more
   * @param maxWorkers 1 or more
   */
  public static Arbitrary<ClusterLayout> clusters(int maxControlPlanes, int maxWorkers) {
    if (maxControlPlanes < 1 || maxWorkers < 1) {
      throw new IllegalArgumentException(
          "clusters need 1 or more control planes and 1 or more workers, but got %s and %s"
              .formatted(maxControlPlanes, maxWorkers));
    }
    return Combinators.combine(
            Arbitraries.integers().between(1, maxControlPlanes),
            Arbitraries.integers().between(1, maxWorkers))
        .as((controlPlanes, workers) ->
            ClusterLayout.of(NodeGroup.of(controlPlanes), NodeGroup.of(workers), NodeGroup.of(0))
                .runBy(OrchestratorProfile.KUBERNETES));
  }

  /**
   * Generates up to six faults that preserve etcd's quorum: each hits the leader, a follower, a
   * minority of control planes, or workers. With one or two control planes, a fault of one costs
   * the quorum while it lasts.
   */
  public static Arbitrary<FaultSchedule> schedules() {
    return schedules(
        Target.Group.LEADER,
        Target.Group.ONE_FOLLOWER,
        Target.Group.MINORITY,
        Target.Group.A_LIVE_WORKER,
        Target.Group.WORKERS);
  }

  /** Generates up to six faults on the given targets. */
  public static Arbitrary<FaultSchedule> schedules(Target... targets) {
    return SwarmArbitraries.schedulesOf(faults(Arbitraries.of(targets)));
  }

  /**
   * Generates one to six faults that may overlap and may take the quorum: each hits the leader,
   * one, most or all control planes, or one or all workers.
   */
  public static Arbitrary<FaultTimeline> timelines() {
    return SwarmArbitraries.timelinesOf(actions(SwarmArbitraries.anyTarget()));
  }

  /**
   * Generates one to six faults on the given targets. Each starts within a minute, and lasts up to
   * a minute.
   */
  public static Arbitrary<FaultTimeline> timelines(Target... targets) {
    return SwarmArbitraries.timelinesOf(actions(Arbitraries.of(targets)));
  }

  /** Generates one fault with a duration. */
  public static Arbitrary<FaultSchedule.Fault> faults(Arbitrary<? extends Target> targets) {
    return SwarmArbitraries.timed(actions(targets));
  }

  /**
   * Generates those of {@link SwarmArbitraries#actions}, {@link #processFaults} and {@link
   * #firewalls}.
   */
  public static Arbitrary<Action> actions(Arbitrary<? extends Target> targets) {
    return Arbitraries.oneOf(
        List.of(SwarmArbitraries.actions(targets), processFaults(targets), firewalls(targets)));
  }

  /** Generates a kill or a pause of one process that every machine of the target has. */
  public static Arbitrary<Action> processFaults(Arbitrary<? extends Target> targets) {
    return targets.flatMap(target ->
        Combinators.combine(
                Arbitraries.of(
                    isControlPlane(target)
                        ? List.of(KubeProgram.values())
                        : List.of(KubeProgram.KUBELET, KubeProgram.ENGINE)),
                Arbitraries.of(true, false))
            .<Action>as((program, kills) ->
                kills
                    ? new NodeFault.KillProcess(target, program)
                    : new NodeFault.PauseProcess(target, program)));
  }

  /** Generates a firewall for one port of Kubernetes that every machine of the target uses. */
  public static Arbitrary<Action> firewalls(Arbitrary<? extends Target> targets) {
    return targets.flatMap(target ->
        Arbitraries.of(isControlPlane(target) ? CONTROL_PLANE_PORTS : WORKER_PORTS)
            .<Action>map(port -> new SiteFault.Firewall(target, port, Optional.empty())));
  }

  static boolean isControlPlane(Target target) {
    return switch (target) {
      case Target.Node(var name) ->
          OrchestratorProfile.KUBERNETES
              .nodeName(name)
              .startsWith(OrchestratorProfile.KUBERNETES.managerPrefix());
      case Target.Several(var parts) ->
          parts.stream().allMatch(KubernetesArbitraries::isControlPlane);
      default -> OF_CONTROL_PLANES.contains(target);
    };
  }

  /**
   * Generates kubectl commands that create, scale, update or delete the named deployments, or
   * delete their pods. None waits for its effect. A command may fail, for example if its deployment
   * does not exist.
   */
  public static Arbitrary<String> operations(String... deployments) {
    Arbitrary<String> names = Arbitraries.of(deployments);
    Arbitrary<Integer> numbers = Arbitraries.integers().between(0, 5);
    return Arbitraries.oneOf(
        Combinators.combine(names, numbers)
            .as("create deployment %s --image nginx --replicas %s"::formatted),
        Combinators.combine(names, numbers).as("scale deployment %s --replicas %s"::formatted),
        Combinators.combine(names, numbers)
            .as("set image deployment/%s nginx=nginx:1.2%s"::formatted),
        names.map("delete pods -l app=%s --wait=false"::formatted),
        names.map("delete deployment %s --wait=false"::formatted));
  }
}
