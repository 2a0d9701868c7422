package dev.swarmsim.simulator.advice.kube.outage;

import dev.swarmsim.simulator.advice.outage.RealEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The table of the events that an import reads. The groups of a message become an event's values.
 */
enum KubeEventKind {
  NODE_NOT_READY("Node", "NodeNotReady", ""),
  NODE_READY("Node", "NodeReady", ""),
  KUBELET_STARTED("Node", "Starting", "Starting kubelet"),
  REBOOTED("Node", "Rebooted", ""),
  CORDONED("Node", "NodeNotSchedulable", ""),
  UNCORDONED("Node", "NodeSchedulable", ""),
  NODE_REMOVED("Node", "RemovingNode", ""),
  NEW_LEADER("Lease|Endpoints", "LeaderElection", "became leader"),

  /**
   * The direction, the replica set, its old size, its new size, and in Kubernetes 1.25 to 1.31 its
   * old size.
   */
  SCALED(
      "Deployment",
      "ScalingReplicaSet",
      "Scaled (up|down) replica set (\\S+) (?:from (\\d{1,6}) )?to (\\d{1,6})(?: from"
          + " (\\d{1,6}))?$"),

  /** The name of the pod. */
  POD_CREATED("StatefulSet", "SuccessfulCreate", "(?i)create Pod (\\S+-\\d{1,6}) "),

  /** The name of the pod. */
  POD_DELETED("StatefulSet|ReplicaSet|DaemonSet", "SuccessfulDelete", "(?i)deleted? pod:? (\\S+)"),

  /** The node. */
  SCHEDULED("Pod", "Scheduled", " to (\\S+)$"),

  /** The image. */
  PULL("Pod", "Pulling|Pulled", "image \"([^\"]+)\""),

  /** The image. */
  PULL_FAILED("Pod", "Failed|BackOff", "pull(?:ing)? image \"([^\"]+)\""),
  STARTED("Pod", "Started", ""),
  STOPPED("Pod", "Killing", "^(?:Stopping|Killing) container"),
  POD_LOST("Pod", "NodeNotReady", ""),
  SANDBOX_LOST("Pod", "SandboxChanged", ""),
  DISPLACED("Pod", "Preempted|TaintManagerEviction", "^(?!Cancelling)"),
  CRASH_LOOP("Pod", "BackOff", "restarting failed"),
  START_FAILED("Pod", "Failed", "OCI runtime|failed to create containerd task"),
  /** The kind of probe. */
  PROBE_FAILED("Pod", "Unhealthy", "(Readiness|Liveness|Startup) probe"),
  /** The kind of probe. */
  PROBE_KILL("Pod", "Killing", "failed (liveness|startup) probe"),
  /** What most likely keeps it from a node. */
  UNSCHEDULABLE(
      "Pod",
      "FailedScheduling",
      "(?s)^(?:.*?Insufficient (cpu|memory)|(?!.*(?:anti-affinity|free ports)).*?(selector)|)"),
  /** The kind and the name of the object. */
  MISSING_OBJECT("Pod", "Failed|FailedMount", "(configmap|secret) \"([a-z0-9.-]+)\" not found"),
  /** The key, and the kind and the name of its object. */
  MISSING_KEY("Pod", "Failed", "find key ([\\w.-]+) in (ConfigMap|Secret) [^/]+/([a-z0-9.-]+)"),
  /** Any other event of the type Warning. */
  WARNING("", "", "");

  /** The number of values after the groups: the kind, a uid, the container and the kubelet. */
  private static final int COMMON_VALUES = 4;

  private static final Map<String, List<KubeEventKind>> BY_NAME = new TreeMap<>();

  static {
    for (KubeEventKind kind : values()) {
      for (String object : kind.objects.split("\\|", -1)) {
        for (String reason : kind.reasons.split("\\|", -1)) {
          BY_NAME.computeIfAbsent(object + " " + reason, _ -> new ArrayList<>()).add(kind);
        }
      }
    }
  }

  private final String objects;
  private final String reasons;
  private final Pattern message;

  KubeEventKind(String objects, String reasons, String message) {
    this.objects = objects;
    this.reasons = reasons;
    this.message = Pattern.compile(message);
  }

  static KubeEventKind of(RealEvent event) {
    return valueOf(event.value(event.values().size() - COMMON_VALUES));
  }

  boolean has(RealEvent event) {
    return of(event) == this;
  }

  /** Returns the first values of an event, up to its kind; none if the import does not read it. */
  static List<String> valuesOf(String name, String text, boolean warning) {
    var values = new ArrayList<String>();
    for (KubeEventKind kind : BY_NAME.getOrDefault(name, List.of())) {
      Matcher found = kind.message.matcher(text.strip());
      if (found.find()) {
        for (int i = 1; i <= found.groupCount(); i++) {
          values.add(Objects.requireNonNullElse(found.group(i), ""));
        }
        values.add(kind.name());
        return values;
      }
    }
    // The message of a warning is not kept, because it can quote a program.
    return warning ? List.of(WARNING.name()) : values;
  }

  static boolean isWarning(RealEvent event) {
    return switch (of(event)) {
      case POD_LOST,
          CRASH_LOOP,
          START_FAILED,
          PROBE_FAILED,
          UNSCHEDULABLE,
          MISSING_OBJECT,
          WARNING ->
          true;
      default -> reason(event).equals("Failed");
    };
  }

  static String reason(RealEvent event) {
    return event.kind().substring(event.kind().indexOf(' ') + 1);
  }

  /** Returns what tells apart the pods of a stateful set that have one name; may be empty. */
  static String uid(RealEvent event) {
    return event.value(event.values().size() - 3);
  }

  /** Returns the container that an event is about; may be empty. */
  static String container(RealEvent event) {
    return event.value(event.values().size() - 2);
  }

  /** Returns the node whose kubelet has reported an event; empty for another component. */
  static String kubelet(RealEvent event) {
    return event.values().getLast();
  }

  /** Returns the key of an object that an event's message names, such as a pod. */
  static String key(RealEvent event, int value) {
    return event.object().substring(0, event.object().indexOf('/') + 1) + event.value(value);
  }

  /** Returns an event as in {@code Node w1: NodeNotReady}. */
  static String evidence(RealEvent event) {
    String details =
        of(event) == SCALED
            ? event.value(1) + " " + event.value(0) + " to " + event.value(3)
            : String.join(" ", event.values().subList(0, event.values().size() - COMMON_VALUES));
    return (event.kind().replaceFirst("(?s) .*", " ")
            + event.object()
            + ": "
            + reason(event)
            + " "
            + details)
        .strip();
  }
}
