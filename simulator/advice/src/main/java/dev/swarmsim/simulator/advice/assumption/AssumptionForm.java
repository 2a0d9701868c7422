package dev.swarmsim.simulator.advice.assumption;

import java.util.List;
import java.util.regex.Pattern;

/** The table of the lines that a user can state. A word in capitals stands for an argument. */
public enum AssumptionForm {
  WEBHOOK("assume webhook NAMES admits"),
  POLICY("assume policy NAMES admits"),
  REPLACES("assume operator NAMES replaces its pods"),
  LIFTS("assume operator NAMES lifts its budgets"),
  FINALIZER("assume finalizer NAMES is removed"),
  GROWS("assume node group LABEL grows to NUMBER nodes"),
  NONE("assume there are no other NAMES"),
  UNSAVED("assume unsaved NAMES do not matter"),
  DISPOSABLE("assume data in NAMES is disposable"),
  MATTERS("assume data in NAMES matters"),
  SINGLE_WRITER("assume data in NAMES needs a single writer"),
  SEVERAL_WRITERS("assume data in NAMES allows several writers"),
  SHARED_PATH("assume path NAMES is shared by all nodes"),
  HARMLESS("assume no harm from TEXT"),
  GAP_IN("tolerate gaps in NAMES of TIME"),
  GAP("tolerate gaps of TIME");

  private final String template;
  private final Pattern pattern;

  AssumptionForm(String template) {
    this.template = template;
    this.pattern =
        Pattern.compile(
            template
                .replace("other ", "(?:other )?")
                .replace("NAMES", "([^ ,]++(?: ?, ?[^ ,]++)*+)")
                .replace("LABEL", "(\\*|[^ =]++=\\S*+)")
                .replace("NUMBER", "(\\d{1,4})")
                .replaceAll("TEXT|TIME", "(.+)"),
            Pattern.CASE_INSENSITIVE);
  }

  String template() {
    return template;
  }

  Pattern pattern() {
    return pattern;
  }

  /** Returns whether its first argument is a list. */
  boolean takesNames() {
    return template.contains("NAMES");
  }

  /** Returns whether it adds something to the simulation, and does not just end a doubt. */
  public boolean changesCopy() {
    return this == REPLACES || this == LIFTS || this == FINALIZER || this == GROWS;
  }

  /** Returns whether it names directories of workloads. */
  boolean namesDirectories() {
    return this == DISPOSABLE
        || this == MATTERS
        || this == SINGLE_WRITER
        || this == SEVERAL_WRITERS;
  }

  /** Returns whether it can hold for any orchestrator. */
  public boolean isGeneral() {
    return namesDirectories()
        || this == SHARED_PATH
        || this == HARMLESS
        || this == GAP
        || this == GAP_IN;
  }

  /** Returns the assumption of this form with some arguments. */
  public Assumption of(String... arguments) {
    return new Assumption(this, List.of(arguments));
  }
}
