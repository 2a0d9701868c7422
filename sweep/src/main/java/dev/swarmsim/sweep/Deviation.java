package dev.swarmsim.sweep;

import dev.swarmsim.simulator.base.text.Prose;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;

/**
 * One way in which a run has gone wrong.
 *
 * @param subject completes the kind's phrase; failures with the same kind and subject have one
 *     cause
 * @param detail one line for the report
 */
record Deviation(Kind kind, String subject, String detail) {
  /** In the order in which they explain a failure. */
  enum Kind {
    NOT_RESUMED("it does not resume its work%s"),
    DATA_DELETED("it deletes the data in %s"),
    STUCK("it %s"),
    DOUBLED("it creates %s more than once"),
    MISSING("it ends without %s"),
    LEFT_OVER("it leaves %s behind"),
    DIFFERENT("it leaves %s with other values"),
    EXPECTATION("it breaks the expectation %s"),
    STEP("the scenario's step in %s fails"),
    SECRET_CHANGED("it changes %s after that was used"),
    RERUN("it runs %s more often than without a fault"),
    DELETED("it deletes %s, and creates it again"),
    CREATED("it creates %s more often than without a fault"),
    RESTARTED("it restarts %s more often than without a fault"),
    SCALED_DOWN("it scales %s down more often than without a fault"),
    NOT_RUN("it leaves out a run of %s"),
    NOT_DELETED("it does not replace %s"),
    NOT_RESTARTED("it leaves out a restart of %s"),
    SECRET_KEPT("it leaves out a change of %s"),
    CRASHED("it crashes%s");

    private final String phrase;

    Kind(String phrase) {
      this.phrase = phrase;
    }

    /** Returns its name for users. */
    String word() {
      return Prose.word(name());
    }

    /** Returns whether a run can continue if the user ignores it. */
    boolean canBeIgnored() {
      return switch (this) {
        case NOT_RESUMED, STUCK, EXPECTATION, STEP -> false;
        default -> true;
      };
    }

    /** Returns whether no later write can repair it. */
    boolean isIrreparable() {
      return switch (this) {
        case DATA_DELETED,
            SECRET_CHANGED,
            RERUN,
            DELETED,
            CREATED,
            RESTARTED,
            SCALED_DOWN,
            CRASHED ->
            true;
        default -> false;
      };
    }

    /** Returns whether it is about what has happened, and not about the objects at a rest. */
    boolean isHistory() {
      return switch (this) {
        case NOT_RUN, NOT_DELETED, NOT_RESTARTED, SECRET_KEPT -> true;
        default -> isIrreparable();
      };
    }
  }

  /** Returns the name by which a user ignores it, such as {@code job/migrate:rerun}. */
  String name() {
    return subject.isEmpty() ? kind.word() : subject + ":" + kind.word();
  }

  /** Leaves out the history of objects whose number is wrong, since it says the same again. */
  static List<Deviation> withoutImplied(List<Deviation> all) {
    var miscounted = new HashSet<String>();
    for (Deviation one : all) {
      if (one.kind == Kind.MISSING || one.kind == Kind.LEFT_OVER || one.kind == Kind.DOUBLED) {
        miscounted.add(one.subject);
      }
    }
    return all.stream()
        .filter(one ->
            !one.kind.isHistory()
                || one.kind == Kind.DATA_DELETED
                || !miscounted.contains(one.subject))
        .toList();
  }

  /** Returns those of the kind that best explains a failure. */
  static List<Deviation> chief(List<Deviation> all) {
    Kind first = all.stream().map(Deviation::kind).min(Comparator.naturalOrder()).orElseThrow();
    return all.stream().filter(one -> one.kind == first).toList();
  }

  /** Returns whether two failures share a chief deviation. */
  static boolean alike(List<Deviation> some, List<Deviation> others) {
    List<Deviation> second = chief(others);
    return chief(some).stream()
        .anyMatch(one ->
            second.stream()
                .anyMatch(other -> one.kind == other.kind && one.subject.equals(other.subject)));
  }

  /** Returns a clause such as "it ends without deployment/shop". */
  static String summary(List<Deviation> all) {
    List<Deviation> chief = chief(all);
    List<String> subjects = chief.stream().map(Deviation::subject).distinct().toList();
    return chief.getFirst().kind.phrase.formatted(Prose.list(subjects));
  }
}
