package dev.swarmsim.simulator.kube.audit;

import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.audit.EverydayEvent;
import dev.swarmsim.simulator.audit.EverydayEvents;
import dev.swarmsim.simulator.audit.Weakness;
import dev.swarmsim.simulator.harm.Cause;
import dev.swarmsim.simulator.harm.Harm;
import dev.swarmsim.simulator.harm.Judge;
import dev.swarmsim.simulator.harm.Observation;
import dev.swarmsim.simulator.kube.harm.KubeObservations;
import dev.swarmsim.simulator.kube.harm.KubeRoutes;
import dev.swarmsim.simulator.kube.harm.PodLevels;
import dev.swarmsim.simulator.kube.harm.PodReplacements;
import dev.swarmsim.simulator.kube.rehearsal.KubeRehearsal;
import dev.swarmsim.simulator.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.kube.rehearsal.KubeWorkload;
import dev.swarmsim.simulator.kube.rehearsal.NodeDrain;
import dev.swarmsim.simulator.kube.rehearsal.WorkloadWatch;
import dev.swarmsim.simulator.kube.survive.KubeLosses;
import dev.swarmsim.simulator.rehearsal.RehearsalException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The everyday events of Kubernetes. */
final class KubeEveryday implements EverydayEvents {
  /** A set with more pods replaces them one by one for too long, and is left to the rules. */
  private static final int MAX_SERIAL_PODS = 12;

  /** The most pods that one event creates. */
  private static final int MAX_NEW_PODS = 600;

  private final KubeRehearsal opened;
  private final AuditedKube cluster;
  private final KubeState state;
  private final boolean incomplete;
  private final boolean unlimited;
  private final Map<Harm.Subject, KubeWorkload> workloads;
  private final Set<KubeWorkload> lasting;

  /**
   * @param incomplete whether the manifests have parts that may create further pods
   */
  KubeEveryday(KubeRehearsal opened, AuditedKube cluster, boolean incomplete, boolean unlimited) {
    this.unlimited = unlimited;
    this.opened = opened;
    this.cluster = cluster;
    this.state = cluster.state();
    this.incomplete = incomplete;
    this.workloads =
        state.workloads().stream()
            .collect(Collectors.toMap(KubeWorkload::subject, one -> one, (first, next) -> first));
    this.lasting = cluster.lasting().collect(Collectors.toSet());
  }

  @Override
  public List<EverydayEvent> all() {
    var events = new ArrayList<EverydayEvent>();
    events.add(
        new EverydayEvent(
            EverydayEvent.Kind.NOTHING,
            "the cluster",
            any ->
                new EverydayEvent.Played(
                    Judge.harms(new KubeRoutes(state, cluster.unknowns()).present()),
                    opened.scenario())));
    List<KubeWorkload> running = PodReplacements.candidates(state, cluster.unknowns());
    addRestarts(events, running);
    addUpdates(events, running.stream().filter(one -> PodLevels.rolls(state.object(one))).toList());
    if (cluster.liveNodes().size() > 1) {
      addNodes(events);
    }
    addAutoscalers(events);
    return events;
  }

  private int limit(int usual) {
    return unlimited ? Integer.MAX_VALUE : usual;
  }

  private void addRestarts(List<EverydayEvent> events, List<KubeWorkload> running) {
    List<KubeWorkload> chosen =
        running.stream().limit(limit(PodReplacements.MAX_WORKLOADS)).toList();
    if (!chosen.isEmpty()) {
      events.add(
          new EverydayEvent(
              EverydayEvent.Kind.RESTART,
              EverydayEvent.some(chosen.size(), running.size(), "workload"),
              any -> {
                KubeRehearsal run = opened.fresh();
                var failed = new ArrayList<Observation>();
                PodReplacements.ofAll(() -> run, chosen)
                    .forEach(
                        (one, reason) ->
                            failed.add(
                                new Observation.FailedStart(one.subject(), "pod", true, reason)));
                return new EverydayEvent.Played(Judge.harms(failed), run.scenario());
              }));
    }
  }

