package dev.swarmsim.simulator.report.compare;

import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.raft.RaftConfig;
import dev.swarmsim.raft.quorum.QuorumRule;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.simulator.base.text.VirtualTimes;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.explain.PlaneOutlook;
import dev.swarmsim.simulator.kube.plane.CommittedChange;
import dev.swarmsim.simulator.kube.plane.PlaneListener;
import dev.swarmsim.simulator.kube.plugin.KubeCluster;
import dev.swarmsim.simulator.report.DiagramRecorder;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.Behaviour;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.HostSetup;
import dev.swarmsim.simulator.scenario.NetworkModel;
import dev.swarmsim.simulator.scenario.NodeGroup;
import dev.swarmsim.simulator.scenario.NodePlan;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Settings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A Kubernetes cluster on the machines of a swarm, which repeats that swarm's input at the same
 * virtual times. It never changes the swarm. Confined to the swarm's thread.
 */
public final class Twin {

  /** Longer than the longest timer, the progress deadline of a rollout. */
  private static final long FORECAST_NANOS = 15 * Times.MINUTE;

  /** How long a settled cluster is watched for consequences, such as the start of new pods. */
  private static final long QUIET_NANOS = 20 * Times.SECOND;

  private static final long POLL_NANOS = Times.SECOND / 10;
  private static final int MAX_NOTES = 1_000;

  private final SwarmInput swarm;
  private final WorldStage stage;
  private final KubeSoftware software;
  private final DiagramRecorder recorder;
  private final SideRows timeline = new SideRows(ComparisonRow.Side.KUBERNETES);
  private final ComparedSide measured;
  private final PhaseTracker phases;
  private final TwinOperator operator;
  private final TwinTargets targets;
  private final TwinFaults faults;
  private final Set<String> notes = new LinkedHashSet<>();
  private final Map<String, NodePlan> machines = new TreeMap<>();

  /** The objects of each service, by its name in the swarm; looked up only. */
  private final Map<String, List<Tree>> applied = new HashMap<>();

  /** The service that has each name of Kubernetes; looked up only. */
  private final Map<String, String> owners = new HashMap<>();

  private boolean changed = true;
  private BooleanSupplier interrupted = () -> false;
  private long skipEndNanos;
  private long skipEvents;

  /** The time up to which the swarm has been followed; later ones are a forecast. */
  private long followedNanos;

  /**
   * Starts the cluster.
   *
   * @throws IllegalArgumentException if Kubernetes cannot run on the swarm's machines
   */
  public Twin(SwarmInput swarm) {
    this.swarm = swarm;
    ScenarioSpec scenario = swarm.scenario();
    scenario.cluster().nodes().forEach(node -> machines.put(node.name(), node));
    this.stage = open(models(scenario), plans(scenario.cluster()), swarm.beganNanos());
    this.software = KubeCluster.of(stage.cluster()).software();
    this.recorder = new DiagramRecorder(swarm.beganNanos());
    stage.watchedBy(recorder);
    RaftConfig etcd = stage.view().member(stage.names().getFirst()).orElseThrow().config();
    this.measured = ComparedSide.of(stage.cluster(), timeline, etcd);
    this.phases = new PhaseTracker(software, timeline);
    this.operator = new TwinOperator(stage, this::note);
    this.targets =
        new TwinTargets(
            scenario.cluster().nodes(),
            software.targets(),
            software.infrastructure().streams().stream("twin-targets"));
    this.faults = new TwinFaults(stage, targets);
    stage.watchedBy(faults);
    stage
        .violations()
        .listen(violation ->
            note(
                "the check %s fails on Kubernetes: %s"
                    .formatted(violation.check(), violation.text())));
    software.onChange(() -> changed = true);
    software
        .events()
        .listen(
            new PlaneListener() {
              @Override
              public void committed(CommittedChange change) {
                changed |=
                    change.kind() != ApiKind.EVENT
                        && !change.object().namespace().equals("kube-node-lease")
                        && (!change.renewsLease() || phases.hasAny());
              }
            });
    for (NodePlan node : scenario.cluster().nodes()) {
      if (node.part() == NodePlan.Part.SPARE) {
        operator.type(node.name(), "cordon " + ServiceManifest.nodeName(node.name()));
      }
    }
  }

