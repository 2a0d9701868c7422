package dev.swarmsim.simulator.kube.plugin;

import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.simulator.container.host.ContainerRuntime;
import dev.swarmsim.simulator.container.host.ListeningPort;
import dev.swarmsim.simulator.container.host.MachinePlatform;
import dev.swarmsim.simulator.container.host.ScenarioBehaviours;
import dev.swarmsim.simulator.kube.KubeReplicas;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.check.KubeRule;
import dev.swarmsim.simulator.kube.diagram.KubeDrawing;
import dev.swarmsim.simulator.kube.diagram.PlaneDrawing;
import dev.swarmsim.simulator.kube.explain.KubeReasons;
import dev.swarmsim.simulator.kube.imported.ClusterFile;
import dev.swarmsim.simulator.kube.plane.CommittedChange;
import dev.swarmsim.simulator.kube.plane.PlaneListener;
import dev.swarmsim.simulator.kube.repair.EtcdRepair;
import dev.swarmsim.simulator.kube.tools.ContainerTools;
import dev.swarmsim.simulator.kube.tools.DaemonPorts;
import dev.swarmsim.simulator.kube.tools.KubeadmSystem;
import dev.swarmsim.simulator.kube.tools.ToolClient;
import dev.swarmsim.simulator.machine.Bootstrap;
import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.check.RaftStart;
import dev.swarmsim.simulator.machine.check.RaftStep;
import dev.swarmsim.simulator.machine.fault.Injectors;
import dev.swarmsim.simulator.run.NodeView;
import dev.swarmsim.simulator.run.cluster.ClusterAudit;
import dev.swarmsim.simulator.run.cluster.ClusterContainers;
import dev.swarmsim.simulator.run.cluster.ClusterEvents;
import dev.swarmsim.simulator.run.cluster.ClusterOption;
import dev.swarmsim.simulator.run.cluster.ClusterSetup;
import dev.swarmsim.simulator.run.cluster.ClusterView;
import dev.swarmsim.simulator.run.cluster.ListableObjects;
import dev.swarmsim.simulator.run.cluster.LivenessGoal;
import dev.swarmsim.simulator.run.cluster.MachineAccess;
import dev.swarmsim.simulator.run.cluster.PublishedPort;
import dev.swarmsim.simulator.run.cluster.RaftGroupEvents;
import dev.swarmsim.simulator.run.cluster.ReplicaCount;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.run.cluster.StoredState;
import dev.swarmsim.simulator.run.cluster.WorkloadEvent;
import dev.swarmsim.simulator.run.cluster.WorkloadSetup;
import dev.swarmsim.simulator.run.diagram.DiagramCanvas;
import dev.swarmsim.simulator.run.diagram.ObjectDrawing;
import dev.swarmsim.simulator.run.evaluator.ConditionSubjects;
import dev.swarmsim.simulator.run.explain.QuorumRepair;
import dev.swarmsim.simulator.run.explain.Reasons;
import dev.swarmsim.simulator.run.metrics.Exposition;
import dev.swarmsim.simulator.run.metrics.MemberMetrics;
import dev.swarmsim.simulator.run.reason.Diagnosis;
import dev.swarmsim.simulator.run.reason.FactReason;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.NetworkModel;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import dev.swarmsim.simulator.scenario.expression.Facts;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/** Kubernetes on simulated machines. Code that belongs to Kubernetes gets it with {@link #of}. */
public final class KubeCluster implements SimCluster {
  private static final long BOOT_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final ClusterSetup setup;
  private final KubeSoftware software;
  private final KubeView view;
  private Optional<ListableObjects> history = Optional.empty();

  KubeCluster(ClusterSetup setup) {
    this.setup = setup;
    // Its messages travel as objects.
    var infrastructure = new Infrastructure(setup.infrastructure(NetworkModel.Wire.DIRECT));
    this.software =
        new KubeSoftware(
            infrastructure,
            new KubeSoftware.Setup(
                new ScenarioBehaviours(setup.scenario().containers()),
                setup.scenario().settings(),
                setup.options().members(),
                !setup.options().clusterOptions().contains(ClusterOption.NO_CLOUD),
                setup.checks().isEmpty() ? KubeRule.names() : setup.checks(),
                ClusterFile.of(setup.scenario()),
                setup.scenario().cluster().staticPods()
                    ? Optional.of(ContainerTools::new)
                    : Optional.empty()));
    infrastructure.install(software);
    this.view = new KubeView(software, new Injectors(infrastructure));
    report(setup.events());
  }

  /**
   * Returns a cluster as the Kubernetes that it is.
   *
   * @throws IllegalArgumentException if it is none
   */
  public static KubeCluster of(SimCluster cluster) {
    cluster.orchestrator().require(Capability.KUBERNETES_API, "this");
    return (KubeCluster) cluster;
  }

  private void report(ClusterEvents events) {
    var groups = new HashMap<Integer, RaftGroupEvents>();
    software.onChange(events::machinesChanged);
    software
        .events()
        .listen(
            new PlaneListener() {
              @Override
              public void started(int group, RaftStart start, MemberId member) {
                groups
                    .computeIfAbsent(
                        group, _ -> new RaftGroupEvents(events, KubeView.groupName(group)))
                    .started(start, member);
              }

              @Override
              public void stepped(int group, RaftStep step) {
                groups.get(group).stepped(step);
              }

              @Override
              public void leaseLost(String node, String program) {
                events.log(KubeLogLines.leaseLost(software.nowNanos(), node, program));
              }

              @Override
              public void committed(CommittedChange change) {
                if (events.isObserved() && !software.isPlanePod(change.object())) {
                  KubeLogLines.of(change).forEach(events::log);
                }
              }
            });
  }