  private void addUpdates(List<EverydayEvent> events, List<KubeWorkload> rolling) {
    List<KubeWorkload> chosen =
        within(
            limit(MAX_NEW_PODS),
            rolling.stream()
                .filter(
                    one ->
                        one.is(ApiKind.DEPLOYMENT) || state.desired(one) <= limit(MAX_SERIAL_PODS))
                .limit(limit(PodReplacements.MAX_WORKLOADS))
                .toList(),
            state::desired);
    if (!rolling.isEmpty()) {
      events.add(
          new EverydayEvent(
              EverydayEvent.Kind.UPDATE,
              EverydayEvent.some(chosen.size(), rolling.size(), "workload"),
              selected ->
                  play(
                      opened.fresh(),
                      run ->
                          chosen.stream()
                              .filter(one -> selected.test(one.subject()))
                              .forEach(
                                  one ->
                                      KubeTrial.type(
                                          run, KubectlRemedies.on(one, "rollout", "restart"))),
                      KubeObservations::evidentHarms)));
    }
  }

  /** Returns the first workloads that together need no more than a number of new pods. */
  private static List<KubeWorkload> within(
      int maxPods, Collection<KubeWorkload> all, ToIntFunction<KubeWorkload> pods) {
    var chosen = new ArrayList<KubeWorkload>();
    int left = maxPods;
    for (KubeWorkload one : all) {
      if (pods.applyAsInt(one) <= left) {
        chosen.add(one);
        left -= pods.applyAsInt(one);
      }
    }
    return chosen;
  }

  private void addNodes(List<EverydayEvent> events) {
    List<Tree> nodes =
        EverydayEvent.byNovelty(
            cluster.liveNodes(),
            node -> NodeDrain.evictable(state, node.name()).stream().map(state::workload));
    nodes.stream()
        .map(Tree::name)
        .filter(node -> !NodeDrain.evictable(state, node).isEmpty())
        .forEach(
            node ->
                events.add(
                    new EverydayEvent(
                        EverydayEvent.Kind.DRAIN,
                        node,
                        any ->
                            play(
                                opened.fresh(),
                                run -> run.drain(node),
                                KubeObservations::finalHarms))));
    // Pods that never start are a finding of the restart.
    var losses = new KubeLosses(opened, Map.of());
    Stream.concat(nodes.stream().map(cluster::lossOf), cluster.zones().stream())
        .forEach(
            loss ->
                events.add(
                    EverydayEvent.of(
                        losses,
                        loss,
                        () ->
                            play(
                                opened.fresh(),
                                run ->
                                    run.crash(
                                        loss.nodes().stream().map(Tree::name).sorted().toList()),
                                seen -> seen.withoutZones(KubeLosses.zones(loss)).finalHarms()))));
  }

  private void addAutoscalers(List<EverydayEvent> events) {
    var scalers = new TreeMap<KubeWorkload, Tree>();
    state
        .objects()
        .all(ApiKind.AUTOSCALER)
        .forEach(one -> scalers.put(NoEffectRule.target(one), one));
    scalers
        .keySet()
        .removeIf(one -> !state.object(one).has("spec.replicas") || state.ready(one).isEmpty());
    scalers.forEach(
        (workload, scaler) -> {
          if (scaler.count("spec.minReplicas") < state.desired(workload)
              && cluster.liveNodes().size() > 1) {
            events.add(
                new EverydayEvent(
                    EverydayEvent.Kind.MINIMUM,
                    workload.label(),
                    any -> {
                      KubeRehearsal shrunk = opened.fresh();
                      hold(
                          shrunk,
                          scaler,
                          "spec.maxReplicas",
                          Math.max(1, scaler.count("spec.minReplicas")));
                      shrunk.settle();
                      return play(
                          shrunk,
                          run ->
                              run.state().ready(workload).stream()
                                  .findFirst()
                                  .ifPresent(pod -> run.drain(Pods.node(pod))),
                          KubeObservations::evidentHarms);
                    }));
          }
        });
    List<KubeWorkload> growing =
        within(
            MAX_NEW_PODS,
            scalers.keySet(),
            one -> scalers.get(one).count("spec.maxReplicas") - state.desired(one));
    if (!scalers.isEmpty()) {
      events.add(
          new EverydayEvent(
              EverydayEvent.Kind.MAXIMUM,
              EverydayEvent.some(growing.size(), scalers.size(), "scaled workload"),
              selected ->
                  play(
                      opened.fresh(),
                      run ->
                          growing.stream()
                              .filter(one -> selected.test(one.subject()))
                              .map(scalers::get)
                              .forEach(
                                  one ->
                                      hold(
                                          run,
                                          one,
                                          "spec.minReplicas",
                                          one.count("spec.maxReplicas"))),
                      KubeObservations::evidentHarms)));
    }
  }