  /** Returns the swarm's network, disks, clocks and containers. */
  private ScenarioSpec models(ScenarioSpec scenario) {
    var services = new TreeMap<String, Behaviour>();
    scenario
        .containers()
        .services()
        .forEach((name, behaviour) -> services.put(ServiceManifest.name(name), behaviour));
    if (scenario.network().datagrams().isPresent()) {
      note("etcd uses streams, so no message is lost, repeated or reordered");
    }
    if (!scenario.settings().raft().quorumRule().equals(QuorumRule.MAJORITY)) {
      note("etcd needs a majority, whatever the scenario's quorum rule");
    }
    Settings docker = Settings.docker();
    Settings given = scenario.settings();
    if (!given.equals(
        new Settings(
            docker.raft().but().quorumRule(given.raft().quorumRule()).build(),
            docker.snapshotEvery(),
            docker.heartbeatNanos(),
            docker.taskHistory()))) {
      note("the scenario's \"settings\" apply only to Swarm");
    }
    if (scenario.cluster().nodes().stream()
        .map(NodePlan::host)
        .anyMatch(host ->
            !host.plugins().isEmpty()
                || !host.genericResources().isEmpty()
                || !host.paths().equals(HostSetup.STANDARD.paths()))) {
      note("the machines lack their plugins, generic resources and paths");
    }
    if (scenario.cluster().imported().isPresent()) {
      note("the pods of the imported services start at 0:00, when their tasks already run");
    }
    return scenario
        .but()
        .steps(List.of())
        .settings(Settings.docker())
        .network(new NetworkModel(scenario.network().delay(), NetworkModel.Wire.DIRECT))
        .containers(scenario.containers().but().services(services).build())
        .build();
  }

  /** Forms Kubernetes on machines of which the managers come first. */
  private static WorldStage open(ScenarioSpec models, List<NodePlan> machines, long beginsNanos) {
    int managers =
        (int) machines.stream().filter(one -> one.part() == NodePlan.Part.MANAGER).count();
    if (managers == 0) {
      throw new IllegalArgumentException(
          "Kubernetes needs a control plane, and this cluster starts without a manager");
    }
    ScenarioSpec own =
        models
            .but()
            .cluster(
                ClusterLayout.of(
                    NodeGroup.of(managers),
                    NodeGroup.of(machines.size() - managers),
                    NodeGroup.of(0)))
            .build()
            .runBy(OrchestratorProfile.KUBERNETES);
    return WorldStage.off(own, machines, RunOptions.DEFAULT, beginsNanos).form();
  }

  /** A spare machine is a worker that is cordoned until it joins the swarm. */
  private static List<NodePlan> plans(ClusterLayout cluster) {
    var hosts = new HashMap<String, String>();
    for (String host : cluster.names()) {
      String other = hosts.put(ServiceManifest.nodeName(host), host);
      if (other != null) {
        throw new IllegalArgumentException(
            "%s and %s would both be called %s in Kubernetes; rename one in the swarm file"
                .formatted(other, host, ServiceManifest.nodeName(host)));
      }
    }
    return cluster.nodes().stream()
        .map(node ->
            new NodePlan(
                ServiceManifest.nodeName(node.name()),
                node.part() == NodePlan.Part.MANAGER ? node.part() : NodePlan.Part.WORKER,
                node.nanoCpus(),
                node.memoryBytes(),
                new TreeMap<>(),
                new TreeMap<>(),
                HostSetup.STANDARD.withIp(node.ip()).withPlatform(node.host().platform())))
        .toList();
  }

  private void note(String text) {
    if (notes.size() < MAX_NOTES) {
      notes.add(text);
    } else {
      notes.add("more differences are not listed");
    }
  }

  /** Returns what could not be repeated, oldest first. */
  public List<String> notes() {
    return List.copyOf(notes);
  }

  /**
   * Returns the faults and healings that have not hit both sides alike. If there is one, the sides
   * have no figures to compare.
   */
  public List<String> missed() {
    return Stream.concat(
            faults.missed().stream().map(TwinFaults.Missed::text),
            healingNanos().stream()
                .map(_ -> "the healing by \"liveness\" misses Kubernetes: it is not repeated"))
        .distinct()
        .toList();
  }

  private Optional<Long> healingNanos() {
    return swarm
        .scenario()
        .liveness()
        .map(plan -> swarm.beganNanos() + plan.healNanos())
        .filter(nanos -> faults.any() && nanos <= followedNanos);
  }

  /** Returns the recording that a page draws. */
  public DiagramRecorder recorder() {
    return recorder;
  }

  /** Returns the virtual time that the cluster has reached. */
  public long nowNanos() {
    return stage.nowNanos();
  }

  /** Returns whether the swarm has had input that is not repeated yet. */
  public boolean hasInput() {
    return swarm.hasPending();
  }

  /** Advances to a virtual time that the swarm has reached, and repeats its input up to there. */
  public void runTo(long timeNanos) {
    followedNanos = timeNanos;
    play(timeNanos);
  }

