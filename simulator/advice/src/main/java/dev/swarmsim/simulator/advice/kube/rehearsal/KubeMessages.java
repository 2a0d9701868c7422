package dev.swarmsim.simulator.advice.kube.rehearsal;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.scheduling.NodeObstacle;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.harm.HarmCause;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Words the messages of Kubernetes' scheduler, kubelet and API server for the advice. */
public final class KubeMessages {
  private static final Pattern CLAIM = Pattern.compile("claim \"([^\"]+)\"");
  private static final Pattern SECRET = Pattern.compile("(?:^secret \"| in Secret [^/]+/)([^\"]+)");

  /** What a rejection says of the single pod, such as its requests. */
  private static final Pattern DETAILS =
      Pattern.compile("(, requested: |(?<=\"): |: must specify ).*");

  private KubeMessages() {}

  /** Words why a pod has no node, without the part on preemption. */
  public static Harm.Reason ofScheduler(Tree pod, String message) {
    String filters = NodeObstacle.filtersOf(message).replaceFirst("\\.$", "");
    HarmCause cause = HarmCause.OTHER;
    if (NodeObstacle.lacksRoom(filters)) {
      cause = HarmCause.NO_ROOM;
    } else if (filters.contains("nodes are available")
        || filters.startsWith("no node is available")) {
      cause = HarmCause.NO_PLACE;
    }
    Harm.Reason reason = Harm.Reason.of(cause, filters);
    Matcher claim = CLAIM.matcher(filters);
    return claim.find() ? reason.naming("claim", pod.namespace() + "/" + claim.group(1)) : reason;
  }

  /** Classifies why a container cannot be created. */
  static Harm.Reason ofKubelet(Tree pod, String message) {
    String text = message.replaceFirst("pod: \"[^\"]*\", ", "");
    Matcher secret = SECRET.matcher(text);
    return secret.find()
        ? reason(HarmCause.SECRET, text).naming("secret", pod.namespace() + "/" + secret.group(1))
        : reason(HarmCause.OTHER, text);
  }

  /** Classifies why the API server rejects a pod. */
  static Harm.Reason ofAdmission(String message) {
    String text = message.replaceFirst("^pods \"[^\"]*\" is forbidden: ", "");
    return reason(
        text.contains(" quota: ") ? HarmCause.QUOTA : HarmCause.OTHER,
        "its pods are rejected: " + text);
  }

  private static Harm.Reason reason(HarmCause cause, String text) {
    return Harm.Reason.of(cause, text).withGist(DETAILS.matcher(text).replaceFirst(""));
  }
}
