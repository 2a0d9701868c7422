package dev.swarmsim.kubernetes.object;

import java.util.List;

/**
 * A port that a pod takes on its node.
 *
 * @param address its {@code hostIP}; empty for all addresses
 * @param containerPort the port in the pod to which it leads
 */
public record PodHostPort(String address, int number, String protocol, int containerPort) {
  /** Returns the host ports of a pod's containers and sidecars. */
  public static List<PodHostPort> of(Tree pod) {
    return Pods.lastingContainers(pod)
        .flatMap(container -> container.trees("ports").stream())
        .filter(port -> port.number("hostPort") > 0)
        .map(port ->
            new PodHostPort(
                port.text("hostIP"),
                port.count("hostPort"),
                port.text("protocol"),
                port.count("containerPort")))
        .toList();
  }

  /** Returns whether a pod has a host port that conflicts with this one. */
  public boolean isTakenBy(Tree pod) {
    return of(pod).stream().anyMatch(this::conflictsWith);
  }

  /** Returns whether two ports have the same number and protocol, and an address in common. */
  public boolean conflictsWith(PodHostPort other) {
    return number == other.number
        && protocol.equals(other.protocol)
        && (isOnAll() || other.isOnAll() || address.equals(other.address));
  }

  private boolean isOnAll() {
    return address.isEmpty() || address.equals("0.0.0.0");
  }

  /** Returns the number and the protocol, such as {@code 8080/TCP}. */
  public String withoutAddress() {
    return number + "/" + protocol;
  }

  /** Returns the address, the number and the protocol, such as {@code 10.0.0.1:8080/TCP}. */
  public String socket() {
    return address + ":" + withoutAddress();
  }
}
