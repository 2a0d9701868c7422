package dev.swarmsim.simulator.advice.audit;

import java.util.List;
import java.util.Optional;

/** A kind of weakness. Each orchestrator has a table of them. */
public interface AuditRule {
  /** Returns the name in reports and waivers, such as {@code no-room}. */
  String id();

  /** Returns what it finds, in sentences, of which the first can stand alone. */
  String description();

  /** Returns the harms whose cause its findings name. */
  RuleScope scope();

  /** Returns the kind of its subjects, if its scope is {@link RuleScope#NAMED}. */
  default String subjectKind() {
    return "";
  }

  /** Returns one text for several subjects; empty if each finding gets its own entry. */
  Optional<String> summary(List<String> subjects);

  /**
   * Returns whether its entries limit the findings of all rules, so that {@code --only} keeps them.
   */
  default boolean concernsAll() {
    return false;
  }
}
