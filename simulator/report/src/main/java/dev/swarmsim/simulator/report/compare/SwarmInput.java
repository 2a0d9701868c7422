package dev.swarmsim.simulator.report.compare;

import dev.swarmsim.scheduler.Defaults;
import dev.swarmsim.scheduler.model.Cluster;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.NodeStatus;
import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.scheduler.model.UpdateStatus;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.check.SwarmObserver;
import dev.swarmsim.simulator.report.DiagramRecorder;
import dev.swarmsim.simulator.run.CommandEnd;
import dev.swarmsim.simulator.run.FaultBegan;
import dev.swarmsim.simulator.run.FaultInjected;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.swarm.SwarmCluster;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Observer that queues what a {@link Twin} repeats: a swarm's faults, and the committed changes
 * that its users made. It also measures the swarm. It loads nothing of Kubernetes.
 */
public final class SwarmInput implements Observer, SwarmObserver {

  /** The most inputs that wait for a twin. */
  static final int MAX_INPUTS = 50_000;

  private static final Pattern UNMATCHED =
      Pattern.compile(
          "(swarm (leave|update|unlock|init(?=.* --force-new-cluster))|(container"
              + " )?(run|start|stop|kill|rm|pause)|push)(?= |$)");

  /** One input, at a virtual time. */
  sealed interface Input {
    long timeNanos();
  }

  /** A fault, and the port of the overlay networks at its time. */
  record Injected(long timeNanos, FaultInjected fault, int dataPathPort) implements Input {}

  /** A service as its user last described it: a rollback by Swarm itself is left out. */
  record Described(long timeNanos, ServiceSpec spec, List<PortConfig> ports) implements Input {}

  /** A command that has changed something, and has no counterpart. */
  record Unmatched(long timeNanos, String words) implements Input {}

  /** The start of a period whose quiet parts pass quickly. */
  record Skipped(long timeNanos, Action.Skip step) implements Input {}

  record Removed(long timeNanos, String service) implements Input {}

  /**
   * @param before empty for a new node; {@code after} is empty for a removed one
   */
  record NodeChanged(long timeNanos, String host, Optional<Node> before, Optional<Node> after)
      implements Input {}

  private final ScenarioSpec scenario;
  private final long beganNanos;
  private final DiagramRecorder recorder;
  private final SideRows timeline = new SideRows(ComparisonRow.Side.SWARM);
  private final Queue<Input> inputs = new ArrayDeque<>();

  /** By service id; looked up only. */
  private final Map<String, Described> services = new HashMap<>();

  /**
   * The id of the newest node of each host, since a host that rejoins leaves its old one behind.
   */
  private final Map<String, String> nodeIds = new HashMap<>();

  private ComparedSide measured;

  /** False in a session, which cannot skip. */
  private boolean isRun;

  private boolean loaded;
  private int dataPathPort = Defaults.DATA_PATH_PORT;

  /** Why no twin can follow any longer. */
  private Optional<String> refusal = Optional.empty();

  private SwarmInput(ScenarioSpec scenario, long beganNanos, DiagramRecorder recorder) {
    this.scenario = scenario;
    this.beganNanos = beganNanos;
    this.recorder = recorder;
  }

  /**
   * Creates the observer for a run.
   *
   * @param scenario without random choices
   * @param recorder also observes the run
   */
  public static SwarmInput ofRun(ScenarioSpec scenario, DiagramRecorder recorder) {
    var input = new SwarmInput(scenario, 0, recorder);
    input.isRun = true;
    return input;
  }

  /** Starts to observe a swarm that has had no faults yet. */
  public static SwarmInput attach(
      ScenarioSpec scenario, WorldStage stage, DiagramRecorder recorder) {
    var input = new SwarmInput(scenario, stage.beganNanos(), recorder);
    stage
        .facts()
        .leader()
        .flatMap(SwarmCluster.of(stage.cluster()).world()::objects)
        .ifPresent(store -> input.load(stage.nowNanos(), store));
    stage.watchedBy(input);
    stage.afterEachEvent(() -> recorder.pollIfDue(stage.nowNanos()));
    return input;
  }

