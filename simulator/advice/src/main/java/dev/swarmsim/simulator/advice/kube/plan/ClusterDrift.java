package dev.swarmsim.simulator.advice.kube.plan;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.drift.DriftReport;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeWorkload;
import dev.swarmsim.simulator.advice.plan.ObjectChange;
import dev.swarmsim.simulator.base.text.NaturalOrder;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.kube.imported.ClusterCapture;
import dev.swarmsim.simulator.kube.imported.ClusterFile;
import dev.swarmsim.simulator.kube.imported.ImportedKinds;
import dev.swarmsim.simulator.kube.imported.PrivateValues;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The differences between two cluster files. Objects are matched by kind and name; those that a
 * controller owns are left out.
 */
public final class ClusterDrift {
  private final ClusterCapture old;
  private final ClusterCapture now;
  private final boolean comparable;
  private final boolean withValues;
  private final List<DriftReport.Difference> differences = new ArrayList<>();
  private final List<String> uncertain = new ArrayList<>();

  private ClusterDrift(ClusterFile earlier, ClusterFile later, boolean withValues) {
    this.old = hiddenLike(earlier, later);
    this.now = hiddenLike(later, earlier);
    this.comparable =
        (!hides(earlier) && !hides(later))
            || (old.hidden().canCompare() && old.hidden().equals(now.hidden()))
            || (!earlier.keyId().isEmpty() && earlier.keyId().equals(later.keyId()));
    this.withValues = withValues;
  }

  /**
   * Compares two files.
   *
   * @param withValues whether to show private values, which both files must have
   */
  public static DriftReport of(ClusterFile earlier, ClusterFile later, boolean withValues) {
    return new ClusterDrift(earlier, later, withValues).report();
  }

  /** Returns whether a file has hashes in place of private values. */
  public static boolean hides(ClusterFile file) {
    return file.capture().hidden().canCompare() || file.text().contains("\"hidden:");
  }

  private static ClusterCapture hiddenLike(ClusterFile file, ClusterFile other) {
    return !hides(file) && other.capture().hidden().canCompare()
        ? PrivateValues.hide(file.capture(), other.capture().hidden())
        : file.capture();
  }

  private DriftReport report() {
    Map<KubeWorkload, Map<String, String>> ran = readyPods(old);
    Map<KubeWorkload, Map<String, String>> runs = readyPods(now);
    var unread = new ArrayList<String>();
    boolean knowsDrivers = old.knows(ApiKind.CSI_DRIVER) && now.knows(ApiKind.CSI_DRIVER);
    for (ApiKind kind : ImportedKinds.ALL) {
      // Attachments only follow the pods. Earlier files and roles lack the drivers, and still get a
      // decided answer.
      if (kind == ApiKind.VOLUME_ATTACHMENT || (kind == ApiKind.CSI_DRIVER && !knowsDrivers)) {
        continue;
      } else if (!old.knows(kind) || !now.knows(kind)) {
        unread.add(kind.plural());
      }
      Map<String, Tree> before = byName(old, kind);
      Map<String, Tree> after = byName(now, kind);
      Stream.of(before, after)
          .forEach(objects ->
              objects
                  .values()
                  .removeIf(one ->
                      !old.knows(kind, one.namespace()) || !now.knows(kind, one.namespace())));
      Stream.concat(before.keySet().stream(), after.keySet().stream())
          .distinct()
          .sorted(NaturalOrder.INSTANCE)
          .forEachOrdered(name -> {
            Tree was = before.getOrDefault(name, Tree.EMPTY);
            var workload = new KubeWorkload(kind.kind(), was.namespace(), was.name());
            compare(
                kind,
                name,
                was,
                after.getOrDefault(name, Tree.EMPTY),
                DriftReport.moves(
                    "ready pods",
                    ran.getOrDefault(workload, Map.of()),
                    runs.getOrDefault(workload, Map.of())));
          });
    }
    var warnings = new ArrayList<String>();
    if (!comparable) {
      warnings.add(
          "Hidden values cannot be compared. The files have no common hash key; import with"
              + " --earlier FILE keeps that of FILE.");
    }
    if (!unread.isEmpty()) {
      warnings.add(
          "Not compared, as far as an import lacks them: " + String.join(", ", unread) + ".");
    }
    if (!knowsDrivers
        && now.all(ApiKind.VOLUME).stream().anyMatch(volume -> volume.has("spec.csi"))) {
      warnings.add("Assumed to be unchanged, since an import lacks them: csidrivers.");
    }
    if (old.custom().count() + now.custom().count() > 0) {
      warnings.add("Not compared: custom resources, which only plan compares with manifests.");
    }
    if (now.captured().isBefore(old.captured())) {
      warnings.add("The second file is the older one.");
    }
    if (Collections.disjoint(
        byName(old, ApiKind.NODE).keySet(), byName(now, ApiKind.NODE).keySet())) {
      warnings.add("The files have no node in common, so they may be of different clusters.");
    }
    var doubts = new ArrayList<String>();
    if (!uncertain.isEmpty()) {
      doubts.add("hidden values, which the files have no common key to compare");
    }
    if (!unread.isEmpty()) {
      doubts.add("the " + Prose.list(unread) + ", which were not read");
    }
    return new DriftReport(
        old.captured().toString(),
        now.captured().toString(),
        differences,
        uncertain,
        warnings,
        doubts,
        "pod",
        "workload",
        "object");
  }

