package dev.swarmsim.simulator.kube.explain;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.proxy.NetworkPolicies;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.kube.node.PodHost;
import dev.swarmsim.simulator.run.explain.Conclusion;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Explains why connections to a service fail, and what network policies drop. */
record TrafficReasons(ObjectCache objects) {
  private static final int MAX_NAMED = 5;

  List<Tree> backends(Tree service) {
    return service.has("spec.selector")
        ? objects.selected(
            ApiKind.POD, service.namespace(), Selector.ofLabels(service.tree("spec.selector")))
        : List.of();
  }

  Stream<Conclusion> ofService(Tree service) {
    List<Tree> pods = backends(service);
    String selector = "selector: " + Selector.ofLabels(service.tree("spec.selector"));
    if (!service.has("spec.selector")) {
      return Stream.empty();
    } else if (pods.isEmpty()) {
      return Stream.of(
          new Conclusion(
              "connections are refused, because the service selects no pod",
              selector,
              "make the selector equal to labels of the pods' template"));
    }
    return pods.stream()
        .filter(Pods::isReady)
        .findFirst()
        .map(pod ->
            service.trees("spec.ports").stream()
                .flatMap(port ->
                    dropped(
                        pod,
                        port.text("protocol"),
                        Pods.port(pod, port.get("targetPort"), port.text("protocol")))))
        .orElseGet(() ->
            Stream.of(
                new Conclusion(
                    "connections are refused, because none of its pods is ready",
                    selector,
                    "explain " + pods.getFirst().name())));
  }

  /**
   * Names the workloads whose connections to a port of a pod are dropped, by the policies that do
   * it.
   */
  private Stream<Conclusion> dropped(Tree target, String protocol, int port) {
    var policies = new NetworkPolicies(objects);
    var clients = new TreeMap<String, Set<String>>();
    for (Tree pod : objects.all(ApiKind.POD)) {
      if (Pods.isActive(pod) && !pod.equals(target)) {
        NetworkPolicies.End from = end(pod);
        boolean leaves = policies.allowsOut(from, end(target), protocol, port);
        if (!leaves || !policies.allowsIn(from, end(target), protocol, port)) {
          clients
              .computeIfAbsent(
                  leaves ? isolation(target, "Ingress") : isolation(pod, "Egress"),
                  _ -> new TreeSet<>())
              .add(PodHost.workload(pod));
        }
      }
    }
    return clients.entrySet().stream()
        .map(blocked ->
            new Conclusion(
                "connections to port %s time out from %s%s"
                    .formatted(
                        port,
                        blocked.getValue().stream()
                            .limit(MAX_NAMED)
                            .collect(Collectors.joining(", ")),
                        blocked.getValue().size() > MAX_NAMED ? " and others" : ""),
                blocked.getKey(),
                "add a rule for that peer and port, or give the client a label that a rule"
                    + " selects"));
  }

  private static NetworkPolicies.End end(Tree pod) {
    return new NetworkPolicies.End(
        pod.flag("spec.hostNetwork") ? Tree.EMPTY : pod, pod.text("status.podIP"));
  }

  private String isolation(Tree pod, String direction) {
    return "NetworkPolicy %s isolates %s for %s"
        .formatted(
            new NetworkPolicies(objects)
                .selecting(pod, direction).stream()
                    .map(Tree::name)
                    .collect(Collectors.joining(", ")),
            PodHost.workload(pod),
            direction);
  }

  /** Returns why a pod resolves no names. */
  Optional<Conclusion> ofNames(Tree pod) {
    return Pods.isFinished(pod) || new NetworkPolicies(objects).allowsNames(end(pod).pod())
        ? Optional.empty()
        : Optional.of(
            new Conclusion(
                "no name resolves, because the name server cannot be reached",
                isolation(pod, "Egress"),
                "add an egress rule for UDP port 53"));
  }
}
