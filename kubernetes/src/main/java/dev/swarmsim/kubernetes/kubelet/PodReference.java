package dev.swarmsim.kubernetes.kubelet;

import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.LinkedHashSet;
import java.util.Set;

/** An object that a pod needs in order to start. */
public record PodReference(ApiKind kind, String name) {
  /** Returns the config maps, secrets and claims that a pod names. */
  public static Set<PodReference> allOf(Tree pod) {
    var all = new LinkedHashSet<PodReference>();
    for (Tree volume : pod.trees("spec.volumes")) {
      add(volume, "configMap.name", "secret.secretName", all);
      for (Tree source : volume.trees("projected.sources")) {
        add(source, "configMap.name", "secret.name", all);
      }
    }
    Pods.claims(pod).forEach(name -> all.add(new PodReference(ApiKind.CLAIM, name)));
    pod.trees("spec.imagePullSecrets").forEach(secret -> add(secret, "none", "name", all));
    for (Tree container : Pods.allContainers(pod)) {
      for (Tree source : container.trees("envFrom")) {
        add(source, "configMapRef.name", "secretRef.name", all);
      }
      for (Tree variable : container.trees("env")) {
        add(variable, "valueFrom.configMapKeyRef.name", "valueFrom.secretKeyRef.name", all);
      }
    }
    return all;
  }

  private static void add(Tree holder, String configMap, String secret, Set<PodReference> all) {
    if (holder.has(configMap)) {
      all.add(new PodReference(ApiKind.CONFIG_MAP, holder.text(configMap)));
    } else if (holder.has(secret)) {
      all.add(new PodReference(ApiKind.SECRET, holder.text(secret)));
    }
  }
}