  @Override
  public void attached(SimCluster cluster) {
    measured = ComparedSide.of(cluster, timeline, scenario.settings().raft());
    SwarmCluster.of(cluster).watchedBy(this);
  }

  ScenarioSpec scenario() {
    return scenario;
  }

  long beganNanos() {
    return beganNanos;
  }

  DiagramRecorder recorder() {
    return recorder;
  }

  SideRows timeline() {
    return timeline;
  }

  Outages outages(long nanos) {
    return measured.outages(nanos);
  }

  /**
   * Returns the inputs that no twin has taken yet.
   *
   * @throws IllegalArgumentException if they cannot be repeated
   */
  Queue<Input> pending() {
    if (refusal.isPresent()) {
      throw new IllegalArgumentException(refusal.get());
    }
    return inputs;
  }

  boolean hasPending() {
    return refusal.isPresent() || !inputs.isEmpty();
  }

  private void add(Input input) {
    if (inputs.size() == MAX_INPUTS) {
      refusal =
          Optional.of(
              "this swarm has had more than %s faults and changes, which is too many to repeat on Kubernetes"
                  .formatted(MAX_INPUTS));
    }
    if (refusal.isPresent()) {
      inputs.clear();
    } else {
      inputs.add(input);
    }
  }

  private void load(long timeNanos, StoreView store) {
    loaded = true;
    store.all(ObjectKind.CLUSTER).forEach(this::clusterChanged);
    store
        .all(ObjectKind.NODE)
        .forEach(node -> nodeChanged(timeNanos, Optional.empty(), Optional.of(node)));
    store
        .all(ObjectKind.SERVICE)
        .forEach(service -> described(timeNanos, service, service.getSpec()));
  }

  @Override
  public void faultBegan(FaultBegan fault) {
    if (isRun && fault.action() instanceof Action.Skip skip) {
      add(new Skipped(fault.timeNanos(), skip));
    }
  }

  @Override
  public void faultInjected(FaultInjected fault) {
    add(new Injected(fault.began().timeNanos(), fault, dataPathPort));
  }

  @Override
  public void commandEnded(CommandEnd end) {
    Matcher command = UNMATCHED.matcher(end.arguments());
    if (end.exitCode() == 0 && command.lookingAt()) {
      add(new Unmatched(end.endNanos(), command.group()));
    } else if (end.exitCode() != 0) {
      timeline.event(
          end.endNanos(),
          "docker %s fails"
              .formatted(end.arguments().replaceFirst("^(\\S+( [a-z]+(?= |$))?).*", "$1")));
    }
  }

  @Override
  public void logged(RunLogLine line) {
    if (line.kind() == RunLogLine.Kind.FAULT) {
      timeline.cause(line.timeNanos(), line.text());
    }
  }

  @Override
  public void committed(StoreCommit commit) {
    if (!loaded) {
      load(commit.timeNanos(), commit.store());
      return;
    }
    for (StoreEvent<?> event : commit.events()) {
      event.about(ObjectKind.CLUSTER).ifPresent(one -> clusterChanged(commit.timeNanos(), one));

      event
          .about(ObjectKind.NODE)
          .ifPresent(node -> nodeChanged(commit.timeNanos(), node.before(), node.after()));
      event
          .about(ObjectKind.SERVICE)
          .ifPresent(service -> serviceChanged(commit.timeNanos(), service));
      event.about(ObjectKind.NODE).ifPresent(node -> reportState(commit.timeNanos(), node));
      event
          .about(ObjectKind.SERVICE)
          .ifPresent(service -> reportUpdate(commit.timeNanos(), service));
    }
  }

  private void reportState(long timeNanos, StoreEvent<Node> event) {
    String subject = "node " + event.object().getId();
    String host = event.object().getDescription().getHostname();
    NodeStatus.State state = event.object().getStatus().getState();
    if (event.after().isEmpty()) {
      timeline.forget(timeNanos, subject);
    } else if (state == NodeStatus.State.DOWN) {
      timeline.say(timeNanos, subject, host + " is Down");
    } else if (state == NodeStatus.State.READY) {
      timeline.sayAgain(timeNanos, subject, host + " is Ready again");
    }
  }

