package dev.swarmsim.simulator.advice.kube.audit;

import dev.swarmsim.kubernetes.control.DiskUse;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.kube.harm.KubeRoutes;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeWorkload;
import dev.swarmsim.simulator.advice.kube.rehearsal.PodShortfalls;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.engine.ImageNameValidator;
import dev.swarmsim.simulator.engine.catalog.PublicImage;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the objects around a workload tell about its purpose. */
final class PodTraits {
  private PodTraits() {}

  /** Returns the services that select a pod. */
  static List<Tree> services(KubeState state, Tree pod) {
    return state.objects().in(ApiKind.SERVICE, pod.namespace()).stream()
        .filter(service ->
            service.has("spec.selector")
                && Selector.ofLabels(service.tree("spec.selector")).matches(pod.labels()))
        .toList();
  }

  /** Returns the volumes of a pod that outlast it, and that it writes to. */
  static List<Tree> dataVolumes(Tree pod) {
    Set<String> written =
        Pods.allContainers(pod).stream()
            .flatMap(container ->
                Stream.concat(
                    container.trees("volumeMounts").stream(),
                    container.trees("volumeDevices").stream()))
            .filter(mount -> !mount.flag("readOnly"))
            .map(mount -> mount.text("name"))
            .collect(Collectors.toSet());
    return pod.trees("spec.volumes").stream()
        .filter(volume -> written.contains(volume.text("name")))
        .filter(volume ->
            (volume.has("persistentVolumeClaim") && !volume.flag("persistentVolumeClaim.readOnly"))
                || (volume.has("hostPath")
                    && !volume
                        .text("hostPath.path")
                        .matches(".*\\.sock|/etc/(localtime|timezone)")))
        .toList();
  }

  /**
   * Returns a claim that all pods of a workload share, and whose disk is attached to one node at a
   * time.
   */
  static Optional<String> diskClaim(KubeState state, KubeWorkload workload) {
    return Pods.claims(state.object(workload).tree("spec.template")).stream()
        .filter(name ->
            state
                .objects()
                .find(ApiKind.CLAIM, workload.namespace(), name)
                .flatMap(claim -> DiskUse.ofVolume(state.objects(), claim.text("spec.volumeName")))
                .filter(disk -> disk.needsAttaching() && disk.isExclusive())
                .isPresent())
        .findFirst();
  }

  /** Returns whether a pod's affinity requires the node of the pods that are like it. */
  static boolean staysTogether(Tree pod) {
    return pod
        .trees("spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution")
        .stream()
        .anyMatch(term ->
            term.text("topologyKey").equals(Nodes.HOSTNAME)
                && !term.has("matchLabelKeys")
                && Selector.at(term, "labelSelector").matches(pod.labels()));
  }

  /** Returns whether nothing suggests that a workload keeps data, so that it may run twice. */
  static boolean isStateless(KubeWorkload workload, Tree pod) {
    return !workload.is(ApiKind.STATEFUL_SET)
        && dataVolumes(pod).isEmpty()
        && pod.trees("spec.containers").stream()
            .map(container -> container.text("image"))
            .filter(image -> ImageNameValidator.errorMessage(image).isEmpty())
            .allMatch(image -> new PublicImage(ImageName.of(image)).config().volumes().isEmpty());
  }

  /**
   * Returns how requests from outside reach a workload that keeps no data, as a clause; empty if it
   * is no server.
   */
  static Optional<String> asServer(AuditedKube cluster, KubeWorkload workload) {
    Tree pod = cluster.sample(workload);
    return services(cluster.state(), pod).stream()
        .flatMap(service -> entrance(cluster, service).stream())
        .findFirst()
        .filter(_ -> isStateless(workload, pod));
  }

  static Optional<String> entrance(AuditedKube cluster, Tree service) {
    if (List.of("LoadBalancer", "NodePort").contains(service.text("spec.type"))) {
      return Optional.of(
          "is behind the %s service %s".formatted(service.text("spec.type"), service.name()));
    }
    return cluster.state().objects().in(ApiKind.INGRESS, service.namespace()).stream()
        .filter(ingress ->
            KubeRoutes.backends(ingress).anyMatch(one -> one.text("name").equals(service.name())))
        .map(ingress -> "is behind the Ingress " + ingress.name())
        .findFirst()
        .or(() ->
            cluster.webhooks().stream()
                .flatMap(configuration -> configuration.trees("webhooks").stream())
                .filter(hook -> isRequired(hook) && serviceKey(hook).equals(service.key()))
                .map(hook ->
                    "serves the webhook " + hook.text("name") + ", without which writes fail,")
                .findFirst());
  }

  /** Returns whether a write fails if this webhook cannot be called. */
  static boolean isRequired(Tree hook) {
    return !hook.text("failurePolicy").equals("Ignore");
  }

  static String serviceKey(Tree hook) {
    return hook.text("clientConfig.service.namespace")
        + "/"
        + hook.text("clientConfig.service.name");
  }

  /** Returns whether a controller replaces a pod once its node has been lost for long enough. */
  static boolean isReplaced(Tree pod) {
    return Pods.isActive(pod)
        && List.of(ApiKind.REPLICA_SET.kind(), ApiKind.REPLICATION_CONTROLLER.kind())
            .contains(Owners.controller(pod).text("kind"))
        && PodShortfalls.toleratedNanos(pod).isPresent();
  }

  /** Returns a pod as the next rollout of its deployment would create it: with another hash. */
  static Tree successor(Tree pod) {
    return (Tree) replaced(pod, pod.labels().value("pod-template-hash"));
  }

  /** The API server has copied the hash into the selectors that have {@code matchLabelKeys}. */
  private static Object replaced(Object value, String hash) {
    return switch (value) {
      case Tree tree -> tree.mapValues((_, inner) -> replaced(inner, hash));
      case List<?> items -> items.stream().map(item -> replaced(item, hash)).toList();
      default -> !hash.isEmpty() && value.equals(hash) ? "next" : value;
    };
  }
}
