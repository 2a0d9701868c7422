package dev.swarmsim.simulator.scenario;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The machines at the start, and their orchestrator. */
public final class ClusterLayout {
  /** The largest number of managers that a scenario file or a session can have. */
  public static final int MAX_MANAGERS = 99;

  private final NodeGroup managers;
  private final NodeGroup workers;
  private final NodeGroup spares;
  private final OrchestratorProfile orchestrator;
  private final boolean staticPods;

  private ClusterLayout(Builder from) {
    managers = from.managers;
    workers = from.workers;
    spares = from.spares;
    orchestrator = from.orchestrator;
    staticPods = from.staticPods;
  }

  /** Returns these machines as a swarm. */
  public static ClusterLayout of(NodeGroup managers, NodeGroup workers, NodeGroup spares) {
    return new Builder().managers(managers).workers(workers).spares(spares).build();
  }

  /**
   * Returns the cluster of a swarm file. Its machines keep their names, and their number is fixed.
   */
  public static ClusterLayout of(ImportedCluster swarm) {
    return of(
            NodeGroup.of(swarm, NodePlan.Part.MANAGER),
            NodeGroup.of(swarm, NodePlan.Part.WORKER),
            NodeGroup.of(0))
        .runBy(orchestratorOf(swarm));
  }

  private static OrchestratorProfile orchestratorOf(ImportedCluster file) {
    return file.orchestrator().orElse(OrchestratorProfile.SWARM);
  }

  /** Returns a builder initialized from this cluster. */
  public Builder but() {
    return new Builder()
        .managers(managers)
        .workers(workers)
        .spares(spares)
        .orchestrator(orchestrator)
        .staticPods(staticPods);
  }

  /** Returns the managers: m1, m2, ..., or under Kubernetes cp1, cp2, ... */
  public NodeGroup managers() {
    return managers;
  }

  /** Returns the workers: w1, w2, ... */
  public NodeGroup workers() {
    return workers;
  }

  /** Returns the machines that are in no cluster yet: n1, n2, ... */
  public NodeGroup spares() {
    return spares;
  }

  /** Returns what runs on the machines. */
  public OrchestratorProfile orchestrator() {
    return orchestrator;
  }

  /** Returns the swarm file that the managers and workers come from, if any. */
  public Optional<ImportedCluster> imported() {
    return managers.host().origin();
  }

  /**
   * Returns whether kubelets run the control plane of Kubernetes, as under kubeadm. Otherwise its
   * programs are system services.
   */
  public boolean staticPods() {
    return staticPods;
  }

  /** Returns the same machines with or without {@link #staticPods()}. */
  public ClusterLayout withStaticPods(boolean value) {
    return but().staticPods(value).build();
  }

  /** Returns the same machines with another orchestrator. Static pods stay only if it has them. */
  public ClusterLayout runBy(OrchestratorProfile other) {
    return but()
        .orchestrator(other)
        .staticPods(staticPods && other.has(Capability.ETCD_TOOLS))
        .build();
  }

  /** Returns this cluster with other spare machines. */
  public ClusterLayout withSpares(NodeGroup group) {
    return but().spares(group).build();
  }

  /** Returns why the orchestrator cannot run on these machines. */
  public Optional<String> problem() {
    int machines = managers.count() + workers.count();
    return refusal(imported().isPresent(), Capability.IMPORT, "a swarm file")
        .or(() ->
            imported()
                .map(ClusterLayout::orchestratorOf)
                .filter(own -> !own.equals(orchestrator))
                .map(own ->
                    "the file was imported from %s, and cannot run on %s"
                        .formatted(own.title(), orchestrator.title())))
        .or(() -> refusal(staticPods, Capability.ETCD_TOOLS, "\"static-pods\""))
        .or(this::problemOfStaticPods)
        .or(() -> refusal(spares.count() > 0, Capability.SPARE_NODES, "\"spare\""))
        .or(() ->
            Optional.of(
                    "kubeadm init is not simulated, so spare machines need a cluster with at"
                        + " least one control plane")
                .filter(_ ->
                    managers.count() == 0
                        && spares.count() > 0
                        && orchestrator.has(Capability.ETCD_TOOLS)))
        .or(() ->
            orchestrator
                .refusal(Capability.PLATFORMS, "\"platform\"")
                .filter(_ ->
                    nodes().stream().anyMatch(node -> node.host().platform() != CpuPlatform.AMD64)))
        .or(() ->
            Optional.of(
                    "%s can have at most %d nodes, not %d"
                        .formatted(orchestrator.title(), orchestrator.maxNodes(), machines))
                .filter(_ -> machines > orchestrator.maxNodes()));
  }

