package dev.swarmsim.simulator.advice.audit;

import dev.swarmsim.simulator.advice.assumption.HarmWaiver;
import dev.swarmsim.simulator.advice.rehearsal.RehearsalException;
import dev.swarmsim.simulator.base.text.Suggestions;
import dev.swarmsim.simulator.base.text.Wildcards;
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
    if (rules.stream().noneMatch(id -> Wildcards.match(rule, id))) {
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
    return Wildcards.match(rule, weakness.rule().id())
        && Wildcards.match(subject, weakness.subject());
  }

  /** Returns whether it can match a finding that only the everyday events show. */
  boolean needsEvents() {
    return Stream.of(HarmRule.values()).anyMatch(one -> Wildcards.match(rule, one.id()));
  }

  /** Returns what a waiver of these findings means to the other commands. */
  HarmWaiver asWaiver(String line) {
    return new HarmWaiver(rule, subject, line);
  }

  @Override
  public String toString() {
    return text;
  }
}
