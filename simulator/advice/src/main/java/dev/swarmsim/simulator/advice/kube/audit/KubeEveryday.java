package dev.swarmsim.simulator.advice.kube.audit;

import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.audit.Event;
import dev.swarmsim.simulator.advice.audit.EverydayEvents;
import dev.swarmsim.simulator.advice.audit.Weakness;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.harm.HarmCause;
import dev.swarmsim.simulator.advice.harm.Judge;
import dev.swarmsim.simulator.advice.kube.harm.KubeData;
import dev.swarmsim.simulator.advice.kube.harm.KubeObservations;
import dev.swarmsim.simulator.advice.kube.harm.KubeRoutes;
import dev.swarmsim.simulator.advice.kube.harm.PodLevels;
import dev.swarmsim.simulator.advice.kube.harm.PodReplacements;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeRehearsal;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeWorkload;
import dev.swarmsim.simulator.advice.kube.rehearsal.NodeDrain;
import dev.swarmsim.simulator.advice.kube.survive.KubeLosses;
import dev.swarmsim.simulator.advice.survive.Loss;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The everyday events of Kubernetes. */
final class KubeEveryday implements EverydayEvents {
  /** A set with more pods replaces them one by one for too long, and is left to the rules. */
  private static final int MAX_SERIAL_PODS = 12;

  /** The most pods that one event creates. */
  private static final int MAX_NEW_PODS = 600;