  /** Moves one limit of an autoscaler to the other, so that it scales without a load. */
  private static void hold(KubeRehearsal run, Tree scaler, String limit, int replicas) {
    KubeTrial.type(run, KubectlRemedies.set(scaler, limit, replicas).commands().getFirst());
  }

  private static EverydayEvent.Played play(
      KubeRehearsal run,
      Consumer<KubeRehearsal> steps,
      Function<KubeObservations, List<Harm>> judged) {
    WorkloadWatch watch = run.watch();
    steps.accept(run);
    run.settle();
    if (run.hasTimedOut()) {
      throw new RehearsalException("the cluster does not settle");
    }
    ScenarioSpec scenario = run.scenario();
    return new EverydayEvent.Played(judged.apply(new KubeObservations(run, watch)), scenario);
  }

  @Override
  public long size() {
    return state.size();
  }

  @Override
  public String subject(Harm harm) {
    Harm.Subject subject = harm.subject();
    if (workloads.containsKey(subject)) {
      return cluster.subject(subject);
    }
    return harm.is(Harm.Kind.QUORUM) ? AuditedKube.SUBJECT : subject.name() + "." + subject.kind();
  }

  @Override
  public boolean accepts(EverydayEvent event, Harm harm) {
    KubeWorkload workload = workloads.get(harm.subject());
    Harm.Reason reason = harm.reason();
    boolean unplaced = reason.cause().isUnplaced();
    // It is the job of an operator to replace and label its pods, and that of a node autoscaler to
    // make room for growth.
    boolean othersJob =
        !harm.isCertain() && (!unplaced || event.kind() == EverydayEvent.Kind.MAXIMUM);
    if (othersJob || (unplaced && !cluster.hasOwnNodes())) {
      return true;
    } else if (workload == null) {
      return harm.is(Harm.Kind.ROUTE)
          && event.kind() == EverydayEvent.Kind.NOTHING
          && isUnused(harm);
    } else if (!event.kind().takesNodes() || harm.is(Harm.Kind.PROGRESS)) {
      return !lasting.contains(workload) && !workload.isJob();
    }
    // Pods that are kept apart, or keep their identity, are meant to wait for their node while the
    // others serve.
    boolean waitsForNode = reason.is(Cause.NO_PLACE, Cause.STRANDED);
    // What needs the only control plane is part of the finding about the quorum.
    boolean needsPlane =
        state.controlPlanes().equals(List.of(event.target()))
            && (waitsForNode || workload.is(ApiKind.POD));
    return needsPlane
        || harm.is(Harm.Kind.REPLACEMENT)
        || !lasting.contains(workload)
        || workload.is(ApiKind.DAEMON_SET)
        || (harm.extent().ready() > 0 && waitsForNode);
  }

  /** Returns whether nothing suggests that a dead route is meant to work with these objects. */
  private boolean isUnused(Harm harm) {
    Harm.Reason reason = harm.reason();
    if (!harm.subject().kind().equals("service")) {
      return reason.is(Cause.NO_SERVICE) && !cluster.hasOwnNodes();
    }
    Tree service = state.objects().find(ApiKind.SERVICE, harm.subject().name()).orElseThrow();
    boolean internal = PodTraits.entrance(cluster, service).isEmpty();
    if (!reason.is(Cause.NO_BACKEND)) {
      return internal && reason.is(Cause.NETWORK_POLICY);
    }
    return incomplete
        || !cluster.knowsTargetOf(service)
        || (internal && lasting.stream().noneMatch(one -> one.label().equals(service.key())));
  }

  @Override
  public Weakness.Visible show(Harm harm) {
    String[] name = harm.subject().name().split("/", 2);
    String kind = harm.subject().kind().replace("claim", "pvc").replace("volume", "pv");
    return switch (kind) {
      case "quorum" -> new Weakness.Visible("get", "nodes");
      case "webhook" ->
          new Weakness.Visible(
              "get", "mutatingwebhookconfigurations,validatingwebhookconfigurations");
      case "pv" -> new Weakness.Visible("describe", "pv/" + name[0]);
      default -> new Weakness.Visible("describe", kind + "/" + name[1], "-n", name[0]);
    };
  }
}
