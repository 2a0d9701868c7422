package dev.swarmsim.kubernetes.security;

import dev.swarmsim.kubernetes.api.FieldErrors;
import dev.swarmsim.kubernetes.object.Tree;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A level of the Pod Security Standards, in one of their versions.
 *
 * @param version {@code latest}, or a version of Kubernetes such as {@code v1.25}
 */
record SecurityLevel(String name, String version) {
  static final String PREFIX = "pod-security.kubernetes.io/";
  private static final List<String> NAMES = List.of("privileged", "baseline", "restricted");
  private static final Pattern VERSION = Pattern.compile("latest|v1\\.(0|[1-9][0-9]{0,17})");

  /** Returns what a namespace enforces. A level that does not exist counts as the strictest. */
  static SecurityLevel enforced(Tree namespace) {
    String name = label(namespace, "enforce").orElse(NAMES.getFirst());
    return new SecurityLevel(
        NAMES.contains(name) ? name : NAMES.getLast(), version(namespace, "enforce"));
  }

  /** Returns what a namespace warns of; by default, what it enforces. */
  static SecurityLevel warned(Tree namespace) {
    String mode = label(namespace, "warn").isPresent() ? "warn" : "enforce";
    return new SecurityLevel(
        label(namespace, mode).filter(NAMES::contains).orElse(NAMES.getFirst()),
        version(namespace, label(namespace, "warn-version").isPresent() ? "warn" : mode));
  }

  private static Optional<String> label(Tree namespace, String key) {
    return Optional.ofNullable((String) namespace.labels().get(PREFIX + key));
  }

  private static String version(Tree namespace, String mode) {
    return label(namespace, mode + "-version").filter(VERSION.asMatchPredicate()).orElse("latest");
  }

  /** Returns what is invalid in the labels of a namespace. */
  static FieldErrors errors(Tree namespace) {
    var errors = new FieldErrors();
    for (String mode : List.of("enforce", "audit", "warn")) {
      String path = "metadata.labels[" + PREFIX + mode;
      label(namespace, mode)
          .filter(name -> !NAMES.contains(name))
          .ifPresent(name ->
              errors.invalid(path + "]", name, "must be one of " + String.join(", ", NAMES)));
      label(namespace, mode + "-version")
          .filter(VERSION.asMatchPredicate().negate())
          .ifPresent(
              text -> errors.invalid(path + "-version]", text, "must be \"latest\" or \"v1.x\""));
    }
    return errors;
  }

  boolean isPrivileged() {
    return name.equals(NAMES.getFirst());
  }

  /** Returns whether this version has the rules that came with Kubernetes 1.MINOR. */
  boolean since(int minor) {
    return version.equals("latest") || Long.parseLong(version.substring("v1.".length())) >= minor;
  }

  /** The same for a rule that only the level {@code restricted} has. */
  boolean restrictsSince(int minor) {
    return name.equals(NAMES.getLast()) && since(minor);
  }

  /** Returns whether this level may reject a pod that another one allows. */
  boolean mayBeStricterThan(SecurityLevel other) {
    return !version.equals(other.version) || NAMES.indexOf(name) > NAMES.indexOf(other.name);
  }

  @Override
  public String toString() {
    return name + ":" + version;
  }
}
