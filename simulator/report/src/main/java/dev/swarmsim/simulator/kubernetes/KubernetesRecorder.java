package dev.swarmsim.simulator.kubernetes;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.NodeStatus;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.check.MemberStep;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.inspect.RaftPage;
import dev.swarmsim.simulator.run.FaultBegan;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.StageLook;
import dev.swarmsim.simulator.run.WorldChange;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.ContainerFault;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/**
 * Observer that compares a run with Kubernetes. Add it to the run options, or use {@link #attach}.
 * Its memory grows with the size of the swarm, not with the length of the run.
 */
public final class KubernetesRecorder implements Observer {
  /** Longer than the longest timer, the progress deadline of a rollout. */
  private static final long FORECAST_NANOS = 900 * ModelTimers.SECOND;

  private final KubernetesModel model = new KubernetesModel();
  private final WorkloadTranslator workloads = new WorkloadTranslator(model);

  /** Id of the newest node object of each host; a host that rejoins leaves its old one behind. */
  private final Map<String, String> nodeIds = new TreeMap<>();

  private final Set<String> groups = new TreeSet<>();
  private OptionalLong beganNanos = OptionalLong.empty();
  private String group = "";
  private long term;
  private boolean loaded;
  private LongSupplier clock = () -> 0;
  private Optional<Configuration> configuration = Optional.empty();

  /** Creates a recorder for one world. */
  public KubernetesRecorder() {}

  /** Starts to observe a world whose swarm has formed and has had no faults yet. */
  public static KubernetesRecorder attach(WorldStage stage) {
    var recorder = new KubernetesRecorder();
    long now = stage.nowNanos();
    recorder.beganNanos = OptionalLong.of(stage.beganNanos());
    recorder.worldChanged(stage.look().machines());
    for (String node : stage.names()) {
      Optional<RaftPage> leader =
          stage.look().raft(node).filter(raft -> raft.role().equals("leader"));
      if (leader.isPresent()) {
        recorder.load(now, stage.objects(node).orElseThrow());
        recorder.model.apply(now, new ClusterEvent.ManagersChanged(leader.get().voters(), node));
      }
    }
    stage.watchedBy(recorder);
    return recorder;
  }

  /** Reads the objects that no observed commit has created, as in an imported swarm. */
  private void load(long timeNanos, StoreView store) {
    loaded = true;
    for (Node node : store.all(ObjectKind.NODE)) {
      String host = node.getDescription().getHostname();
      if (!host.isEmpty()) {
        nodeIds.put(host, node.getId());
        zone(node)
            .ifPresent(zone -> model.apply(timeNanos, new ClusterEvent.NodeAdded(host, zone)));
      }
    }
    workloads.load(timeNanos, store);
  }

  /** Returns the comparison up to the world's current time. The run may continue. */
  public KubernetesComparison comparison() {
    long nowNanos = clock.getAsLong();
    return model.comparison(beganNanos.orElse(0), nowNanos, nowNanos);
  }

  /** Returns the comparison of a run that has ended, with Kubernetes' next 15 minutes. */
  public KubernetesComparison finish(long endNanos) {
    return model.comparison(beganNanos.orElse(0), endNanos, endNanos + FORECAST_NANOS);
  }

  @Override
  public void attached(StageLook look) {
    clock = look::nowNanos;
  }

  @Override
  public void worldChanged(WorldChange change) {
    beganNanos = OptionalLong.of(beganNanos.orElse(change.timeNanos()));
    boolean hadQuorum = model.hasQuorum();
    model.apply(change.timeNanos(), new ClusterEvent.MachinesChanged(change));
    workloads.machinesChanged(change);
    if (hadQuorum && !model.hasQuorum()) {
      model.logSwarm(
          change.timeNanos(), "no majority of managers; running containers keep running");
    }
  }