  /** Returns its processes and objects. */
  public KubeSoftware software() {
    return software;
  }

  /** Adds a listener for each future change of an object. */
  public void onCommit(Consumer<CommittedChange> listener) {
    software
        .events()
        .listen(
            new PlaneListener() {
              @Override
              public void committed(CommittedChange change) {
                listener.accept(change);
              }
            });
  }

  @Override
  public ClusterSetup setup() {
    return setup;
  }

  @Override
  public ClusterView view() {
    return view;
  }

  @Override
  public Bootstrap bootstrap() {
    Bootstrap started = software.bootstrap(setup.scenario().containers());
    // Only the start of etcd reports a change, so the workers would be drawn without power.
    setup.events().machinesChanged();
    return started;
  }

  @Override
  public long bootLeadNanos() {
    return BOOT_NANOS;
  }

  @Override
  public Facts facts() {
    return software.facts();
  }

  @Override
  public Optional<FactReason> writeObstacle() {
    return software.writeObstacle();
  }

  @Override
  public Diagnosis diagnosis() {
    return new KubeReasons(software);
  }

  @Override
  public List<String> checks() {
    return software.checks();
  }

  @Override
  public CommandClient client(ScenarioFiles files, BiConsumer<String, String> onRead) {
    return software.kubectl(files, onRead);
  }

  @Override
  public CommandClient tool(String program) {
    return new ToolClient(program, software);
  }

  @Override
  public Optional<MachineAccess> access(String node) {
    MachinePlatform platform = software.node(node).host().containers().platform();
    return Optional.of(
        new MachineAccess(
            platform.files(),
            platform.network().outside(),
            Optional.empty(),
            software.node(node).kubeadm().map(_ -> new KubeadmSystem(software, node))));
  }

  @Override
  public Optional<ContainerRuntime> containers(String node) {
    return Optional.of(software.node(node).host().containers());
  }

  @Override
  public List<ListeningPort> listeners(String node) {
    return DaemonPorts.of(software.node(node));
  }

  @Override
  public boolean acceptsCommands(String node) {
    return software.node(node).apiServer().isPresent();
  }

  @Override
  public ClusterAudit audit() {
    return new KubeAudit(software);
  }

  @Override
  public LivenessGoal livenessGoal() {
    return new KubeConvergence(software);
  }

  @Override
  public Reasons reasons() {
    return new KubeReasons(software);
  }

  @Override
  public QuorumRepair repair() {
    return new EtcdRepair(software);
  }

  @Override
  public ObjectDrawing drawOn(DiagramCanvas canvas) {
    var drawing = new KubeDrawing(canvas.rows(), canvas.workloads(), software);
    software.events().listen(new PlaneDrawing(canvas, drawing, software));
    return drawing;
  }

  @Override
  public List<String> assumptions() {
    return software.nodes().stream().flatMap(node -> node.host().assumptions().stream()).toList();
  }

  @Override
  public void countMarks(Consumer<String> marks) {
    onCommit(change -> new KubeMarks(change, marks).report());
  }

  @Override
  public void trackEvents(Consumer<WorkloadEvent> events) {
    onCommit(change -> new KubeReplicas(software).eventOf(change).ifPresent(events));
  }

  @Override
  public SortedMap<String, ReplicaCount> replicaCounts() {
    return new KubeReplicas(software).counts();
  }

  @Override
  public List<PublishedPort> publishedPorts() {
    return new KubePorts(software).published();
  }

  @Override
  public Optional<WorkloadSetup> setupOf(String workload) {
    return new KubeReplicas(software).setupOf(workload);
  }

  @Override
  public Predicate<String> trackWorkloads() {
    var existed = new TreeSet<String>();
    setup.scenario().cluster().imported().ifPresent(file -> existed.addAll(file.serviceNames()));
    onCommit(change -> {
      if (change.before().isEmpty()
          && (change.kind() == ApiKind.POD || change.after().has("spec.template"))) {
        existed.add(change.after().name());
        existed.add(change.after().namespace() + "/" + change.after().name());
      }
      if (change.kind() == ApiKind.SERVICE) {
        change
            .after()
            .trees("spec.ports")
            .forEach(port -> existed.add(ConditionSubjects.portName(port.number("nodePort"))));
      }
    });
    return existed::contains;
  }

  @Override
  public void trackObjects() {
    if (history.isEmpty()) {
      var objects = new KubeListableObjects(software);
      onCommit(objects::committed);
      history = Optional.of(objects);
    }
  }

  @Override
  public Optional<ListableObjects> listableObjects() {
    return history;
  }

  @Override
  public Optional<StoredState> stored(String node) {
    return software
        .node(node)
        .startedEtcd()
        .map(member -> new PodStates(new MemberObjects(member)).state());
  }

  @Override
  public void writeMetrics(List<NodeView> nodes, Exposition out) {
    MemberMetrics.write(nodes, out);
    new KubeMetrics(software, out).write();
  }

  @Override
  public void skipUntil(long endNanos, LongConsumer done) {
    software.skipUntil(endNanos, done);
  }

  @Override
  public ClusterContainers containers() {
    return new KubeContainers(software);
  }
}
