package dev.swarmsim.kubernetes.proxy;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Addresses;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.List;
import java.util.function.Predicate;

/**
 * Decides which connections the network policies allow. A pod that no policy selects for a
 * direction is open in it. Otherwise a rule of one of these policies must allow the connection.
 *
 * @param objects the policies, the namespaces, and the pods with their current labels
 */
public record NetworkPolicies(ObjectCache objects) {
  /** The cluster's name server, which a real cluster runs as such a pod. */
  private static final End NAME_SERVER =
      new End(
          ApiKind.POD
              .named("kube-system", "coredns")
              .withLabel("k8s-app", "kube-dns")
              .plus(
                  "spec.containers",
                  Tree.of(
                      "ports",
                      List.of(Tree.of("name", "dns", "protocol", "UDP", "containerPort", 53)))),
          "10.96.0.10");

  /**
   * One end of a connection.
   *
   * @param pod empty for a node, a pod on a node's network, or a host outside
   */
  public record End(Tree pod, String address) {}

  /**
   * Returns the policies that select a pod.
   *
   * @param direction Ingress or Egress
   */
  public List<Tree> selecting(Tree pod, String direction) {
    Tree labels = labels(pod);
    return objects.in(ApiKind.NETWORK_POLICY, pod.namespace()).stream()
        .filter(policy ->
            policy.texts("spec.policyTypes").contains(direction)
                && (!policy.has("spec.podSelector")
                    || Selector.at(policy, "spec.podSelector").matches(labels)))
        .toList();
  }

  /** Returns whether the policies of the pod that opens a connection allow it. */
  public boolean allowsOut(End from, End to, String protocol, int port) {
    return allows(
        selecting(from.pod(), "Egress"),
        "spec.egress",
        "to",
        to,
        rule -> hasPort(rule, to.pod(), protocol, port));
  }

  /** Returns whether a pod may ask the name server. */
  public boolean allowsNames(Tree pod) {
    return allowsOut(new End(pod, ""), NAME_SERVER, "UDP", 53);
  }

  /** Returns whether the policies of the pod that receives a connection allow it. */
  public boolean allowsIn(End from, End to, String protocol, int port) {
    return allows(
        selecting(to.pod(), "Ingress"),
        "spec.ingress",
        "from",
        from,
        rule -> hasPort(rule, to.pod(), protocol, port));
  }

  /** Returns whether the policies of a pod let no client at all connect to a port. */
  public boolean closes(Tree pod, String protocol, int port) {
    List<Tree> policies = selecting(pod, "Ingress");
    return !policies.isEmpty()
        && policies.stream()
            .flatMap(policy -> policy.trees("spec.ingress").stream())
            .noneMatch(rule -> hasPort(rule, pod, protocol, port));
  }

  private boolean allows(
      List<Tree> policies, String rules, String peers, End other, Predicate<Tree> hasPort) {
    return policies.isEmpty()
        || policies.stream()
            .anyMatch(policy ->
                policy.trees(rules).stream()
                    .filter(hasPort)
                    .anyMatch(rule ->
                        !rule.has(peers)
                            || rule.trees(peers).stream()
                                .anyMatch(peer -> isPeer(peer, policy.namespace(), other))));
  }

  private static boolean hasPort(Tree rule, Tree target, String protocol, int port) {
    return !rule.has("ports")
        || rule.trees("ports").stream()
            .filter(one -> one.text("protocol").equals(protocol))
            .anyMatch(one -> {
              int first = one.has("port") ? Pods.port(target, one.get("port"), protocol) : port;
              return port >= first && port <= one.number("endPort", first);
            });
  }

  private boolean isPeer(Tree peer, String namespace, End end) {
    if (peer.has("ipBlock")) {
      return Addresses.contains(peer.text("ipBlock.cidr"), end.address())
          && peer.texts("ipBlock.except").stream()
              .noneMatch(hole -> Addresses.contains(hole, end.address()));
    }
    Tree pod = end.pod();
    return !pod.isEmpty()
        && (peer.has("namespaceSelector")
            ? Selector.at(peer, "namespaceSelector")
                .matches(
                    objects
                        .find(ApiKind.NAMESPACE, "", pod.namespace())
                        .orElse(Tree.EMPTY)
                        .labels())
            : pod.namespace().equals(namespace))
        && (!peer.has("podSelector") || Selector.at(peer, "podSelector").matches(labels(pod)));
  }

  private Tree labels(Tree pod) {
    return objects.find(ApiKind.POD, pod.key()).orElse(pod).labels();
  }
}
