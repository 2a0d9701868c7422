package dev.swarmsim.simulator.kube.diagram;

import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.kube.node.PodHost;

/** The names under which pods and workloads are drawn. */
public final class PodNames {
  private PodNames() {}

  /**
   * Returns what tells a pod from the others of its workload: the end of its name, or nothing for a
   * single pod.
   */
  public static String slot(Tree pod) {
    return pod.name().equals(PodHost.workload(pod))
        ? ""
        : pod.name().substring(pod.name().lastIndexOf('-') + 1).replace('.', '-');
  }

  /** Returns a name, after its namespace unless that is the default one. */
  public static String qualified(String namespace, String name) {
    return namespace.equals("default") ? name : namespace + "/" + name;
  }

  /** Returns the {@linkplain #qualified qualified} name of a pod's workload. */
  public static String workload(Tree pod) {
    // A static pod belongs to its node, and has the node's name as a suffix.
    String suffix = "-" + Pods.node(pod);
    return qualified(
        pod.namespace(),
        ApiKind.NODE.controls(pod) && pod.name().endsWith(suffix)
            ? pod.name().substring(0, pod.name().length() - suffix.length())
            : PodHost.workload(pod));
  }
}
