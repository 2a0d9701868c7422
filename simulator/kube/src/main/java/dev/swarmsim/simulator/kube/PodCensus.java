package dev.swarmsim.simulator.kube;

import dev.swarmsim.kubernetes.controller.PodRevisions;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.base.time.WorldPart;
import dev.swarmsim.simulator.kube.node.PodHost;
import dev.swarmsim.simulator.kube.plane.CommittedChange;
import dev.swarmsim.simulator.kube.plane.PlaneListener;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Counts pods by each name that a condition can use for them. The counts are updated at each
 * commit, and a machine is read again only after its containers have changed. So the cost of a
 * query depends on the changes, not on the number of pods.
 */
final class PodCensus implements PlaneListener {
  /** The key under which all running pods outside the control plane are counted. */
  private static final String ALL = "";

  /** The states in which active pods are counted. */
  enum State {
    /** It has no node. */
    PENDING,
    /** It has a node, and no address. */
    UNSERVED,
    /** It is ready both in the API and on its machine, which may be unable to correct the API. */
    READY
  }

  private record Counted(Tree pod, Set<State> states) {}

  private final KubeSoftware cluster;

  // These maps serve only for look-ups, so their order does not matter. Those keyed by name have
  // no empty entries.
  private final Map<String, Counted> byKey = new HashMap<>();
  private final Map<State, Map<String, Integer>> byState = new EnumMap<>(State.class);
  private final Map<String, Integer> running = new HashMap<>();
  private final Map<PodHost, Set<Tree>> runningOn = new HashMap<>();

  /** The ready pods of each name, grouped by their controller and revision, and then by key. */
  private final Map<String, Map<String, Map<String, Tree>>> revisions = new HashMap<>();

  private final Set<PodHost> changedHosts = new LinkedHashSet<>();
  private final Runnable forgetWorkersAfterNewRoles;

  /** The cached number of workers; negative if it must be counted again. */
  private int workers = -1;

  /** Starts to follow a cluster's changes. Only runs that need the counts pay for it. */
  PodCensus(KubeSoftware cluster) {
    this.cluster = cluster;
    this.forgetWorkersAfterNewRoles =
        cluster
            .infrastructure()
            .changes()
            .ifChanged(EnumSet.of(WorldPart.MACHINES), () -> workers = -1);
    EnumSet.allOf(State.class).forEach(state -> byState.put(state, new HashMap<>()));
    for (String name : cluster.infrastructure().names()) {
      PodHost host = cluster.node(name).host();
      host.onChange(() -> changedHosts.add(host));
      changedHosts.add(host);
    }
    cluster.objects().all(ApiKind.POD).forEach(pod -> recount(pod.key(), pod));
    cluster.events().listen(this);
  }

  /** Returns how many active pods of a workload are in a state. */
  int count(State state, String workload) {
    readChangedHosts();
    return byState.get(state).getOrDefault(workload, 0);
  }

  /** Returns how many pods run on the machines: those of a workload, or all but static ones. */
  int running(Optional<String> workload) {
    readChangedHosts();
    return running.getOrDefault(workload.orElse(ALL), 0);
  }

  /** Returns how many ready pods need no update. One pod stands for all of its revision. */
  int updated(String workload) {
    readChangedHosts();
    int updated = 0;
    for (Map<String, Tree> alike : revisions.getOrDefault(workload, Map.of()).values()) {
      Tree any = alike.values().iterator().next();
      updated += PodRevisions.isCurrent(any, cluster.objects()) ? alike.size() : 0;
    }
    return updated;
  }

  /** Returns how many workers have a node object. */
  int workers() {
    forgetWorkersAfterNewRoles.run();
    if (workers < 0) {
      workers =
          (int)
              cluster.withRole(KubeNode.Role.WORKER).stream()
                  .filter(name -> cluster.objects().find(ApiKind.NODE, "", name).isPresent())
                  .count();
    }
    return workers;
  }

  @Override
  public void committed(CommittedChange change) {
    if (change.kind() == ApiKind.POD) {
      recount(change.object().key(), change.after());
    } else if (change.kind() == ApiKind.NODE
        && (change.before().isEmpty() || change.after().isEmpty())) {
      workers = -1;
    }
  }

  private void readChangedHosts() {
    for (PodHost host : changedHosts) {
      Set<Tree> before = runningOn.getOrDefault(host, Collections.emptySet());
      Set<Tree> now = Collections.newSetFromMap(new IdentityHashMap<>());
      host.sandboxes().stream().filter(PodHost.Sandbox::runs).forEach(one -> now.add(one.pod()));
      before.stream().filter(pod -> !now.contains(pod)).forEach(pod -> addRunning(pod, -1));
      now.stream().filter(pod -> !before.contains(pod)).forEach(pod -> addRunning(pod, 1));
      runningOn.put(host, now);
      cluster.objects().podsOn(host.name()).forEach(pod -> recount(pod.key(), pod));
    }
    changedHosts.clear();
  }

  private void addRunning(Tree pod, int by) {
    PodHost.names(pod).forEach(name -> add(running, name, by));
    if (!PodHost.isOfPlane(pod)) {
      add(running, ALL, by);
    }
  }

  /**
   * Updates the counts for one pod.
   *
   * @param pod empty if it was deleted
   */
  @SuppressWarnings("ReferenceEquality") // A stored pod is the same object until it changes.
  private void recount(String key, Tree pod) {
    Counted before = byKey.get(key);
    Set<State> states = statesOf(pod);
    if (before == null ? states.isEmpty() : before.pod == pod && before.states.equals(states)) {
      return;
    } else if (before != null) {
      add(byKey.remove(key), -1);
    }
    if (!states.isEmpty()) {
      byKey.put(key, new Counted(pod, states));
      add(byKey.get(key), 1);
    }
  }

  private Set<State> statesOf(Tree pod) {
    Set<State> states = EnumSet.noneOf(State.class);
    if (pod.isEmpty() || !Pods.isActive(pod)) {
      return states;
    } else if (Pods.node(pod).isEmpty()) {
      states.add(State.PENDING);
    } else if (!pod.has("status.podIP")) {
      states.add(State.UNSERVED);
    }
    if (Pods.isReady(pod)
        && cluster
            .network()
            .machine(Pods.node(pod))
            .filter(host -> host.isReady(pod.uid()))
            .isPresent()) {
      states.add(State.READY);
    }
    return states;
  }

  private void add(Counted counted, int by) {
    for (String name : PodHost.names(counted.pod)) {
      counted.states.forEach(state -> add(byState.get(state), name, by));
      if (counted.states.contains(State.READY)) {
        addRevision(name, counted.pod, by);
      }
    }
  }

  private void addRevision(String name, Tree pod, int by) {
    Map<String, Map<String, Tree>> ofName = revisions.computeIfAbsent(name, _ -> new HashMap<>());
    String revision = PodRevisions.of(pod);
    Map<String, Tree> alike = ofName.computeIfAbsent(revision, _ -> new LinkedHashMap<>());
    alike.compute(pod.key(), (_, _) -> by > 0 ? pod : null);
    ofName.remove(revision, Map.of());
    revisions.remove(name, Map.of());
  }

  private static void add(Map<String, Integer> counts, String name, int by) {
    counts.merge(name, by, (a, b) -> a + b == 0 ? null : a + b);
  }
}