  private void reportUpdate(long timeNanos, StoreEvent<Service> event) {
    String subject = "update " + event.object().getId();
    UpdateStatus.State state = event.object().getUpdateStatus().getState();
    if (event.after().isEmpty() || state == UpdateStatus.State.UNKNOWN) {
      timeline.forget(timeNanos, subject);
    } else {
      String name = ObjectKind.SERVICE.name(event.object());
      String word = state.name().toLowerCase(Locale.ROOT).replace('_', ' ');
      timeline.say(timeNanos, subject, "update of %s: %s".formatted(name, word));
    }
  }

  /** Finds the changes of settings also where no command is seen, as in a session. */
  private void clusterChanged(long timeNanos, StoreEvent<Cluster> event) {
    event.after().ifPresent(this::clusterChanged);
    if (event.before().isPresent()
        && !event.before().get().getSpec().equals(event.object().getSpec())) {
      add(new Unmatched(timeNanos, "swarm update"));
    }
  }

  private void clusterChanged(Cluster stored) {
    dataPathPort =
        stored.getDataPathPort() == 0 ? Defaults.DATA_PATH_PORT : stored.getDataPathPort();
  }

  private void nodeChanged(long timeNanos, Optional<Node> known, Optional<Node> after) {
    Node node = after.or(() -> known).orElseThrow();
    String host = node.getDescription().getHostname();
    Optional<Node> before = known.filter(old -> !old.getDescription().getHostname().isEmpty());
    if (before.isEmpty() && !host.isEmpty()) {
      nodeIds.put(host, node.getId());
    }
    if (!node.getId().equals(nodeIds.get(host))
        || before.map(Node::getSpec).equals(after.map(Node::getSpec))) {
      return;
    }
    add(new NodeChanged(timeNanos, host, before, after));
    NodeSpec.Availability availability = node.getSpec().getAvailability();
    if (after.isEmpty()) {
      timeline.cause(timeNanos, host + " is removed");
    } else if (before.filter(old -> old.getSpec().getAvailability() != availability).isPresent()) {
      timeline.cause(
          timeNanos,
          host
              + switch (availability) {
                case DRAIN -> " is drained";
                case PAUSE -> " is paused";
                default -> " is active again";
              });
    }
  }

  private void serviceChanged(long timeNanos, StoreEvent<Service> event) {
    Service service = event.object();
    Described last = services.get(service.getId());
    if (event.after().isEmpty()) {
      services.remove(service.getId());
      add(new Removed(timeNanos, ObjectKind.SERVICE.name(service)));
      timeline.cause(timeNanos, ObjectKind.SERVICE.name(service) + " is removed");
    } else if (last == null || event.before().isEmpty()) {
      described(timeNanos, service, service.getSpec());
    } else {
      ServiceSpec before = event.before().get().getSpec();
      UpdateStatus status = service.getUpdateStatus();
      boolean automatic =
          status.getState() == UpdateStatus.State.ROLLBACK_STARTED
              && !status.getMessage().startsWith("manually")
              && !status.equals(event.before().get().getUpdateStatus());
      ServiceSpec.Builder spec =
          (automatic || service.getSpec().equals(before) ? last.spec() : service.getSpec())
              .toBuilder();
      if (service.getSpec().getTask().equals(before.getTask())) {
        spec.setTask(last.spec().getTask());
      }
      described(timeNanos, service, spec.build());
    }
  }

  private void described(long timeNanos, Service service, ServiceSpec spec) {
    var now = new Described(timeNanos, spec, service.getEndpoint().getPortsList());
    Described last = services.put(service.getId(), now);
    if (last != null && last.spec().equals(spec) && last.ports().equals(now.ports())) {
      return;
    }
    add(now);
    String name = spec.getAnnotations().getName();
    if (last == null) {
      timeline.cause(timeNanos, name + " is created");
    } else if (!last.spec().getTask().equals(spec.getTask())) {
      timeline.cause(timeNanos, name + " is updated");
    } else if (!last.spec().getReplicated().equals(spec.getReplicated())) {
      timeline.cause(timeNanos, name + " is scaled to " + spec.getReplicated().getReplicas());
    }
  }
}
