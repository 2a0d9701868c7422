package dev.swarmsim.kubernetes.object;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/** Facts about a pod. */
public final class Pods {
  /** The annotation of a mirror pod. Its value is the uid of the static pod. */
  public static final String MIRROR = "kubernetes.io/config.mirror";

  private Pods() {}

  /** Returns whether a pod only shows a static pod, which a kubelet runs from a file. */
  public static boolean isMirror(Tree pod) {
    return pod.annotations().get(MIRROR) != null;
  }

  public static String node(Tree pod) {
    return pod.text("spec.nodeName");
  }

  public static String phase(Tree pod) {
    return pod.text("status.phase");
  }

  /** Returns whether all containers have ended for good. */
  public static boolean isFinished(Tree pod) {
    String phase = phase(pod);
    return phase.equals("Succeeded") || phase.equals("Failed");
  }

  /** Returns whether the pod counts as a replica: it is neither finished nor deleted. */
  public static boolean isActive(Tree pod) {
    return !isFinished(pod) && !pod.isDeleting();
  }

  public static boolean isReady(Tree pod) {
    return Conditions.holds(pod, "Ready");
  }

  /**
   * Returns from when a pod has been ready for long enough; {@code Long.MAX_VALUE} if it is not
   * ready.
   */
  public static long availableAtNanos(Tree pod, long minReadySeconds) {
    if (!isReady(pod)) {
      return Long.MAX_VALUE;
    }
    return minReadySeconds == 0
        ? 0
        : Times.parse(Conditions.find(pod, "Ready").text("lastTransitionTime"))
            + Times.seconds(minReadySeconds);
  }

  /** Returns the init containers, then the others. */
  public static List<Tree> allContainers(Tree pod) {
    List<Tree> init = pod.trees("spec.initContainers");
    List<Tree> main = pod.trees("spec.containers");
    return init.isEmpty() ? main : Stream.concat(init.stream(), main.stream()).toList();
  }

  /** Returns whether an init container keeps running beside the others. */
  public static boolean isSidecar(Tree container) {
    return container.text("restartPolicy").equals("Always");
  }

  /** Returns the containers that run as long as the pod: the main ones, then the sidecars. */
  public static Stream<Tree> lastingContainers(Tree pod) {
    return Stream.concat(
        pod.trees("spec.containers").stream(),
        pod.trees("spec.initContainers").stream().filter(Pods::isSidecar));
  }

  /**
   * Returns what the pod needs at its peak, by resource. An amount of the pod itself replaces those
   * of its containers, and its overhead is added.
   *
   * @param part {@code requests} or {@code limits}
   */
  public static SortedMap<String, Quantity> resources(Tree pod, String part) {
    var running = new TreeMap<String, Quantity>();
    var peak = new TreeMap<String, Quantity>();
    BinaryOperator<Quantity> larger = BinaryOperator.maxBy(Comparator.naturalOrder());
    for (Tree container : pod.trees("spec.initContainers")) {
      SortedMap<String, Quantity> meanwhile =
          isSidecar(container) ? running : new TreeMap<>(running);
      add(meanwhile, container.tree("resources").tree(part));
      meanwhile.forEach((name, amount) -> peak.merge(name, amount, larger));
    }
    pod.trees("spec.containers")
        .forEach(container -> add(running, container.tree("resources").tree(part)));
    running.forEach((name, amount) -> peak.merge(name, amount, larger));
    Tree own = pod.tree("spec.resources").tree(part);
    own.keys().forEach(peak::remove);
    add(peak, own);
    // Overhead sets no limit where there is none.
    add(
        peak,
        pod.tree("spec.overhead")
            .mapValues((name, amount) ->
                part.equals("requests") || peak.containsKey(name) ? amount : null));
    return peak;
  }

  private static void add(SortedMap<String, Quantity> sums, Tree amounts) {
    amounts
        .keys()
        .forEach(name -> sums.merge(name, Quantity.parse(amounts.value(name)), Quantity::plus));
  }

  /**
   * Returns the number of a container's port that is given by number or name; 0 if there is none.
   */
  public static int port(List<Tree> containers, Object port) {
    if (port instanceof Long number) {
      return number.intValue();
    }
    return containers.stream()
        .flatMap(container -> container.trees("ports").stream())
        .filter(one -> one.text("name").equals(port))
        .mapToInt(one -> one.count("containerPort"))
        .findFirst()
        .orElse(0);
  }

  /** Returns the number of a pod's port, whose name counts only with its protocol; else 0. */
  public static int port(Tree pod, Object port, String protocol) {
    if (port instanceof Long number) {
      return number.intValue();
    }
    return lastingContainers(pod)
        .flatMap(container -> container.trees("ports").stream())
        .filter(
            one -> one.text("name").equals(port) && one.text("protocol", "TCP").equals(protocol))
        .mapToInt(one -> one.count("containerPort"))
        .findFirst()
        .orElse(0);
  }

  /**
   * Returns the security settings of a container, with those of its pod that it does not replace.
   */
  public static Tree securityContext(Tree pod, Tree container) {
    return pod.tree("spec.securityContext").putAll(container.tree("securityContext"));
  }

  /** Returns the name of the port that a probe asks for, if its container has no such port. */
  public static Optional<String> unknownPort(Tree container, Tree probe) {
    String name = probe.text("httpGet.port", probe.text("tcpSocket.port"));
    return Optional.of(name).filter(_ -> !name.isEmpty() && port(List.of(container), name) == 0);
  }

  /** Returns the names of the pod's volume claims. */
  public static List<String> claims(Tree pod) {
    return pod.trees("spec.volumes").stream()
        .map(volume -> volume.text("persistentVolumeClaim.claimName"))
        .filter(name -> !name.isEmpty())
        .toList();
  }

  /** Sets a condition that refers to the pod's current generation. */
  public static Tree withCondition(Tree pod, Tree condition, long nowNanos) {
    return Conditions.set(
        pod, condition.put("observedGeneration", pod.at("metadata.generation")), nowNanos);
  }

  /** Marks a pod that is about to be deleted by the cluster and not by its owner. */
  public static Tree disrupted(Tree pod, String reason, String message, long nowNanos) {
    return withCondition(pod, Conditions.of("DisruptionTarget", true, reason, message), nowNanos);
  }

  /** Returns whether helm waits for a pod to end, as for a test. */
  public static boolean isHelmHook(Tree pod) {
    return pod.annotations().get("helm.sh/hook") != null
        && !pod.text("spec.restartPolicy").equals("Always");
  }
}
