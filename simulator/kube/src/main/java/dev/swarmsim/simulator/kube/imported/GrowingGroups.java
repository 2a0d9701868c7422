package dev.swarmsim.simulator.kube.imported;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Quantity;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.scheduling.PlacementModel;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides which nodes an autoscaler adds to the groups of {@link StandIns}, for runs and for
 * computed failures alike.
 *
 * <p>A new node has the size of its group's smallest one, the labels and taints that all of them
 * have, and the zone of one of them. None is added in a zone without a live node, and lost nodes
 * count against the maximum.
 */
public final class GrowingGroups {
  /** The time from a pod that has no node until the new one has registered. */
  public static final long GROWTH_NANOS = 2 * Times.MINUTE;

  /** The labels by which providers and installers name a node's group, the most exact first. */
  private static final List<Pattern> GROUP_LABELS =
      List.of(
          Pattern.compile("(?i).*(pool|node-?group|instancegroup|provisioner)(-name|-id)?"),
          Pattern.compile(".*/instance-type"));

  /**
   * One group.
   *
   * @param templates a new node for each of its zones, with the name of a member there
   * @param spares the names of the machines that it can add
   */
  private record Growing(String label, List<Tree> templates, List<String> spares) {}

  private final List<Growing> groups = new ArrayList<>();

  /** The pods for which the real autoscaler has added no node; never iterated. */
  private final Set<String> hopeless;

  GrowingGroups(ClusterCapture capture, SortedMap<String, Long> limits) {
    this.hopeless =
        capture.all(ApiKind.POD).stream()
            .filter(pod ->
                Pods.node(pod).isEmpty()
                    && capture.capturedNanos() - Times.parse(pod.text("metadata.creationTimestamp"))
                        > GROWTH_NANOS)
            .map(Tree::uid)
            .collect(Collectors.toSet());
    Set<String> taken =
        capture.all(ApiKind.NODE).stream().map(Tree::name).collect(Collectors.toSet());
    Iterator<String> names =
        IntStream.iterate(1, number -> number + 1)
            .mapToObj(number -> "added-" + number)
            .filter(name -> !taken.contains(name))
            .iterator();
    limits.forEach((label, max) -> {
      List<Tree> members = members(capture, label);
      var byZone = new TreeMap<String, Tree>();
      members.forEach(
          member -> byZone.computeIfAbsent(Nodes.zone(member), _ -> template(member, members)));
      groups.add(
          new Growing(
              label,
              List.copyOf(byZone.values()),
              Stream.generate(names::next)
                  .limit(members.isEmpty() ? 0 : Math.max(0, max - members.size()))
                  .toList()));
    });
  }

  /** Returns the imported nodes of a group. */
  public static List<Tree> members(ClusterCapture capture, String label) {
    return capture.all(ApiKind.NODE).stream().filter(node -> isMember(node, label)).toList();
  }

  /** Returns whether a node is a worker with {@code LABEL=VALUE}, or any worker for {@code *}. */
  public static boolean isMember(Tree node, String label) {
    String[] parts = label.split("=", 2);
    return !ClusterMachines.isControlPlane(node)
        && (parts.length == 1 || parts[1].equals(node.labels().get(parts[0])));
  }

  /** Returns the label that probably names a node's group. */
  public static String labelOf(Tree node) {
    return GROUP_LABELS.stream()
        .flatMap(pattern -> node.labels().keys().stream().filter(pattern.asMatchPredicate()))
        .findFirst()
        .map(key -> key + "=" + node.labels().value(key))
        .orElse("*");
  }

  private static Tree template(Tree member, List<Tree> members) {
    Tree smallest =
        Collections.min(
            members,
            Comparator.comparing(
                    (Tree node) -> Quantity.parse(node.text("status.allocatable.cpu", "0")))
                .thenComparing(
                    node -> Quantity.parse(node.text("status.allocatable.memory", "0"))));
    Tree labels =
        member
            .labels()
            .mapValues((key, value) ->
                !value.equals(member.name())
                        && (key.matches("(.*/)?(zone|region)")
                            || members.stream()
                                .allMatch(other -> value.equals(other.labels().get(key))))
                    ? value
                    : null);
    List<Tree> taints =
        Nodes.taints(member).stream()
            .filter(taint ->
                !taint.text("key").startsWith("node.kubernetes.io/")
                    && members.stream().allMatch(other -> Nodes.taints(other).contains(taint)))
            .toList();
    return ApiKind.NODE
        .named("", member.name())
        .with("metadata.labels", labels)
        .with("spec.taints", taints.isEmpty() ? null : taints)
        .put(
            "status",
            smallest
                .tree("status")
                .mapValues(
                    (key, value) -> key.matches("capacity|allocatable|nodeInfo") ? value : null));
  }

  private static Tree named(Tree template, String name) {
    return template.with("metadata.name", name).withLabel(Nodes.HOSTNAME, name);
  }

  /** Returns a node for each machine that can be added. Its zone is chosen only then. */
  List<Tree> spares() {
    return groups.stream()
        .flatMap(
            group -> group.spares().stream().map(name -> named(group.templates().getFirst(), name)))
        .toList();
  }

  /** Returns the label of the group to which a machine can be added. */
  public Optional<String> ofSpare(String name) {
    return groups.stream()
        .filter(group -> group.spares().contains(name))
        .findFirst()
        .map(Growing::label);
  }

  /** Returns the labels of the groups that are below their maximum. */
  public List<String> growing() {
    return groups.stream().filter(group -> !group.spares().isEmpty()).map(Growing::label).toList();
  }

  public boolean isEmpty() {
    return groups.isEmpty();
  }

  /**
   * Returns the nodes to add for some pods, each followed by the pods of the daemon sets that will
   * run on it.
   *
   * @param isUp whether the machine of a node runs
   */
  public List<Tree> additions(ObjectCache objects, Collection<Tree> pods, Predicate<String> isUp) {
    var added = new ArrayList<Tree>();
    if (groups.isEmpty() || pods.isEmpty()) {
      return added;
    }
    var model = new PlacementModel(objects);
    var taken = new HashSet<String>();
    Set<String> liveZones =
        objects.all(ApiKind.NODE).stream()
            .filter(node -> isUp.test(node.name()))
            .map(Nodes::zone)
            .collect(Collectors.toSet());
    for (Tree pod : pods) {
      boolean done =
          hopeless.contains(pod.uid())
              || pod.isDeleting()
              || pod.has("spec.schedulingGates")
              || model.place(pod);
      for (Growing group : groups) {
        Optional<String> name =
            group.spares().stream()
                .filter(
                    one -> !taken.contains(one) && objects.find(ApiKind.NODE, "", one).isEmpty())
                .findFirst();
        for (int i = 0; i < group.templates().size() && !done && name.isPresent(); i++) {
          // The zones take turns.
          Tree template =
              group
                  .templates()
                  .get((i + group.spares().indexOf(name.get())) % group.templates().size());
          Tree node = named(template, name.get());
          List<Tree> daemons =
              objects.podsOn(template.name()).stream()
                  .filter(ApiKind.DAEMON_SET::controls)
                  .map(daemon ->
                      daemon
                          .with("spec.nodeName", node.name())
                          .with("metadata.name", daemon.name() + node.name())
                          .with("metadata.uid", daemon.uid() + node.name()))
                  .toList();
          done =
              (Nodes.topology(node, "zone").isEmpty() || liveZones.contains(Nodes.zone(node)))
                  && model.placeWithNew(pod, node, daemons);
          if (done) {
            taken.add(node.name());
            added.add(node);
            added.addAll(daemons);
          }
        }
      }
    }
    return added;
  }
}
