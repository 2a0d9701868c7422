package dev.swarmsim.simulator.advice.kube.harm;

import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.proxy.NetworkPolicies;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeWorkload;
import java.util.List;

/** A ready endpoint of a service: a pod, and the port to which the proxy forwards. */
record ServiceEnd(Tree pod, KubeWorkload workload, String protocol, int port) {
  /** Returns the port with its protocol, such as {@code 80/TCP}. */
  String target() {
    return port + "/" + protocol;
  }

  /** Returns the ports that the pod declares, in the form of {@link #target}. */
  List<String> declared() {
    return Pods.lastingContainers(pod)
        .flatMap(container -> container.trees("ports").stream())
        .map(one -> one.count("containerPort") + "/" + one.text("protocol"))
        .toList();
  }

  boolean isDeclared() {
    return declared().contains(target());
  }

  /** Returns whether the network policies let any client reach it. */
  boolean isOpen(NetworkPolicies policies) {
    return pod.flag("spec.hostNetwork") || !policies.closes(pod, protocol, port);
  }
}
