package dev.swarmsim.simulator.advice.audit;

import dev.swarmsim.simulator.advice.assumption.UserAssumptions;
import dev.swarmsim.simulator.advice.harm.Harm;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What a rule suspects from a cluster's objects, or an everyday event has shown.
 *
 * @param subject the name of a workload, node, zone or other object; unique within the rule
 * @param text what is wrong, in sentences
 * @param proof how to show it
 * @param remedies supplies the fixes to try, the best first
 * @param advice what else helps; it is not tried
 * @param dependsOn what the copy lacks and could change the result, which is then undecided
 * @param cause equal for the weaknesses of a rule that have one cause; empty if it has its own
 * @param adviceRole what the advice is
 */
public record Weakness(
    AuditRule rule,
    Severity severity,
    String subject,
    String text,
    Proof proof,
    Supplier<List<Remedy>> remedies,
    String advice,
    List<String> dependsOn,
    String cause,
    AdviceRole adviceRole) {
  /** What the advice of a weakness is. */
  public enum AdviceRole {
    /** Another fix. */
    ALTERNATIVE,
    /** Where to look for the cause. */
    DIAGNOSIS,
    /** The operator that manages the object, for which no fix is tried. */
    REFERRAL
  }

  /** Creates a weakness with a cause of its own. */
  public Weakness(
      AuditRule rule,
      Severity severity,
      String subject,
      String text,
      Proof proof,
      Supplier<List<Remedy>> remedies,
      String advice,
      List<String> dependsOn) {
    this(
        rule,
        severity,
        subject,
        text,
        proof,
        remedies,
        advice,
        dependsOn,
        "",
        AdviceRole.ALTERNATIVE);
  }

  /** Creates a weakness that the copy can decide. */
  public Weakness(
      AuditRule rule,
      Severity severity,
      String subject,
      String text,
      Proof proof,
      Supplier<List<Remedy>> remedies,
      String advice) {
    this(rule, severity, subject, text, proof, remedies, advice, List.of());
  }

  /** Creates a weakness without fixes or advice. */
  public Weakness(AuditRule rule, Severity severity, String subject, String text, Proof proof) {
    this(rule, severity, subject, text, proof, List::of, "");
  }

  /** How to show a weakness. */
  public sealed interface Proof {}

  /**
   * An event that shows a weakness in a run.
   *
   * @param clause what happens, such as "w1 loses power"
   * @param explanation returns the harm as a clause; empty if there is none
   */
  public record Trial(Event event, String clause, Function<Aftermath, Optional<String>> explanation)
      implements Proof {}

  /** A harm that the run of an everyday event has shown. */
  record Observed() implements Proof {}

  /** A weakness that a command shows on the real cluster; the words follow the client's name. */
  public record Visible(List<String> words) implements Proof {
    public Visible(String... words) {
      this(List.of(words));
    }
  }

  /** Stands for the weaknesses that a rule could not look for. */
  public record Unexamined() implements Proof {}

  /** Returns the name in reports and waivers, such as {@code no-room:shop_web}. */
  public String id() {
    return rule.id() + ":" + subject;
  }

  /** Returns this weakness with more things on which it depends. */
  public Weakness dependingOn(List<String> absent) {
    return withDoubts(Stream.concat(dependsOn.stream(), absent.stream()).distinct().toList());
  }

  private Weakness withDoubts(List<String> all) {
    return new Weakness(
        rule, severity, subject, text, proof, remedies, advice, all, cause, adviceRole);
  }

  /** Returns this weakness with a reason that others in its namespace may share. */
  public Weakness causedBy(Harm.Reason reason) {
    String namespace = subject.substring(0, subject.indexOf('/') + 1);
    return sharing(reason.gist().isEmpty() ? "" : namespace + " " + reason.gist());
  }

  /** Returns this weakness with a cause that others share, in any namespace. */
  public Weakness sharing(String common) {
    return new Weakness(
        rule, severity, subject, text, proof, remedies, advice, dependsOn, common, adviceRole);
  }

  /** Returns this weakness with other fixes. */
  public Weakness curedBy(Supplier<List<Remedy>> fixes) {
    return new Weakness(
        rule, severity, subject, text, proof, fixes, advice, dependsOn, cause, adviceRole);
  }

  /** Returns this weakness with a fix that is not tried. */
  public Weakness advising(String alternative) {
    return advising(AdviceRole.ALTERNATIVE, alternative);
  }

  /** Returns this weakness with other advice. */
  public Weakness advising(AdviceRole role, String other) {
    return new Weakness(
        rule, severity, subject, text, proof, remedies, other, dependsOn, cause, role);
  }

  /** Returns what remains of it once the user has ruled out harm from some things. */
  Optional<Weakness> under(UserAssumptions assumptions) {
    List<String> open = assumptions.open(dependsOn);
    boolean remains = open.equals(dependsOn) || (proof instanceof Unexamined && !open.isEmpty());
    return remains ? Optional.of(withDoubts(open)) : Optional.empty();
  }

  /** Returns whether the copy can decide it. */
  public boolean isDecided() {
    return dependsOn.isEmpty();
  }

  Optional<Trial> trial() {
    return proof instanceof Trial trial ? Optional.of(trial) : Optional.empty();
  }
}
