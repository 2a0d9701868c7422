package dev.swarmsim.testkit;

import dev.swarmsim.raft.quorum.QuorumRule;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.function.UnaryOperator;

/** Builder for a {@link SimulatedKubernetes}. */
public final class KubernetesBuilder {
  private final SwarmBuilder machines;

  KubernetesBuilder(int controlPlanes, int workers) {
    if (controlPlanes < 1 || workers < 0) {
      throw new IllegalArgumentException(
          "Kubernetes needs 1 or more control planes and 0 or more workers, but got %s and %s"
              .formatted(controlPlanes, workers));
    }
    machines = new SwarmBuilder(controlPlanes, workers);
  }

  /** Sets the seed of all random streams; the default is 42. */
  public KubernetesBuilder seed(long seed) {
    machines.seed(seed);
    return this;
  }

  /** Replaces the machines, for example to set zones, labels or memory. */
  public KubernetesBuilder cluster(ClusterLayout cluster) {
    machines.cluster(cluster);
    return this;
  }

  /** Adds machines outside the cluster, named n1, n2, ..., which kubeadm can join to it. */
  public KubernetesBuilder spare(int count) {
    machines.spare(count);
    return this;
  }

  /** Like {@link SwarmBuilder#quorumRule}, for etcd. */
  public KubernetesBuilder quorumRule(QuorumRule rule) {
    machines.quorumRule(rule);
    return this;
  }

  /** Changes any part of the scenario, such as its machines, network, disks or containers. */
  public KubernetesBuilder with(UnaryOperator<ScenarioSpec.Builder> change) {
    machines.with(change);
    return this;
  }

  /** Sets the run options, such as observers. */
  public KubernetesBuilder options(RunOptions changed) {
    machines.options(changed);
    return this;
  }

  /** Boots the machines and forms the cluster. */
  public SimulatedKubernetes start() {
    return new SimulatedKubernetes(
        machines.stepped(OrchestratorProfile.KUBERNETES), machines.options());
  }

  /** Forms the cluster, and serves it to real clients until it is closed. */
  public ServedCluster serve() {
    return new ServedCluster(scenario(), machines.options(), false);
  }

  ScenarioSpec scenario() {
    return machines.scenario().runBy(OrchestratorProfile.KUBERNETES);
  }
}
