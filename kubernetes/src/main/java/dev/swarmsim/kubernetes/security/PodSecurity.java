package dev.swarmsim.kubernetes.security;

import dev.swarmsim.kubernetes.api.ApiError;
import dev.swarmsim.kubernetes.api.FieldErrors;
import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.SimAnnotations;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Rejects the pods that violate the level which their namespace enforces, and warns of workloads
 * whose pods would. Pods that exist keep running. A namespace without labels allows everything.
 */
public record PodSecurity(ObjectCache objects) {
  /** The label of a namespace with the level that it enforces. */
  public static final String ENFORCE = SecurityLevel.PREFIX + "enforce";

  /**
   * Checks a valid write to an object itself, or throws an {@link ApiError}.
   *
   * @param old empty for a new object
   * @return the warnings for the response
   */
  public List<String> admit(ApiKind kind, Tree object, Tree old) {
    if (kind == ApiKind.NAMESPACE) {
      return admitNamespace(object, old);
    }
    Tree pod = kind.podTemplate(object);
    if (pod.isEmpty() || (kind == ApiKind.POD && images(object).equals(images(old)))) {
      return List.of();
    } else if (kind == ApiKind.POD) {
      rejection(object.namespace(), pod)
          .ifPresent(cause -> {
            throw ApiError.forbidden(kind, object.name(), cause);
          });
    }
    return message("would violate", pod, SecurityLevel.warned(namespace(object.namespace())))
        .stream()
        .toList();
  }

  /** Returns why a namespace rejects a pod, or the pods of a template. */
  public Optional<String> rejection(String namespace, Tree pod) {
    return message("violates", pod, SecurityLevel.enforced(namespace(namespace)));
  }

  /** Returns the namespace whose labels count; the empty tree for an exempt one. */
  private Tree namespace(String name) {
    return objects
        .find(ApiKind.NAMESPACE, "", name)
        .filter(one -> !SimAnnotations.isExempt(one))
        .orElse(Tree.EMPTY);
  }

  private static List<String> images(Tree pod) {
    return Pods.allContainers(pod).stream().map(container -> container.text("image")).toList();
  }

  private static Optional<String> message(String verb, Tree pod, SecurityLevel level) {
    return PodStandards.violations(pod, level).stream()
        .map(one -> one.rule() + " (" + one.detail() + ")")
        .reduce((earlier, next) -> earlier + ", " + next)
        .map(all -> "%s PodSecurity \"%s\": %s".formatted(verb, level, all));
  }

  private List<String> admitNamespace(Tree namespace, Tree old) {
    FieldErrors errors = SecurityLevel.errors(namespace);
    if (!errors.toString().equals(SecurityLevel.errors(old).toString())) {
      errors.throwFor(ApiKind.NAMESPACE.resource(), namespace.name());
    }
    SecurityLevel level = SecurityLevel.enforced(namespace);
    if (level.isPrivileged() || !level.mayBeStricterThan(SecurityLevel.enforced(old))) {
      return List.of();
    }
    return SimAnnotations.isExempt(namespace)
        ? List.of(
            "namespace \"%s\" is exempt from Pod Security, and the policy (enforce=%s) will be ignored"
                .formatted(namespace.name(), level))
        : ofExistingPods(namespace.name(), level);
  }

  private List<String> ofExistingPods(String namespace, SecurityLevel level) {
    var podsByRules = new TreeMap<String, List<String>>();
    for (Tree pod : objects.in(ApiKind.POD, namespace)) {
      PodStandards.violations(pod, level).stream()
          .map(PodStandards.Violation::rule)
          .reduce((earlier, next) -> earlier + ", " + next)
          .ifPresent(
              rules -> podsByRules.computeIfAbsent(rules, _ -> new ArrayList<>()).add(pod.name()));
    }
    return podsByRules.isEmpty()
        ? List.of()
        : Stream.concat(
                Stream.of(
                    "existing pods in namespace \"%s\" violate the new PodSecurity enforce level \"%s\""
                        .formatted(namespace, level)),
                podsByRules.entrySet().stream()
                    .map(same -> firstOf(same.getValue()) + ": " + same.getKey())
                    .sorted())
            .toList();
  }

  private static String firstOf(List<String> pods) {
    int others = pods.size() - 1;
    return pods.getFirst()
        + (others == 0 ? "" : " (and " + others + (others == 1 ? " other pod)" : " other pods)"));
  }
}