  private void play(long timeNanos) {
    Queue<SwarmInput.Input> inputs = swarm.pending();
    while (!inputs.isEmpty() && inputs.element().timeNanos() <= timeNanos) {
      SwarmInput.Input input = inputs.remove();
      advance(input.timeNanos());
      switch (input) {
        case SwarmInput.Injected fault -> faults.repeat(fault);
        case SwarmInput.Described service -> describe(service);
        case SwarmInput.Removed removed -> replace(removed.service(), List.of());
        case SwarmInput.NodeChanged node -> change(node);
        case SwarmInput.Skipped skipped -> {
          skipEndNanos = Math.max(skipEndNanos, skipped.timeNanos() + skipped.step().nanos());
          continue;
        }
        case SwarmInput.Unmatched command ->
            note("docker %s is not repeated".formatted(command.words()));
      }
      // Ends the repetitions of earlier rows. The swarm's timeline has the text.
      timeline.cause(stage.nowNanos(), "");
    }
    advance(timeNanos);
  }

  /** Polls on a fixed grid, so that the result does not depend on how often a page asks. */
  private void advance(long timeNanos) {
    skipTo(Math.min(timeNanos, skipEndNanos));
    while (stage.nowNanos() < timeNanos) {
      long next = (stage.nowNanos() / POLL_NANOS + 1) * POLL_NANOS;
      stage.runTo(Math.min(next, timeNanos));
      if (next <= timeNanos) {
        poll();
      }
    }
  }

  /** Passes a part of a {@code skip}. A timer would limit each jump, so it polls after events. */
  private void skipTo(long timeNanos) {
    if (stage.nowNanos() >= timeNanos) {
      return;
    }
    stage.cluster().skipUntil(timeNanos, _ -> {});
    long pollNanos = 0;
    while (stage.nowNanos() < timeNanos) {
      stage.step();
      if (++skipEvents > swarm.scenario().limits().events()) {
        throw new IllegalArgumentException(
            ("Kubernetes is not quiet during \"skip\", and has reached the limit of %s events at"
                    + " %s; shorten the step, or raise \"events\" under \"limits\"")
                .formatted(
                    skipEvents - 1, VirtualTimes.clock(stage.nowNanos() - swarm.beganNanos())));
      } else if (stage.nowNanos() >= pollNanos) {
        pollNanos = stage.nowNanos() + POLL_NANOS;
        poll();
      }
    }
  }

  private void poll() {
    if (interrupted.getAsBoolean()) {
      throw new CancellationException("interrupted");
    }
    operator.poll();
    // Without a control plane, no event of the trace would start this.
    recorder.pollIfDue(stage.nowNanos());
    if (changed || !new PlaneOutlook(software).commits()) {
      changed = false;
      phases.poll();
    }
  }

  private void describe(SwarmInput.Described service) {
    String name = service.spec().getAnnotations().getName();
    service.ports().forEach(port -> faults.publish(port.getPublishedPort()));
    service
        .spec()
        .getEndpoint()
        .getPortsList()
        .forEach(port -> faults.publish(port.getPublishedPort()));
    String owner = owners.computeIfAbsent(ServiceManifest.name(name), _ -> name);
    var manifest = new ServiceManifest(service.spec(), service.ports());
    Optional<Tree> workload = manifest.workload();
    if (!owner.equals(name)) {
      note("%s is left out: its name in Kubernetes would be that of %s".formatted(name, owner));
    } else if (workload.isEmpty()) {
      note(name + " is left out: Kubernetes has no global jobs");
    } else {
      var dropped = new ArrayList<>(DroppedSettings.of(service.spec()));
      dropped.addAll(manifest.omitted());
      if (!dropped.isEmpty()) {
        note("%s runs without: %s".formatted(name, String.join(", ", dropped)));
      }
      replace(name, Stream.concat(workload.stream(), manifest.service().stream()).toList());
    }
  }

  private void replace(String service, List<Tree> objects) {
    List<Tree> before = applied.getOrDefault(service, List.of());
    // The template of a job cannot be changed.
    before.stream()
        .filter(old ->
            old.text("kind").equals("Job")
                ? !objects.contains(old)
                : objects.stream().noneMatch(one -> one.text("kind").equals(old.text("kind"))))
        .forEach(operator::delete);
    objects.stream().filter(one -> !before.contains(one)).forEach(operator::apply);
    if (objects.isEmpty()) {
      applied.remove(service);
      owners.remove(ServiceManifest.name(service), service);
    } else {
      applied.put(service, objects);
    }
  }

