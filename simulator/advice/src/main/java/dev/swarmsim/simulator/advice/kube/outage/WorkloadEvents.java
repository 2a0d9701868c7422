package dev.swarmsim.simulator.advice.kube.outage;

import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.outage.RealEvent;
import dev.swarmsim.simulator.kube.imported.ClusterCapture;
import dev.swarmsim.simulator.kube.node.PodHost;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Groups pods, replica sets and events by their imported workload. An event names no owner, so that
 * follows from the names that controllers generate.
 */
final class WorkloadEvents {
  static final List<ApiKind> KINDS =
      List.of(ApiKind.DEPLOYMENT, ApiKind.STATEFUL_SET, ApiKind.DAEMON_SET);

  /**
   * The API server cuts the prefix of a generated name, so that five more characters fit into 63.
   */
  private static final int MAX_PREFIX_LENGTH = 58;

  // All by the kind and the key of a workload.
  private final NavigableMap<String, Tree> workloads = new TreeMap<>();
  private final Map<String, List<Tree>> pods = new TreeMap<>();
  private final Map<String, List<Tree>> revisions = new TreeMap<>();
  private final Map<String, List<RealEvent>> events = new TreeMap<>();

  private final Set<String> unknown = new TreeSet<>();

  WorkloadEvents(ClusterCapture capture, List<RealEvent> all) {
    KINDS.forEach(kind -> capture.all(kind).forEach(one -> workloads.put(id(one), one)));
    for (Tree pod : capture.all(ApiKind.POD)) {
      String owner = Owners.controller(pod).text("kind").replace("ReplicaSet", "Deployment");
      find(owner, pod.namespace() + "/" + PodHost.workload(pod))
          .ifPresent(workload -> listOf(pods, workload).add(pod));
    }
    for (ApiKind kind : List.of(ApiKind.REPLICA_SET, ApiKind.CONTROLLER_REVISION)) {
      for (Tree revision : capture.all(kind)) {
        Tree owner = Owners.controller(revision);
        find(owner.text("kind"), revision.namespace() + "/" + owner.text("name"))
            .ifPresent(workload -> listOf(revisions, workload).add(revision));
      }
    }
    for (RealEvent event : all) {
      Optional<Tree> workload = ownerOf(event);
      workload.ifPresent(known -> listOf(events, known).add(event));
      if (workload.isEmpty() && event.kind().matches("(Deployment|StatefulSet|DaemonSet) .*")) {
        unknown.add(event.object());
      }
    }
  }

  private static String id(Tree workload) {
    return workload.text("kind") + " " + workload.key();
  }

  private static <T> List<T> listOf(Map<String, List<T>> lists, Tree workload) {
    return lists.computeIfAbsent(id(workload), _ -> new ArrayList<>());
  }

  private Optional<Tree> find(String kind, String key) {
    return Optional.ofNullable(workloads.get(kind + " " + key));
  }

  /** Returns the images of a pod or a template, by container. */
  static Map<String, String> imagesOf(Tree pod) {
    var images = new TreeMap<String, String>();
    Pods.allContainers(pod)
        .forEach(container -> images.put(container.text("name"), container.text("image")));
    return images;
  }

  /** Returns the template of a replica set or a controller revision. */
  static Tree templateOf(Tree revision) {
    return revision.has("data")
        ? revision.tree("data.spec.template").put("$patch", null)
        : revision.tree("spec.template");
  }

  static Tree withoutHash(Tree template) {
    return template.with("metadata.labels", template.labels().put("pod-template-hash", null));
  }

  /** Returns the keys of the pods that have an image, in the import or in an event. */
  Stream<String> podsWith(String image) {
    return Stream.concat(
        pods.values().stream()
            .flatMap(List::stream)
            .filter(pod -> imagesOf(pod).containsValue(image))
            .map(Tree::key),
        events.values().stream()
            .flatMap(List::stream)
            .filter(event -> event.value(0).equals(image))
            .map(RealEvent::object));
  }

  static String withoutSuffix(String name) {
    return name.substring(0, Math.max(0, name.lastIndexOf('-')));
  }

  /**
   * Returns whether a replica set has generated the name of a pod. Both are given by their keys.
   */
  static boolean isOfSet(String pod, String set) {
    int length = Math.min(set.length() + 1, set.indexOf('/') + 1 + MAX_PREFIX_LENGTH);
    return pod.regionMatches(0, set + "-", 0, length);
  }

  Optional<Tree> ownerOf(RealEvent event) {
    String type = event.kind().substring(0, event.kind().indexOf(' '));
    String parent = withoutSuffix(event.object());
    if (type.equals("ReplicaSet")) {
      return find("Deployment", parent);
    } else if (!type.equals("Pod")) {
      return find(type, event.object());
    }
    return find("StatefulSet", parent)
        .or(() -> find("DaemonSet", parent))
        .or(() -> find("Deployment", withoutSuffix(parent)))
        .or(() -> ownerOfLongName(event.object()));
  }

  private Optional<Tree> ownerOfLongName(String pod) {
    if (pod.length() - pod.indexOf('/') - 1 <= MAX_PREFIX_LENGTH) {
      return Optional.empty();
    }
    return workloads.descendingMap().values().stream()
        .filter(workload -> isOfSet(pod, workload.key()))
        .findFirst();
  }

  Collection<Tree> all() {
    return workloads.values();
  }

  List<Tree> pods(Tree workload) {
    return listOf(pods, workload);
  }

  /** Returns a workload's replica sets or controller revisions. */
  List<Tree> revisions(Tree workload) {
    return listOf(revisions, workload);
  }

  List<RealEvent> events(Tree workload) {
    return listOf(events, workload);
  }

  /** Returns the workloads that have events and were not imported. */
  Set<String> unknown() {
    return unknown;
  }
}
