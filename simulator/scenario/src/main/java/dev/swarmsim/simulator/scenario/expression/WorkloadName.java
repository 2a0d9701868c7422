package dev.swarmsim.simulator.scenario.expression;

import java.util.List;
import java.util.Optional;

/**
 * The name of a workload or a pod as a user writes it: {@code web} or {@code prod/web}.
 *
 * @param namespace empty for a bare name, which matches in all namespaces
 */
public record WorkloadName(Optional<String> namespace, String name) {
  /** Start of the warning about a name that matches several objects. */
  public static final String AMBIGUOUS = "warning: ambiguous name ";

  /** Splits a text at its first slash. */
  public static WorkloadName of(String text) {
    int slash = text.indexOf('/');
    return new WorkloadName(
        slash < 0 ? Optional.empty() : Optional.of(text.substring(0, slash)),
        text.substring(slash + 1));
  }

  /** Returns whether it can match an object of a namespace. */
  public boolean appliesTo(String other) {
    return namespace.isEmpty() || namespace.get().equals(other);
  }

  /**
   * Returns the warning about this name.
   *
   * @param consequence what it is taken to mean, and what to do
   */
  public String ambiguity(List<String> candidates, String consequence) {
    return AMBIGUOUS
        + "\"%s\" matches %s; %s".formatted(this, TokenStream.list(candidates), consequence);
  }

  @Override
  public String toString() {
    return namespace.map(prefix -> prefix + "/").orElse("") + name;
  }
}
