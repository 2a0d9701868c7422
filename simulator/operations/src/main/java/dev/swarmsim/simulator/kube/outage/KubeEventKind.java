package dev.swarmsim.simulator.kube.outage;

import dev.swarmsim.simulator.outage.RealEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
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
  POD_LOST("Pod", "NodeNotReady", "");

  private static final Map<String, KubeEventKind> BY_NAME = new TreeMap<>();

  static {
    for (KubeEventKind kind : values()) {
      for (String object : kind.objects.split("\\|", -1)) {
        for (String reason : kind.reasons.split("\\|", -1)) {
          BY_NAME.put(object + " " + reason, kind);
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
    return BY_NAME.get(event.kind());
  }

  /**
   * Returns the values to keep, which end with the last two arguments; empty for any other event.
   */
  static Optional<List<String>> valuesOf(
      String name, String text, String container, String kubelet) {
    if (!BY_NAME.containsKey(name)) {
      return Optional.empty();
    }
    Matcher found = BY_NAME.get(name).message.matcher(text.strip());
    if (!found.find()) {
      return Optional.empty();
    }
    var values = new ArrayList<String>();
    for (int i = 1; i <= found.groupCount(); i++) {
      values.add(Objects.requireNonNullElse(found.group(i), ""));
    }
    values.addAll(List.of(container, kubelet));
    return Optional.of(values);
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
            : String.join(" ", event.values().subList(0, event.values().size() - 2));
    return (event.kind().replace(" ", " " + event.object() + ": ") + " " + details).strip();
  }
}