  private void compare(ApiKind kind, String name, Tree was, Tree is, Optional<String> moves) {
    String noun = KubePlanner.noun(kind);
    if (was.isEmpty() || is.isEmpty()) {
      differences.add(
          new DriftReport.Difference(
              noun,
              name,
              was.isEmpty() ? ObjectChange.Operation.ADD : ObjectChange.Operation.REMOVE,
              ObjectDiff.summary(is),
              List.of()));
      return;
    }
    var settings = new ArrayList<>(ObjectDiff.between(kind, was, is, withValues));
    if (kind == ApiKind.NODE) {
      settings.addAll(ObjectDiff.between(ApiKind.CUSTOM, reported(was), reported(is), true));
    }
    if (!comparable
        && settings.removeIf(ObjectDiff::isHidden)
        && !(hasSameSpec(was, is) && hasSameAnnotations(kind, was, is))) {
      uncertain.add(name);
    }
    boolean recreated = !was.uid().equals(is.uid());
    List<String> remarks =
        Stream.concat(
                Stream.of("it was removed and created again").filter(_ -> recreated),
                moves.stream())
            .toList();
    if (!settings.isEmpty() || !remarks.isEmpty()) {
      differences.add(
          new DriftReport.Difference(
              noun,
              name,
              settings.isEmpty() && !recreated
                  ? ObjectChange.Operation.RESCHEDULE
                  : ObjectChange.Operation.CHANGE,
              settings,
              remarks));
    }
  }

  /** A generation counts the changes of a spec. Some kinds, such as config maps, have none. */
  private static boolean hasSameSpec(Tree was, Tree is) {
    return was.uid().equals(is.uid())
        && was.has("metadata.generation")
        && was.number("metadata.generation") == is.number("metadata.generation");
  }

  /** Only the generation of a deployment also counts the changes of its annotations. */
  private static boolean hasSameAnnotations(ApiKind kind, Tree was, Tree is) {
    return kind == ApiKind.DEPLOYMENT
        || ObjectDiff.between(kind, was.put("spec", null), is.put("spec", null), false).stream()
            .noneMatch(ObjectDiff::isHidden);
  }

  /** Returns the parts of a node's status that an operator compares. */
  private static Tree reported(Tree node) {
    return Tree.of(
        "ready",
        Conditions.find(node, "Ready").text("status"),
        "kubelet",
        node.text("status.nodeInfo.kubeletVersion"),
        "cpus",
        node.text("status.allocatable.cpu"));
  }

  private static Map<String, Tree> byName(ClusterCapture capture, ApiKind kind) {
    return capture.all(kind).stream()
        .filter(object -> ApiKind.of(Owners.controller(object)).isEmpty())
        .filter(object -> kind != ApiKind.POD || Owners.controller(object).isEmpty())
        .collect(
            Collectors.toMap(
                object -> object.namespace().isEmpty() ? object.name() : object.key(),
                object -> object));
  }

  private static Map<KubeWorkload, Map<String, String>> readyPods(ClusterCapture capture) {
    var owners = new ObjectCache();
    Stream.of(ApiKind.REPLICA_SET, ApiKind.JOB)
        .forEach(kind -> capture.all(kind).forEach(one -> owners.put(kind, one.key(), one)));
    return capture.all(ApiKind.POD).stream()
        .filter(pod -> Pods.isReady(pod) && !pod.isDeleting())
        .collect(
            Collectors.groupingBy(
                pod -> KubeWorkload.of(ApiKind.POD, pod, owners),
                Collectors.toMap(Tree::uid, Pods::node, (first, _) -> first)));
  }
}