  private final KubeLosses model;
  private final Map<Event, Loss<Tree>> losses = new HashMap<>();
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
    // Pods that never start are a finding of the restart.
    this.model = new KubeLosses(opened, Map.of());
    this.cluster = cluster;
    this.state = cluster.state();
    this.incomplete = incomplete;
    this.workloads = KubePlayer.bySubject(state);
    this.lasting = cluster.lasting().collect(Collectors.toSet());
  }

  @Override
  public List<Event> all() {
    var events = new ArrayList<>(List.of(Event.of(Event.Kind.NOTHING, "the cluster", List.of())));
    int maxWorkloads = limit(PodReplacements.MAX_WORKLOADS);
    List<KubeWorkload> running = PodReplacements.candidates(state, cluster.unknowns());
    if (!running.isEmpty()) {
      List<Harm.Subject> chosen = within(maxWorkloads, running, _ -> 1);
      events.add(Event.ofSome(Event.Kind.RESTART, chosen, running.size(), "workload"));
    }
    List<KubeWorkload> rolling =
        running.stream().filter(one -> PodLevels.rolls(state.object(one))).toList();
    if (!rolling.isEmpty()) {
      List<KubeWorkload> quick =
          rolling.stream()
              .filter(
                  one -> one.is(ApiKind.DEPLOYMENT) || state.desired(one) <= limit(MAX_SERIAL_PODS))
              .limit(maxWorkloads)
              .toList();
      List<Harm.Subject> chosen = within(limit(MAX_NEW_PODS), quick, state::desired);
      events.add(Event.ofSome(Event.Kind.UPDATE, chosen, rolling.size(), "workload"));
    }
    if (cluster.liveNodes().size() > 1) {
      addNodes(events);
    }
    addAutoscalers(events);
    return events;
  }

  @Override
  public List<Harm> compute(Event event) {
    if (event.kind().isLoss()) {
      return model.outcomes(losses.get(event)).getFirst().harms();
    }
    var seen = new ArrayList<>(new KubeRoutes(state, cluster.unknowns()).present());
    seen.addAll(new KubeData(state, model.opened().assumptions()).present());
    return Judge.harms(seen);
  }

  @Override
  public Set<Object> load(String node) {
    var load = new HashSet<Object>();
    if (state.controlPlanes().contains(node)) {
      load.add(KubeObservations.CONTROL);
    }
    for (Tree pod : state.objects().podsOn(node)) {
      boolean plain = Pods.isReady(pod) && !pod.isDeleting() && Pods.claims(pod).isEmpty();
      Object owner = KubeWorkload.isMirror(pod) ? pod.namespace() : state.workload(pod);
      // Services and budgets select by labels, which may differ within a workload.
      load.add(plain ? List.of(owner, pod.labels(), pod.texts(Owners.FINALIZERS)) : pod.uid());
    }
    return load;
  }

  private int limit(int usual) {
    return unlimited ? Integer.MAX_VALUE : usual;
  }

  /** Returns the first workloads that together need no more than a number of new pods. */
  private static List<Harm.Subject> within(
      int maxPods, Collection<KubeWorkload> all, ToIntFunction<KubeWorkload> pods) {
    var chosen = new ArrayList<Harm.Subject>();
    int left = maxPods;
    for (KubeWorkload one : all) {
      if (pods.applyAsInt(one) <= left) {
        chosen.add(one.subject());
        left -= pods.applyAsInt(one);
      }
    }
    return chosen;
  }

  private void addNodes(List<Event> events) {
    List<Tree> nodes =
        EverydayEvents.byNovelty(
            cluster.liveNodes(),
            node -> NodeDrain.evictable(state, node.name()).stream().map(state::workload));
    for (Tree node : nodes) {
      if (!NodeDrain.evictable(state, node.name()).isEmpty()) {
        events.add(Event.drain(node.name(), node.name()));
      }
    }
    for (Loss<Tree> loss :
        Stream.concat(nodes.stream().map(cluster::lossOf), cluster.zones().stream()).toList()) {
      events.add(Event.loss(loss, Tree::name));
      losses.put(events.getLast(), loss);
    }
  }

  private void addAutoscalers(List<Event> events) {
    Map<KubeWorkload, Tree> scalers = KubePlayer.autoscalers(state);
    scalers
        .keySet()
        .removeIf(one -> !state.object(one).has("spec.replicas") || state.ready(one).isEmpty());
    scalers.forEach((workload, scaler) -> {
      if (scaler.count("spec.minReplicas") < state.desired(workload)
          && cluster.liveNodes().size() > 1) {
        events.add(Event.of(Event.Kind.MINIMUM, workload.subject()));
      }
    });
    List<Harm.Subject> growing =
        within(
            MAX_NEW_PODS,
            scalers.keySet(),
            one -> scalers.get(one).count("spec.maxReplicas") - state.desired(one));
    if (!scalers.isEmpty()) {
      events.add(Event.ofSome(Event.Kind.MAXIMUM, growing, scalers.size(), "scaled workload"));
    }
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
  public boolean accepts(Event event, Harm harm) {
    KubeWorkload workload = workloads.get(harm.subject());
    Harm.Reason reason = harm.reason();
    boolean unplaced = reason.cause().isUnplaced();
    // It is the job of an operator to replace and label its pods, and that of a node autoscaler to
    // make room for growth.
    boolean othersJob = !harm.isCertain() && (!unplaced || event.kind() == Event.Kind.MAXIMUM);
    if (othersJob || (unplaced && !cluster.hasOwnNodes())) {
      return true;
    } else if (workload == null) {
      return harm.is(Harm.Kind.ROUTE) && event.kind() == Event.Kind.NOTHING && isUnused(harm);
    } else if (!event.kind().takesNodes() || harm.is(Harm.Kind.PROGRESS)) {
      return !lasting.contains(workload) && !workload.isJob();
    }
    // Pods that are kept apart, or keep their identity, are meant to wait for their node while the
    // others serve.
    boolean waitsForNode = reason.is(HarmCause.NO_PLACE, HarmCause.STRANDED);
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
      return reason.is(HarmCause.NO_SERVICE) && !cluster.hasOwnNodes();
    }
    Tree service = state.objects().find(ApiKind.SERVICE, harm.subject().name()).orElseThrow();
    boolean internal = PodTraits.entrance(cluster, service).isEmpty();
    if (!reason.is(HarmCause.NO_BACKEND)) {
      return internal && reason.is(HarmCause.NETWORK_POLICY);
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
