package dev.swarmsim.kubernetes.controller;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.control.CacheChange;
import dev.swarmsim.kubernetes.control.SyncPlan;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.schema.TreeDecoder;
import java.util.List;
import java.util.function.Consumer;

/** The pods behind a service, as both kinds of endpoints list them. */
final class ServiceBackends {
  static final String TRIGGER_TIME = "endpoints.kubernetes.io/last-change-trigger-time";

  private ServiceBackends() {}

  /** Enqueues the services that a change of a service or a pod affects. */
  static void enqueue(CacheChange change, Consumer<String> enqueue) {
    if (change.kind() == ApiKind.SERVICE) {
      enqueue.accept(change.object().key());
    } else if (change.kind() == ApiKind.POD) {
      (change.affects("metadata.labels", "status.podIP")
              ? change.versions()
              : List.of(change.after()))
          .forEach(pod -> enqueueServices(pod, change.objects(), enqueue));
    }
  }

  /** Enqueues the services that select a pod, if it has an address. */
  static void enqueueServices(Tree pod, ObjectCache objects, Consumer<String> enqueue) {
    if (!pod.has("status.podIP")) {
      return;
    }
    for (Tree service : objects.in(ApiKind.SERVICE, pod.namespace())) {
      Tree selector = service.tree("spec.selector");
      if (!selector.isEmpty()
          && selector.keys().stream()
              .allMatch(key -> selector.get(key).equals(pod.labels().get(key)))) {
        enqueue.accept(service.key());
      }
    }
  }

  static boolean hasBackends(Tree service) {
    return service.has("spec.selector") && !service.text("spec.type").equals("ExternalName");
  }

  /** Returns the pods that have an address and are not finished. */
  static List<Tree> pods(Tree service, SyncPlan plan) {
    List<Tree> selected =
        plan.objects()
            .selected(
                ApiKind.POD, service.namespace(), Selector.ofLabels(service.tree("spec.selector")));
    plan.examined(selected.size());
    return selected.stream()
        .filter(pod -> pod.has("status.podIP") && !Pods.isFinished(pod))
        .toList();
  }

  /** Returns the ports of a pod that those of the service lead to. */
  static List<Tree> ports(Tree service, Tree pod) {
    return service.trees("spec.ports").stream()
        .map(port ->
            Tree.of(
                "name", port.text("name"),
                "protocol", port.get("protocol"),
                "appProtocol", port.get("appProtocol"),
                "port", Pods.port(pod, port.get("targetPort"), port.text("protocol"))))
        .filter(port -> port.number("port") > 0)
        .toList();
  }

  static boolean publishesAll(Tree service) {
    return service.flag("spec.publishNotReadyAddresses");
  }

  static boolean isReady(Tree service, Tree pod) {
    return publishesAll(service) || (Pods.isReady(pod) && !pod.isDeleting());
  }

  /** Returns the fields that an endpoint of either kind has. */
  static Tree endpoint(Tree service, Tree pod) {
    return Tree.of(
        "nodeName",
        Pods.node(pod),
        "targetRef",
        Owners.objectReference(pod),
        "hostname",
        pod.text("spec.subdomain").equals(service.name()) ? pod.at("spec.hostname") : null);
  }

  static Tree labels(Tree service) {
    return service
        .labels()
        .put(
            "service.kubernetes.io/headless",
            service.text("spec.clusterIP").equals("None") ? "" : null);
  }

  static Tree stamped(Tree object, SyncPlan plan) {
    return object.withAnnotation(TRIGGER_TIME, Times.format(plan.nowNanos()));
  }

  /** Creates an object, or updates it if it differs from the old one, which may be empty. */
  static void write(ApiKind kind, Tree old, Tree object, SyncPlan plan) {
    if (!TreeDecoder.normal(kind.type(), object).equals(old)) {
      Tree stamped = stamped(object, plan);
      plan.send(
          old.isEmpty() ? ApiRequest.create(kind, stamped) : ApiRequest.update(kind, stamped));
    }
  }
}
