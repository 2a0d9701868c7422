package dev.swarmsim.simulator.audit;

import dev.swarmsim.simulator.rehearsal.RehearsalException;
import dev.swarmsim.simulator.text.Suggestions;
import java.util.List;
import java.util.stream.Stream;

/**
 * Selects findings by {@code RULE} or {@code RULE:SUBJECT}, in which {@code *} matches any text.
 */
public final class FindingPattern {
  private final String text;
  private final String rule;
  private final String subject;

  /**
   * Parses a pattern for the rules of an orchestrator.
   *
   * @throws RehearsalException if it matches no rule
   */
  public FindingPattern(String text, List<? extends AuditRule> table) {
    String[] parts = text.split(":", 2);
    this.text = text;
    this.rule = parts[0];
    this.subject = parts.length == 1 ? "*" : parts[1];
    List<String> rules = table.stream().map(AuditRule::id).toList();
    if (rules.stream().noneMatch(id -> matches(rule, id))) {
      throw new RehearsalException(
          "there is no rule \"%s\"; %s"
              .formatted(
                  rule,
                  Suggestions.nearest(rule, rules)
                      .map(near -> "did you mean " + near + "?")
                      .orElse("the rules are " + String.join(", ", rules))));
    }
  }

  boolean matches(Weakness weakness) {
    return matches(rule, weakness.rule().id()) && matches(subject, weakness.subject());
  }

  /** Returns whether it can match a finding that only the everyday events show. */
  boolean needsEvents() {
    return Stream.of(HarmRule.values()).anyMatch(one -> matches(rule, one.id()));
  }

  private static boolean matches(String pattern, String name) {
    String[] parts = pattern.split("\\*", -1);
    if (parts.length == 1 || !name.startsWith(parts[0])) {
      return pattern.equals(name);
    }
    int next = parts[0].length();
    for (int i = 1; i < parts.length - 1; i++) {
      int found = name.indexOf(parts[i], next);
      if (found < 0) {
        return false;
      }
      next = found + parts[i].length();
    }
    return name.substring(next).endsWith(parts[parts.length - 1]);
  }

  @Override
  public String toString() {
    return text;
  }
}
