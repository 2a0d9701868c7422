package dev.swarmsim.simulator.advice.kube.audit;

import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.audit.Aftermath;
import dev.swarmsim.simulator.advice.audit.AuditedCopy;
import dev.swarmsim.simulator.advice.audit.Event;
import dev.swarmsim.simulator.advice.audit.Remedy;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.harm.Judge;
import dev.swarmsim.simulator.advice.harm.Observation;
import dev.swarmsim.simulator.advice.kube.harm.KubeData;
import dev.swarmsim.simulator.advice.kube.harm.KubeObservations;
import dev.swarmsim.simulator.advice.kube.harm.PodReplacements;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeRehearsal;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeWorkload;
import dev.swarmsim.simulator.advice.kube.rehearsal.NodeDrain;
import dev.swarmsim.simulator.advice.kube.rehearsal.PodShortfalls;
import dev.swarmsim.simulator.advice.kube.rehearsal.WorkloadWatch;
import dev.swarmsim.simulator.advice.kube.survive.KubeLosses;
import dev.swarmsim.simulator.advice.rehearsal.RehearsalException;
import dev.swarmsim.simulator.scenario.ContainerFault;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Plays an event on a rehearsal of Kubernetes. */
final class KubePlayer {
  /** With more nodes, their heartbeats cost enough to skip them. */
  private static final int SMALL_NODES = 20;

  private final KubeRehearsal run;
  private final Event event;
  private final Map<Harm.Subject, KubeWorkload> known;
  private final List<KubeWorkload> workloads;

  KubePlayer(KubeRehearsal run, Event event) {
    this.run = run;
    this.event = event;
    this.known = bySubject(run.state());
    this.workloads = event.workloads().stream().filter(known::containsKey).map(known::get).toList();
  }

  static Map<Harm.Subject, KubeWorkload> bySubject(KubeState state) {
    return state.workloads().stream()
        .collect(Collectors.toMap(KubeWorkload::subject, one -> one, (first, _) -> first));
  }

  /** See {@link AuditedCopy#play}. */
  Aftermath play(Runnable recovery) {
    if (event.kind() == Event.Kind.MINIMUM) {
      hold("spec.maxReplicas", "spec.minReplicas");
      run.settle();
    }
    WorkloadWatch watch = run.watch();
    if (event.kind() == Event.Kind.RESTART) {
      List<Harm> harms = restart(watch);
      return aftermath(watch, harms, () -> harms);
    }
    start();
    run.settle();
    recovery.run();
    if (run.hasTimedOut()) {
      throw new RehearsalException("its result depends on " + KubeRehearsal.STILL_CHANGING);
    }
    var seen =
        new KubeObservations(run, watch).withoutZones(KubeLosses.zones(List.of(event.target())));
    List<Harm> evident = seen.evidentHarms();
    boolean triesNewPods = event.kind().isLoss() || event.kind() == Event.Kind.DRAIN;
    return aftermath(watch, evident, triesNewPods ? seen::finalHarms : () -> evident);
  }

  private Aftermath aftermath(WorkloadWatch watch, List<Harm> evident, Supplier<List<Harm>> all) {
    KubeState after = run.state();
    return new Aftermath(
        watch.before(),
        after,
        evident,
        subject -> Optional.ofNullable(known.get(subject)).map(watch::impact),
        subject -> PodShortfalls.reason(after, known.get(subject)).text(),
        () -> Optional.of(all.get()));
  }

  private void start() {
    switch (event.kind()) {
      case UPDATE -> {
        event.nodes().forEach(node -> type(run, List.of("cordon", node)));
        workloads.forEach(one -> type(run, KubectlRemedies.on(one, "rollout", "restart")));
      }
      case DRAIN -> event.nodes().forEach(run::drain);
      case NODE_LOSS, ZONE_LOSS -> {
        KubeState before = run.state();
        run.crash(event.nodes());
        skipToleration(before);
      }
      case MINIMUM -> onePodOfEach().forEach(pod -> run.drain(Pods.node(pod)));
      case MAXIMUM -> hold("spec.minReplicas", "spec.maxReplicas");
      case HANG -> {
        onePodOfEach().forEach(pod -> run.inject(new ContainerFault.Hang(List.of(pod.key()))));
        run.pass(event.amount());
      }
      case STOP -> stopAndStart();
      case NOTHING, RESTART, GROWTH, OUTAGE ->
          throw new IllegalStateException("no steps for " + event.kind());
    }
  }

  /** Skips the quiet time until the first eviction, in which nodes only renew their leases. */
  private void skipToleration(KubeState before) {
    long planes = before.controlPlanes().stream().filter(event.nodes()::contains).count();
    if (before.nodes().size() <= SMALL_NODES || planes > before.spareManagers()) {
      return;
    }
    event.nodes().stream()
        .flatMap(node -> NodeDrain.evictable(before, node).stream())
        .filter(Pods::isActive)
        .flatMapToLong(pod -> PodShortfalls.toleratedNanos(pod).stream())
        .min()
        .ifPresent(nanos -> run.skipOrPass(Nodes.GRACE_NANOS + nanos));
  }

  private List<Tree> onePodOfEach() {
    return workloads.stream().flatMap(one -> run.state().ready(one).stream().limit(1)).toList();
  }

  private List<Harm> restart(WorkloadWatch watch) {
    var failed = new ArrayList<Observation>();
    PodReplacements.ofAll(() -> run, workloads)
        .forEach(
            (one, why) -> failed.add(new Observation.FailedStart(one.subject(), "pod", true, why)));
    failed.addAll(
        new KubeData(watch.before(), run.assumptions()).until(run.state(), watch.impacts()));
    return Judge.harms(failed);
  }

  static Map<KubeWorkload, Tree> autoscalers(KubeState state) {
    var all = new TreeMap<KubeWorkload, Tree>();
    state.objects().all(ApiKind.AUTOSCALER).forEach(one -> all.put(NoEffectRule.target(one), one));
    return all;
  }

  /** Moves one limit of the autoscalers to the other, so that they scale without a load. */
  private void hold(String moved, String kept) {
    Map<KubeWorkload, Tree> scalers = autoscalers(run.state());
    for (KubeWorkload workload : workloads) {
      Tree scaler = scalers.get(workload);
      apply(KubectlRemedies.set(scaler, moved, Math.max(1, scaler.count(kept))));
    }
  }

  /** After a deletion, a new pod could be admitted before the old ones have left their service. */
  private void stopAndStart() {
    KubeState state = run.state();
    var restore = new ArrayList<Remedy>();
    for (KubeWorkload workload : workloads) {
      Tree object = state.object(workload);
      if (workload.is(ApiKind.POD)) {
        apply(KubectlRemedies.command(object, "delete"));
      } else if (object.has("spec.replicas")) {
        apply(KubectlRemedies.set(object, "spec.replicas", 0));
        restore.add(KubectlRemedies.set(object, "spec.replicas", object.at("spec.replicas")));
      } else {
        String path = KubectlRemedies.POD + "nodeSelector.swarmsim-stopped";
        apply(KubectlRemedies.set(object, path, "true"));
        restore.add(KubectlRemedies.set(object, path, Tree.Null.NULL));
      }
    }
    run.settle();
    restore.forEach(this::apply);
  }

  private void apply(Remedy change) {
    change.commands().forEach(words -> type(run, words));
  }

  /** See {@link AuditedCopy#type}. */
  static void type(KubeRehearsal run, List<String> words) {
    if (run.type(words).exitCode() != 0) {
      // The server's message may quote the object.
      throw new RehearsalException("the copy rejects kubectl " + words.get(0) + " " + words.get(1));
    }
  }
}
