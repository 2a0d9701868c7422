package dev.swarmsim.simulator.advice.kube.plan;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeUnknowns;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeWorkload;
import dev.swarmsim.simulator.kube.imported.DataReferences;
import dev.swarmsim.simulator.kube.imported.DerivedSecret;
import dev.swarmsim.simulator.kube.imported.LastManifest;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Builds the doubts about secrets and keys that a change drops, and that workloads still name. The
 * simulated secrets keep them, but the real ones may not.
 *
 * @param submitted the cluster after the command
 */
record DroppedKeys(KubeState submitted, KubeUnknowns unknowns) {
  /** Returns the doubts about a manifest that was applied to a secret of the copy. */
  List<String> ofSecret(Tree old, Tree now) {
    Tree manifest = LastManifest.recorded(now).orElse(now);
    Tree written = manifest.tree("data").putAll(manifest.tree("stringData"));
    return ofKeys(
        old.namespace(), old.name(), old.tree("data").keys(), key -> written.get(key) == null);
  }

  /**
   * Returns the doubts about the secret of a custom resource.
   *
   * @param next empty if the resource is deleted, or no longer creates a secret
   */
  List<String> ofDerived(DerivedSecret old, Optional<DerivedSecret> next) {
    if (next.filter(one -> one.name().equals(old.name())).isPresent()) {
      return ofKeys(
          old.namespace(), old.name(), old.keys(), key -> !next.get().keys().contains(key));
    }
    return uses(old.namespace(), old.name()).isEmpty()
        ? List.of()
        : List.of(doubt("the secret " + old.namespace() + "/" + old.name()));
  }

  private List<String> ofKeys(
      String namespace, String name, Collection<String> keys, Predicate<String> dropped) {
    return uses(namespace, name).stream()
        .flatMap(DataReferences::keys)
        .distinct()
        .filter(dropped.and(keys::contains))
        .map(key -> doubt("the key %s of the secret %s/%s".formatted(key, namespace, name)))
        .toList();
  }

  private String doubt(String subject) {
    return unknowns.likelyHarm(
        subject + ", which pods need and the change drops", "The next such pod does not start.");
  }

  private List<Tree> uses(String namespace, String name) {
    return submitted.workloads().stream()
        .filter(workload -> workload.namespace().equals(namespace))
        .map(submitted::object)
        .filter(object -> !object.isDeleting())
        .map(KubeWorkload::template)
        .flatMap(template -> DataReferences.of(template, ApiKind.SECRET).stream())
        .filter(one -> DataReferences.name(one).equals(name) && !one.flag("optional"))
        .toList();
  }
}
