package dev.swarmsim.kubernetes.controller;

import dev.swarmsim.kubernetes.object.Tree;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rule of a job's {@code podFailurePolicy} that a failed pod matches.
 *
 * @param action Count, Ignore, FailIndex or FailJob
 */
record JobFailureRule(String action, String message) {
  /** Returns the first matching rule. Without one, the failure counts. */
  static JobFailureRule matching(Tree job, Tree pod) {
    List<Tree> rules = job.trees("spec.podFailurePolicy.rules");
    for (int i = 0; i < rules.size(); i++) {
      Tree rule = rules.get(i);
      Optional<String> cause =
          rule.has("onExitCodes")
              ? exitCode(rule.tree("onExitCodes"), pod)
              : condition(rule.trees("onPodConditions"), pod);
      if (cause.isPresent()) {
        String action = rule.text("action");
        return new JobFailureRule(
            action, "%s matching %s rule at index %d".formatted(cause.get(), action, i));
      }
    }
    return new JobFailureRule("Count", "");
  }

  boolean counts() {
    return !action.equals("Ignore");
  }

  /** Returns the statuses of a pod's containers, then those of its init containers. */
  static Stream<Tree> statuses(Tree pod) {
    return Stream.of("status.containerStatuses", "status.initContainerStatuses")
        .flatMap(path -> pod.trees(path).stream());
  }

  private static Optional<String> exitCode(Tree pattern, Tree pod) {
    for (Tree status : statuses(pod).toList()) {
      String name = status.text("name");
      long code = status.number("state.terminated.exitCode");
      boolean listed = pattern.get("values") instanceof List<?> values && values.contains(code);
      if (code != 0
          && pattern.text("containerName", name).equals(name)
          && listed == pattern.text("operator").equals("In")) {
        return Optional.of(
            "Container %s for pod %s failed with exit code %d".formatted(name, pod.key(), code));
      }
    }
    return Optional.empty();
  }

  private static Optional<String> condition(List<Tree> patterns, Tree pod) {
    return pod.trees("status.conditions").stream()
        .filter(condition ->
            patterns.stream()
                .anyMatch(one ->
                    one.text("type").equals(condition.text("type"))
                        && one.text("status", "True").equals(condition.text("status"))))
        .map(condition -> "Pod %s has condition %s".formatted(pod.key(), condition.text("type")))
        .findFirst();
  }
}