  @Override
  public void stepped(MemberStep step) {
    RaftNode raft = step.raft();
    if (raft.role() != Effect.Role.LEADER) {
      return;
    }
    // Follow the newest group, such as that of a forced new cluster.
    boolean elected = step.group().equals(group) ? raft.term() > term : groups.add(step.group());
    if (elected) {
      group = step.group();
      term = raft.term();
      configuration = Optional.empty();
      model.logSwarm(step.timeNanos(), step.node() + " becomes the leader; writes work");
    }
    if (step.group().equals(group)
        && raft.term() == term
        && !configuration.equals(Optional.of(raft.configuration()))) {
      configuration = Optional.of(raft.configuration());
      List<String> voters =
          raft.configuration().voters().stream().map(KubernetesRecorder::host).toList();
      model.apply(step.timeNanos(), new ClusterEvent.ManagersChanged(voters, step.node()));
    }
  }

  @Override
  public void committed(StoreCommit commit) {
    if (!loaded) {
      load(commit.timeNanos(), commit.store());
    }
    for (StoreEvent<?> event : commit.events()) {
      event.about(ObjectKind.NODE).ifPresent(node -> nodeChanged(commit, node));
      event
          .about(ObjectKind.SERVICE)
          .ifPresent(service -> workloads.serviceChanged(commit, service));
      event.about(ObjectKind.TASK).ifPresent(task -> workloads.taskChanged(commit, task));
    }
  }

  @Override
  public void faultBegan(FaultBegan fault) {
    if (fault.action() instanceof ContainerFault.Die die) {
      workloads.killed(fault.timeNanos(), die.tasks());
    }
  }

  @Override
  public void logged(RunLogLine line) {
    if (line.kind() == RunLogLine.Kind.FAULT) {
      model.logCause(line.timeNanos(), line.text());
    }
  }

  private void nodeChanged(StoreCommit commit, StoreEvent<Node> event) {
    long time = commit.timeNanos();
    Node node = event.object();
    Node before = event.before().orElse(Node.getDefaultInstance());
    String host = node.getDescription().getHostname();
    if (host.isEmpty()) {
      return;
    }
    boolean first = !nodeIds.containsKey(host) || before.getDescription().getHostname().isEmpty();
    if (first) {
      nodeIds.put(host, node.getId());
    } else if (!nodeIds.get(host).equals(node.getId())) {
      return;
    }
    Optional<String> zone = event.after().flatMap(KubernetesRecorder::zone);
    if (first || !zone.equals(zone(before))) {
      model.apply(
          time,
          zone.isPresent()
              ? new ClusterEvent.NodeAdded(host, zone.get())
              : new ClusterEvent.NodeRemoved(host));
    }
    if (isDrained(node)
        && !isDrained(before)
        && !commit.store().tasksOfNode(node.getId()).isEmpty()) {
      model.logCause(time, host + " is drained");
      model.apply(time, new ClusterEvent.NodeDrained(host));
    }
    NodeStatus.State state = node.getStatus().getState();
    boolean wasDown = before.getStatus().getState() == NodeStatus.State.DOWN;
    if (state == (wasDown ? NodeStatus.State.READY : NodeStatus.State.DOWN)) {
      model.logSwarm(time, host + (wasDown ? " is Ready again" : " is Down"));
    }
  }

  private static String host(Member member) {
    return member.address().substring(0, member.address().lastIndexOf(':'));
  }

  /** Returns the zone of a node; empty for a drained manager, which has no kubelet in the model. */
  private static Optional<String> zone(Node node) {
    if (node.getRole() == NodeSpec.Role.MANAGER && isDrained(node)) {
      return Optional.empty();
    }
    Map<String, String> labels = node.getSpec().getAnnotations().getLabelsMap();
    return Optional.of(
        labels.getOrDefault("topology.kubernetes.io/zone", labels.getOrDefault("zone", "")));
  }

  private static boolean isDrained(Node node) {
    return node.getSpec().getAvailability() == NodeSpec.Availability.DRAIN;
  }
}
