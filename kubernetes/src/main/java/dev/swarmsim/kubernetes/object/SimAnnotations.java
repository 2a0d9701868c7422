package dev.swarmsim.kubernetes.object;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The annotations by which users say what programs do, since the simulation does not run them.
 *
 * <p>{@code exits} and {@code health} belong on a pod or its template, and apply to its ordinary
 * containers. With the suffix {@code .NAME} they apply to that container, of any sort.
 */
public final class SimAnnotations {
  public static final String EXITS = "swarmsim.dev/exits";
  public static final String HEALTH = "swarmsim.dev/health";
  public static final String CPU_LOAD = "swarmsim.dev/cpu-load";
  public static final String MEMORY_LOAD = "swarmsim.dev/memory-load";

  /** How long it takes to attach or detach a disk: on its volume, its class or its driver. */
  public static final String ATTACH_TIME = "swarmsim.dev/attach-time";

  /**
   * With the value {@code exempt} on a namespace, stands for an exemption in the API server's
   * configuration.
   */
  public static final String POD_SECURITY = "swarmsim.dev/pod-security";

  private static final String TIME = "([0-9]{1,6})([smh])";
  private static final Pattern EXIT =
      Pattern.compile("never|(25[0-5]|2[0-4][0-9]|1?[0-9]{1,2})(?: after " + TIME + ")?");
  private static final Pattern DURATION = Pattern.compile("(" + TIME + ")");
  private static final Pattern PROBES =
      Pattern.compile("(?:(?:readiness|liveness|startup) )?(passes|fails)(?: after " + TIME + ")?");

  /**
   * How a container ends.
   *
   * @param afterNanos since its start; {@code Long.MAX_VALUE} for never
   */
  public record Exit(int code, long afterNanos) {}

  private SimAnnotations() {}

  private static String value(Tree pod, String key, String container) {
    if (pod.annotations().isEmpty()) {
      return "";
    }
    return pod.annotations().get(key + "." + container) instanceof String own
        ? own
        : pod.trees("spec.containers").stream().anyMatch(one -> one.text("name").equals(container))
            ? pod.annotations().value(key)
            : "";
  }

  /** Returns the exit that a pod prescribes for a container. */
  public static Optional<Exit> exit(Tree pod, String container) {
    Matcher parts = EXIT.matcher(value(pod, EXITS, container));
    if (!parts.matches()) {
      return Optional.empty();
    }
    return Optional.of(
        parts.group(1) == null
            ? new Exit(0, Long.MAX_VALUE)
            : new Exit(Integer.parseInt(parts.group(1)), nanos(parts)));
  }

  /** Returns whether the probes of a container of some age pass, if the pod prescribes that. */
  public static Optional<Boolean> passes(Tree pod, String container, String probe, long ageNanos) {
    Matcher parts = health(pod, container, probe);
    return parts.matches()
        ? Optional.of(parts.group(1).equals("passes") == (ageNanos >= nanos(parts)))
        : Optional.empty();
  }

  /**
   * Returns for how long the probes of a container of some age pass, if the pod prescribes that.
   */
  public static Optional<Long> passesForNanos(
      Tree pod, String container, String probe, long ageNanos) {
    Matcher parts = health(pod, container, probe);
    if (!parts.matches()) {
      return Optional.empty();
    } else if (parts.group(1).equals("passes")) {
      return Optional.of(ageNanos >= nanos(parts) ? Long.MAX_VALUE : 0);
    }
    return Optional.of(Math.max(0, nanos(parts) - ageNanos));
  }

  private static long nanos(Matcher parts) {
    return parts.group(2) == null
        ? 0
        : Times.seconds(
            Long.parseLong(parts.group(2))
                * switch (parts.group(3)) {
                  case "h" -> 3600;
                  case "m" -> 60;
                  default -> 1;
                });
  }

  /** Returns a matcher that fails if the annotation names another kind of probe. */
  private static Matcher health(Tree pod, String container, String probe) {
    String value = value(pod, HEALTH, container);
    boolean applies =
        value.startsWith(probe) || value.startsWith("passes") || value.startsWith("fails");
    return PROBES.matcher(applies ? value : "");
  }

  /** Returns the load in an annotation of an object; empty if there is no valid one. */
  public static Optional<Quantity> load(Tree object, String key) {
    try {
      return Optional.of(object.annotations().value(key))
          .filter(text -> !text.isEmpty() && !text.startsWith("-"))
          .map(Quantity::parse);
    } catch (IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }

  /** Returns the time in an object's {@link #ATTACH_TIME}; empty if there is no valid one. */
  public static Optional<Long> attachNanos(Tree object) {
    return Optional.of(DURATION.matcher(object.annotations().value(ATTACH_TIME)))
        .filter(Matcher::matches)
        .map(SimAnnotations::nanos);
  }

  /** Returns whether a namespace is exempt from Pod Security. */
  public static boolean isExempt(Tree namespace) {
    return namespace.annotations().value(POD_SECURITY).equals("exempt");
  }

  /** Returns a warning for each of these annotations that is invalid or misplaced in an object. */
  public static List<String> warnings(Tree object) {
    var warnings = new ArrayList<String>();
    check(object, object.text("kind").equals("Pod"), warnings);
    check(object.tree("spec.template"), true, warnings);
    check(object.tree("spec.jobTemplate.spec.template"), true, warnings);
    return warnings;
  }

  private static void check(Tree holder, boolean isPod, List<String> warnings) {
    for (String key : holder.annotations().keys()) {
      if (key.startsWith("swarmsim.dev/")) {
        problem(holder, key, isPod)
            .ifPresent(
                problem -> warnings.add("the annotation " + key + " has no effect: " + problem));
      }
    }
  }

  private static Optional<String> problem(Tree holder, String key, boolean isPod) {
    if (key.equals(CPU_LOAD) || key.equals(MEMORY_LOAD)) {
      return Optional.of("write a quantity, such as 500m or 1Gi")
          .filter(_ -> load(holder, key).isEmpty());
    } else if (key.equals(ATTACH_TIME)) {
      return holder.text("kind").matches("PersistentVolume|StorageClass|CSIDriver")
          ? Optional.of("write a time in whole s, m or h, such as 30s")
              .filter(_ -> attachNanos(holder).isEmpty())
          : Optional.of("put it on a PersistentVolume, a StorageClass or a CSIDriver");
    } else if (key.equals(POD_SECURITY)) {
      return Optional.of("put it on a namespace, with the value exempt")
          .filter(_ -> !holder.text("kind").equals("Namespace") || !isExempt(holder));
    }
    String[] name = key.substring(key.indexOf('/') + 1).split("\\.", 2);
    String value = holder.annotations().value(key);
    if (!name[0].matches("exits|health")) {
      return Optional.of(
          "swarmsim knows exits, health, cpu-load, memory-load, attach-time and pod-security");
    } else if (!isPod) {
      return Optional.of("put it on a pod, or on the template of pods");
    } else if (name.length > 1
        && Pods.allContainers(holder).stream().noneMatch(one -> one.text("name").equals(name[1]))) {
      return Optional.of("there is no container " + name[1]);
    }
    return name[0].equals("exits")
        ? Optional.of("write never, an exit code, or a code and a time as in '1 after 30s'")
            .filter(_ -> !EXIT.matcher(value).matches())
        : Optional.of(
                "write passes or fails, also with a probe or a time, as in 'readiness passes after"
                    + " 30s'")
            .filter(_ -> !PROBES.matcher(value).matches());
  }
}