  private Optional<String> problemOfStaticPods() {
    return imported()
        .filter(file -> staticPods && file.isManaged())
        .map(_ -> "a provider manages this cluster's control plane, so that has no static pods");
  }

  private Optional<String> refusal(boolean needed, Capability capability, String subject) {
    return needed ? orchestrator.refusal(capability, subject) : Optional.empty();
  }

  /** Returns every machine: managers, workers, spare ones. */
  public List<NodePlan> nodes() {
    var nodes = new ArrayList<NodePlan>();
    add(nodes, orchestrator.managerPrefix(), NodePlan.Part.MANAGER, managers);
    add(nodes, "w", NodePlan.Part.WORKER, workers);
    add(nodes, "n", NodePlan.Part.SPARE, spares);
    return List.copyOf(nodes);
  }

  /** Returns the names of all machines: managers, workers, spare ones. */
  public List<String> names() {
    return nodes().stream().map(NodePlan::name).toList();
  }

  /** Returns this cluster with setups by machine name; all other machines get their group's. */
  public ClusterLayout withHosts(Map<String, HostSetup> setups) {
    return but()
        .managers(managers.withHosts(orchestrator.managerPrefix(), setups))
        .workers(workers.withHosts("w", setups))
        .spares(spares.withHosts("n", setups))
        .build();
  }

  /** Returns the managers, the workers or the spare machines. */
  public NodeGroup group(NodePlan.Part part) {
    return switch (part) {
      case MANAGER -> managers;
      case WORKER -> workers;
      case SPARE -> spares;
    };
  }

  private static void add(
      List<NodePlan> nodes, String prefix, NodePlan.Part part, NodeGroup group) {
    for (int i = 1; i <= group.count(); i++) {
      nodes.add(group.node(prefix, part, i));
    }
  }

  private List<Object> fields() {
    return List.of(managers, workers, spares, orchestrator, staticPods);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof ClusterLayout that && fields().equals(that.fields());
  }

  @Override
  public int hashCode() {
    return fields().hashCode();
  }

  @Override
  public String toString() {
    return "ClusterLayout" + fields();
  }

  /** Builder for a {@link ClusterLayout}. */
  public static final class Builder {
    private NodeGroup managers;
    private NodeGroup workers;
    private NodeGroup spares;
    private OrchestratorProfile orchestrator = OrchestratorProfile.SWARM;
    private boolean staticPods;

    private Builder() {}

    /** Builds the cluster. */
    public ClusterLayout build() {
      return new ClusterLayout(this);
    }

    /** Sets {@link ClusterLayout#managers()}. */
    public Builder managers(NodeGroup value) {
      managers = value;
      return this;
    }

    /** Sets {@link ClusterLayout#workers()}. */
    public Builder workers(NodeGroup value) {
      workers = value;
      return this;
    }

    /** Sets {@link ClusterLayout#spares()}. */
    public Builder spares(NodeGroup value) {
      spares = value;
      return this;
    }

    /** Sets {@link ClusterLayout#staticPods()}. */
    public Builder staticPods(boolean value) {
      staticPods = value;
      return this;
    }

    /** Sets {@link ClusterLayout#orchestrator()}. */
    public Builder orchestrator(OrchestratorProfile value) {
      orchestrator = value;
      return this;
    }
  }
}
