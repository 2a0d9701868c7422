package dev.swarmsim.simulator.advice.kube.rehearsal;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.advice.rehearsal.NodeInventory;
import dev.swarmsim.simulator.base.text.NaturalOrder;
import dev.swarmsim.simulator.scenario.ClusterWords;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.expression.Facts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A copy of a cluster's objects at one time, with the nodes that are up and the pods that serve.
 */
public final class KubeState implements NodeInventory<Tree> {
  /** The short name of the label for zones, as in a swarm. */
  private static final String ZONE = "zone";

  private final ObjectCache objects = new ObjectCache();
  private final Map<String, Tree> nodes = new TreeMap<>(NaturalOrder.INSTANCE);
  private final Map<KubeWorkload, List<Tree>> pods = new HashMap<>();
  private final Map<String, Tree> serving = new HashMap<>();
  private final Set<String> up = new HashSet<>();
  private final List<String> controlPlanes;
  private final Optional<String> leader;
  private final int spare;
  private final Map<String, String> rejections;

  /** Null until it is first used. */
  private List<KubeWorkload> workloads;

  KubeState(KubeProbe probe) {
    for (ApiKind kind : ApiKind.values()) {
      if (kind != ApiKind.EVENT && kind != ApiKind.LEASE) {
        objects.copy(kind, probe.objects());
      }
    }
    objects.all(ApiKind.NODE).forEach(node -> nodes.put(node.name(), node));
    nodes.keySet().stream().filter(probe::isUp).forEach(up::add);

    for (ApiKind kind : KubeWorkload.KINDS) {
      objects
          .unsorted(kind)
          .forEach(one -> pods.putIfAbsent(KubeWorkload.of(kind, one, objects), new ArrayList<>()));
    }
    for (Tree pod : objects.all(ApiKind.POD)) {
      if (!Pods.isFinished(pod) && !KubeWorkload.isMirror(pod)) {
        pods.computeIfAbsent(workload(pod), _ -> new ArrayList<>()).add(pod);
        if (probe.serves(pod)) {
          serving.put(pod.uid(), pod);
        }
      }
    }

    this.rejections = probe.rejections().messages();
    Facts facts = probe.software().facts();
    this.controlPlanes = probe.software().controlPlanes();
    this.leader = facts.leader().filter(_ -> facts.writable());
    this.spare = facts.managersUp() - facts.quorum(facts.managers());
  }

  /** Returns all objects but events and leases. The caller must not change them. */
  public ObjectCache objects() {
    return objects;
  }

  @Override
  public ClusterWords words() {
    return OrchestratorProfile.KUBERNETES.words();
  }

  @Override
  public List<Tree> nodes() {
    return List.copyOf(nodes.values());
  }

  @Override
  public String name(Tree node) {
    return node.name();
  }

  @Override
  public Tree node(String name) {
    return Optional.ofNullable(nodes.get(name.replaceFirst("^node/", "")))
        .orElseThrow(() -> missing(name));
  }

  @Override
  public boolean isUp(Tree node) {
    return isUp(node.name());
  }

  /** Returns whether there is a node of this name, and its machine is up. */
  public boolean isUp(String node) {
    return up.contains(node);
  }

  /** Returns a node's labels, with {@code zone} for its zone. */
  @Override
  public Map<String, String> labels(Tree node) {
    var labels = new TreeMap<String, String>();
    node.labels().forEach((key, value) -> labels.put(key, (String) value));
    label(node, ZONE).ifPresent(zone -> labels.put(ZONE, zone));
    return labels;
  }

  @Override
  public Optional<String> label(Tree node, String name) {
    String zone = name.equals(ZONE) ? Nodes.topology(node, ZONE) : "";
    return zone.isEmpty()
        ? Optional.ofNullable((String) node.labels().get(name))
        : Optional.of(zone);
  }

  /** Returns the control planes that are nodes; a provider's are none. */
  @Override
  public List<Tree> managers() {
    return controlPlanes.stream().filter(nodes::containsKey).map(nodes::get).toList();
  }

  /** Returns the names of the machines with a member of etcd. */
  public List<String> controlPlanes() {
    return controlPlanes;
  }

  /** Returns whether a node has the leader of etcd. */
  public boolean leads(Tree node) {
    return leader.equals(Optional.of(node.name()));
  }

  @Override
  public boolean hasQuorum() {
    return leader.isPresent();
  }

  @Override
  public int spareManagers() {
    return spare;
  }

  @Override
  public long size() {
    return (long) nodes.size() + objects.unsorted(ApiKind.POD).size();
  }

  /** Returns the workloads, ordered by namespace and name. */
  public List<KubeWorkload> workloads() {
    if (workloads == null) {
      workloads = pods.keySet().stream().sorted().toList();
    }
    return workloads;
  }

  /** Returns the workloads in no order, which costs no sorting. */
  Set<KubeWorkload> unsortedWorkloads() {
    return Collections.unmodifiableSet(pods.keySet());
  }

  /** Returns whether an object of another time exists, and not just one of its name. */
  public boolean has(ApiKind kind, Tree object) {
    return version(kind, object).isPresent();
  }

  /** Returns the present version of an object of another time. */
  public Optional<Tree> version(ApiKind kind, Tree object) {
    return objects.find(kind, kind.key(object)).filter(one -> one.uid().equals(object.uid()));
  }

  /** Returns why the API server has rejected the last pod of a controller. */
  Optional<String> rejection(Tree controller) {
    return Optional.ofNullable(rejections.get(controller.uid()));
  }

