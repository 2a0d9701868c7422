package dev.swarmsim.simulator.kube.check;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.control.DiskUse;
import dev.swarmsim.kubernetes.control.VolumeMatching;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.kube.node.PodHost;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds what a healed cluster has not yet done. A workload may lack pods if it says why, as a
 * swarm's service may.
 *
 * @param objects the committed state
 * @param healed the machines that work and reach each other
 */
public record Unconverged(ObjectCache objects, List<PodHost> healed) {

  /** Returns the first thing that is missing, without generated names. */
  public Optional<String> first() {
    return Stream.<Supplier<Stream<String>>>of(
            this::nodes,
            this::taints,
            this::machines,
            this::pods,
            this::replicaSets,
            this::deployments,
            this::statefulSets,
            this::endpoints)
        .flatMap(Supplier::get)
        .findFirst();
  }

  private boolean isHealed(String node) {
    return healed.stream().anyMatch(host -> host.name().equals(node));
  }

  private static Stream<String> unless(boolean holds, String problem) {
    return holds ? Stream.empty() : Stream.of(problem);
  }

  private Stream<String> nodes() {
    return objects.all(ApiKind.NODE).stream()
        .flatMap(node ->
            unless(
                Conditions.holds(node, "Ready") == isHealed(node.name()),
                node.name()
                    + (isHealed(node.name())
                        ? " is not ready"
                        : " is cut off and counts as ready")));
  }

  private Stream<String> taints() {
    return objects.all(ApiKind.NODE).stream()
        .filter(node -> isHealed(node.name()))
        .flatMap(node ->
            unless(
                Nodes.taints(node).stream()
                    .noneMatch(taint ->
                        List.of(Nodes.NOT_READY, Nodes.UNREACHABLE).contains(taint.text("key"))),
                node.name() + " is ready and keeps the taint of a lost node"));
  }

  private Stream<String> machines() {
    return healed.stream()
        .flatMap(host -> host.sandboxes().stream())
        .flatMap(one ->
            unless(
                objects
                    .find(ApiKind.POD, one.pod().key())
                    .filter(pod ->
                        pod.uid().equals(one.pod().uid())
                            || pod.annotations().value(Pods.MIRROR).equals(one.pod().uid()))
                    .isPresent(),
                one.host().name() + " runs a pod that does not exist"));
  }

  /** While the scheduler waits for a binding, it writes no condition. */
  private Stream<String> pods() {
    return Stream.concat(
        objects.podsOn("").stream()
            .flatMap(pod ->
                unless(
                    !Conditions.find(pod, "PodScheduled").isEmpty()
                        || VolumeMatching.halfBoundClaim(pod, objects).isPresent(),
                    "the scheduler has not seen a pod")),
        healed.stream()
            .flatMap(host -> objects.podsOn(host.name()).stream().flatMap(pod -> pod(host, pod))));
  }

  private Stream<String> pod(PodHost host, Tree pod) {
    if (pod.isDeleting()) {
      return unless(
          pod.has(Owners.FINALIZERS), "a pod on %s is still terminating".formatted(host.name()));
    } else if (Pods.isReady(pod)) {
      return unless(
          host.sandbox(pod.uid()).filter(PodHost.Sandbox::runs).isPresent(),
          "a pod on %s counts as ready and does not run".formatted(host.name()));
    }
    // A pod whose containers are all ready has no reason to be unready.
    boolean saysWhy =
        Pods.isFinished(pod)
            || DiskUse.awaitedBy(objects, pod).stream()
                .anyMatch(disk -> disk.isWithheldFrom(host.name()))
            || Stream.of("status.initContainerStatuses", "status.containerStatuses")
                .flatMap(path -> pod.trees(path).stream())
                .anyMatch(status ->
                    !status.flag("ready")
                        && !status.text("state.waiting.reason").equals("ContainerCreating"));
    return unless(saysWhy, "a pod on %s is not ready, and does not say why".formatted(host.name()));
  }

  private List<Tree> activePods(Tree owner) {
    return objects.ownedBy(ApiKind.POD, owner.uid()).stream().filter(Pods::isActive).toList();
  }

  private Stream<String> replicaSets() {
    return objects.all(ApiKind.REPLICA_SET).stream()
        .flatMap(set -> {
          List<Tree> pods = activePods(set);
          Tree owner = Owners.controller(set);
          boolean abandoned =
              owner.text("kind").equals("Deployment")
                  && objects
                      .find(ApiKind.DEPLOYMENT, set.namespace(), owner.text("name"))
                      .filter(one -> one.uid().equals(owner.text("uid")))
                      .isEmpty();
          return Stream.of(
                  unless(!abandoned, "a replica set has outlived its deployment"),
                  unless(
                      pods.size() == set.number("spec.replicas")
                          || Conditions.holds(set, "ReplicaFailure"),
                      "a replica set has too few or too many pods"),
                  unless(
                      pods.stream().filter(Pods::isReady).count()
                          == set.number("status.readyReplicas"),
                      "the status of a replica set is outdated"))
              .flatMap(problems -> problems);
        });
  }

  private Stream<String> deployments() {
    return objects.all(ApiKind.DEPLOYMENT).stream()
        .flatMap(deployment -> {
          long replicas = deployment.number("spec.replicas");
          boolean waits =
              deployment.flag("spec.paused")
                  || Conditions.holds(deployment, "ReplicaFailure")
                  || objects.ownedBy(ApiKind.REPLICA_SET, deployment.uid()).stream()
                      .flatMap(set -> objects.ownedBy(ApiKind.POD, set.uid()).stream())
                      .anyMatch(pod -> !Pods.isFinished(pod) && !Pods.isReady(pod));
          boolean complete =
              deployment.number("status.updatedReplicas") == replicas
                  && deployment.number("status.replicas") == replicas;
          return unless(
              deployment.number("status.observedGeneration")
                      == deployment.number("metadata.generation")
                  && (complete || waits),
              "the rollout of %s is unfinished, although all its pods are ready"
                  .formatted(deployment.name()));
        });
  }

  private Stream<String> statefulSets() {
    return objects.all(ApiKind.STATEFUL_SET).stream()
        .flatMap(set -> {
          Collection<Tree> pods = objects.ownedBy(ApiKind.POD, set.uid());
          return unless(
              pods.size() == set.number("spec.replicas") || !pods.stream().allMatch(Pods::isReady),
              "the stateful set %s has too few or too many pods, although all are ready"
                  .formatted(set.name()));
        });
  }

  private Stream<String> endpoints() {
    return objects.all(ApiKind.SERVICE).stream()
        .filter(service ->
            service.has("spec.selector") && !service.flag("spec.publishNotReadyAddresses"))
        .flatMap(service -> {
          Set<String> ready =
              objects
                  .selected(
                      ApiKind.POD,
                      service.namespace(),
                      Selector.ofLabels(service.tree("spec.selector")))
                  .stream()
                  .filter(pod -> Pods.isActive(pod) && Pods.isReady(pod))
                  .map(Tree::uid)
                  .collect(Collectors.toSet());
          Set<String> listed =
              objects.ownedBy(ApiKind.ENDPOINT_SLICE, service.uid()).stream()
                  .flatMap(slice -> slice.trees("endpoints").stream())
                  .filter(one -> !one.isOff("conditions.ready"))
                  .map(one -> one.text("targetRef.uid"))
                  .collect(Collectors.toSet());
          return unless(
              ready.equals(listed),
              "the endpoints of %s are not its ready pods".formatted(service.name()));
        });
  }
}