  private void change(SwarmInput.NodeChanged change) {
    String host = change.host();
    String name = ServiceManifest.nodeName(host);
    NodePlan plan = machines.get(host);
    if (plan == null) {
      note(host + " is left out: it is none of the scenario's machines");
      return;
    } else if (change.after().isEmpty()) {
      targets.setPart(host, NodePlan.Part.SPARE);
      operator.type(host, "delete node --ignore-not-found --wait=false " + name);
      return;
    }
    NodeSpec spec = change.after().get().getSpec();
    boolean manager = spec.getDesiredRole() == NodeSpec.Role.MANAGER;
    targets.setPart(host, manager ? NodePlan.Part.MANAGER : NodePlan.Part.WORKER);
    if (manager != (plan.part() == NodePlan.Part.MANAGER)) {
      note(host + " changes its role, but Kubernetes keeps its control planes");
    }
    Tree labels = labels(change.after().get());
    Tree old = change.before().map(Twin::labels).orElse(Tree.EMPTY);
    if (!labels.equals(old)) {
      operator.apply(
          ApiKind.NODE.typed(ApiKind.NODE.named("", name)).with("metadata.labels", labels));
    }
    NodeSpec.Availability before =
        change
            .before()
            .map(node -> node.getSpec().getAvailability())
            .orElse(
                plan.part() == NodePlan.Part.SPARE
                    ? NodeSpec.Availability.PAUSE
                    : NodeSpec.Availability.ACTIVE);
    if (spec.getAvailability() != before) {
      operator.type(
          host,
          (spec.getAvailability() == NodeSpec.Availability.ACTIVE ? "uncordon " : "cordon ")
              + name);
      if (spec.getAvailability() == NodeSpec.Availability.DRAIN) {
        operator.start(host, "drain --ignore-daemonsets " + name);
      }
    }
  }

  private static Tree labels(Node node) {
    var given = new TreeMap<>(node.getDescription().getEngineLabelsMap());
    given.putAll(node.getSpec().getAnnotations().getLabelsMap());
    var labels = new TreeMap<String, String>();
    given.forEach((key, value) ->
        labels.put(ServiceManifest.labelKey(key), ServiceManifest.labelValue(value)));
    Optional.ofNullable(labels.get("zone")).ifPresent(zone -> labels.putIfAbsent(Nodes.ZONE, zone));
    return Tree.from(labels);
  }

  /**
   * Returns the figures up to now; empty if a fault has {@link #missed} a side. They are comparable
   * only if the twin has reached the swarm's time.
   */
  public Optional<ComparisonSummary> summary() {
    long now = stage.nowNanos();
    return Optional.of(new ComparisonSummary(swarm.outages(now), measured.outages(now)))
        .filter(_ -> missed().isEmpty());
  }

  WorldStage stage() {
    return stage;
  }

  /** Returns the recording of the swarm. */
  DiagramRecorder swarmRecorder() {
    return swarm.recorder();
  }

  /** Returns the comparison up to the twin's current time. The swarm may continue. */
  public KubernetesComparison comparison() {
    return comparison(stage.nowNanos(), measured.outages(stage.nowNanos()));
  }

  /**
   * Returns the comparison of a run that has ended. Kubernetes continues until it has settled, for
   * at most 15 minutes.
   *
   * @throws CancellationException if {@code interrupted} returns true
   */
  public KubernetesComparison finish(long endNanos, BooleanSupplier interrupted) {
    this.interrupted = interrupted;
    runTo(endNanos);
    // The forecast is played in full, even if the run was stopped within a skip.
    skipEndNanos = 0;
    Outages atEnd = measured.outages(endNanos);
    long busyNanos = endNanos;
    while (stage.nowNanos() < Math.min(busyNanos + QUIET_NANOS, endNanos + FORECAST_NANOS)) {
      play(stage.nowNanos() + Times.SECOND);
      busyNanos = phases.isSettled() && !operator.isBusy() ? busyNanos : stage.nowNanos();
    }
    return comparison(endNanos, atEnd.completedBy(measured.outages(stage.nowNanos())));
  }

  private KubernetesComparison comparison(long endNanos, Outages outages) {
    Set<Long> oneSided =
        Stream.concat(
                faults.missed().stream().map(TwinFaults.Missed::timeNanos), healingNanos().stream())
            .collect(Collectors.toSet());
    List<ComparisonRow> rows =
        Stream.concat(
                swarm.timeline().rows().stream()
                    .map(row ->
                        oneSided.contains(row.timeNanos())
                            ? new ComparisonRow(
                                row.timeNanos(), ComparisonRow.Side.SWARM, row.text(), row.count())
                            : row),
                timeline.rows().stream().filter(row -> row.side() != ComparisonRow.Side.BOTH))
            .sorted(
                Comparator.comparingLong(ComparisonRow::timeNanos)
                    .thenComparing(ComparisonRow::side))
            .toList();
    int surplus = Math.max(0, rows.size() - SideRows.MAX_ROWS);
    return new KubernetesComparison(
        swarm.beganNanos(),
        endNanos,
        phases.spans(),
        phases.spansFromNanos(),
        rows.subList(surplus, rows.size()),
        surplus + swarm.timeline().omittedRows() + timeline.omittedRows(),
        swarm.outages(endNanos),
        outages,
        notes(),
        missed());
  }
}