  /** Returns what a pod belongs to. */
  public KubeWorkload workload(Tree pod) {
    return KubeWorkload.of(ApiKind.POD, pod, objects);
  }

  /** Returns the object that has created a pod from its template; empty if the copy has none. */
  public Tree owner(Tree pod) {
    Tree reference = Owners.controller(pod);
    return ApiKind.of(reference)
        .flatMap(kind -> objects.find(kind, pod.namespace(), reference.text("name")))
        .orElse(Tree.EMPTY);
  }

  /** Returns a workload's object; empty if the copy has none. */
  public Tree object(KubeWorkload workload) {
    return workload
        .builtIn()
        .flatMap(kind -> objects.find(kind, workload.namespace(), workload.name()))
        .orElse(Tree.EMPTY);
  }

  /** Returns a workload's pods that have not finished, also those that are being deleted. */
  public List<Tree> pods(KubeWorkload workload) {
    return Collections.unmodifiableList(pods.getOrDefault(workload, List.of()));
  }

  /** Returns whether a pod is ready, is not being deleted, and really runs. */
  public boolean serves(Tree pod) {
    return serving.containsKey(pod.uid());
  }

  /** Returns a workload's pods that {@link #serves serve}. */
  public List<Tree> ready(KubeWorkload workload) {
    return pods(workload).stream().filter(this::serves).toList();
  }

  /** Returns a workload's pods that wait for a node. */
  public List<Tree> pending(KubeWorkload workload) {
    return pods(workload).stream()
        .filter(pod -> Pods.node(pod).isEmpty() && !pod.isDeleting())
        .toList();
  }

  /** Returns how many pods a workload should have; if its object does not say, how many it has. */
  public int desired(KubeWorkload workload) {
    Tree object = object(workload);
    if (object.has("spec.replicas")) {
      return object.count("spec.replicas");
    }
    return workload.is(ApiKind.DAEMON_SET) && !object.isEmpty()
        ? object.count("status.desiredNumberScheduled")
        : (int) pods(workload).stream().filter(Pods::isActive).count();
  }

  /** Returns whether a workload's ready pods stay as they are while nothing else happens. */
  public boolean isSteady(KubeWorkload workload) {
    return !workload.isJob();
  }

  /**
   * Returns the namespaces in which an object, or whether a pod serves, is not as at another time.
   */
  public Set<String> namespacesThatDiffer(KubeState other) {
    var names = new HashSet<String>();
    addDifferences(other, names);
    other.addDifferences(this, names);
    return names;
  }

  private void addDifferences(KubeState other, Set<String> names) {
    for (ApiKind kind : ApiKind.values()) {
      objects
          .notIn(kind, other.objects)
          .forEach(
              object -> names.add(kind == ApiKind.NAMESPACE ? object.name() : object.namespace()));
    }
    serving.forEach((uid, pod) -> {
      if (!other.serving.containsKey(uid)) {
        names.add(pod.namespace());
      }
    });
    up.stream()
        .filter(node -> !other.isUp(node))
        .flatMap(node -> objects.podsOn(node).stream())
        .forEach(pod -> names.add(pod.namespace()));
  }

  /** Returns whether the same pods are on the same nodes as at another time, and the same serve. */
  public boolean hasPodsAsIn(KubeState other) {
    return placement().equals(other.placement())
        && serving.keySet().equals(other.serving.keySet())
        && up.equals(other.up);
  }

  private Map<String, String> placement() {
    var nodesByPod = new HashMap<String, String>();
    pods.values().forEach(own -> own.forEach(pod -> nodesByPod.put(pod.uid(), Pods.node(pod))));
    return nodesByPod;
  }

  /** Returns the disruption budgets that select a pod. */
  public List<Tree> budgets(Tree pod) {
    return objects.in(ApiKind.BUDGET, pod.namespace()).stream()
        .filter(budget -> Selector.at(budget, "spec.selector").matches(pod.labels()))
        .toList();
  }

  /** Returns the volumes that are bound to a pod's claims. */
  public List<Tree> volumes(Tree pod) {
    return Pods.claims(pod).stream()
        .flatMap(claim -> objects.find(ApiKind.CLAIM, pod.namespace(), claim).stream())
        .flatMap(claim -> objects.find(ApiKind.VOLUME, "", claim.text("spec.volumeName")).stream())
        .toList();
  }

  /** Returns a map of the pods that stay, stop and start on each node until a later state. */
  public Block.NodeMap picture(KubeState after) {
    var cards = new ArrayList<Block.Card>();
    for (String name :
        Stream.concat(nodes.keySet().stream(), after.nodes.keySet().stream()).distinct().toList()) {
      List<Tree> old = objects.podsOn(name).stream().filter(this::serves).toList();
      cards.add(
          new Block.Card(
              name,
              after.status(name),
              after.isUp(name) ? Tone.PLAIN : Tone.BAD,
              labelsOf(old.stream().filter(after::serves)),
              labelsOf(old.stream().filter(pod -> !after.serves(pod))),
              after.labelsOf(
                  after.objects.podsOn(name).stream()
                      .filter(pod -> after.serves(pod) && !serves(pod)))));
    }
    return new Block.NodeMap(cards);
  }

  private List<String> labelsOf(Stream<Tree> some) {
    return some.map(pod -> workload(pod).label()).toList();
  }

  private String status(String name) {
    if (!nodes.containsKey(name)) {
      return "removed";
    }
    String role = controlPlanes.contains(name) ? "control plane" : "worker";
    if (!isUp(name)) {
      return role + ", down";
    }
    return nodes.get(name).flag("spec.unschedulable") ? role + ", cordoned" : role;
  }
}
