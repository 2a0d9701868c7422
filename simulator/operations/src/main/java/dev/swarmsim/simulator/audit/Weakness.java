package dev.swarmsim.simulator.audit;

import dev.swarmsim.simulator.assumption.UserAssumptions;
import dev.swarmsim.simulator.harm.Harm;
import java.util.List;
import java.util.Optional;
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
    String cause) {
  /** Begins the advice on an object that an operator manages, for which no fix is tried. */
  public static final String MANAGED = "The object is managed by ";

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
    this(rule, severity, subject, text, proof, remedies, advice, dependsOn, "");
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

  /** How to show a weakness. */
  public sealed interface Proof {}

  /** A failure or an operation that shows a weakness in a run. Only its own copy can play it. */
  public non-sealed interface Trial extends Proof {
    /** Returns a name that is equal for the trials that can share a run. */
    String batch();

    /** Returns what happens, as a clause such as "w1 loses power". */
    String event();
  }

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
    return new Weakness(
        rule,
        severity,
        subject,
        text,
        proof,
        remedies,
        advice,
        Stream.concat(dependsOn.stream(), absent.stream()).distinct().toList(),
        cause);
  }

  /** Returns this weakness with a reason that others in its namespace may share. */
  public Weakness causedBy(Harm.Reason reason) {
    String namespace = subject.substring(0, subject.indexOf('/') + 1);
    return sharing(reason.gist().isEmpty() ? "" : namespace + " " + reason.gist());
  }

  /** Returns this weakness with a cause that others share, in any namespace. */
  public Weakness sharing(String common) {
    return new Weakness(rule, severity, subject, text, proof, remedies, advice, dependsOn, common);
  }

  /** Returns this weakness with other fixes. */
  public Weakness curedBy(Supplier<List<Remedy>> fixes, String otherwise) {
    return new Weakness(rule, severity, subject, text, proof, fixes, otherwise, dependsOn, cause);
  }

  /** Returns what remains of it once the user has ruled out harm from some things. */
  Optional<Weakness> under(UserAssumptions assumptions) {
    List<String> open = assumptions.open(dependsOn);
    return open.equals(dependsOn)
        ? Optional.of(this)
        : Optional.of(
                new Weakness(rule, severity, subject, text, proof, remedies, advice, open, cause))
            .filter(any -> proof instanceof Unexamined && !open.isEmpty());
  }

  /** Returns whether the copy can decide it. */
  public boolean isDecided() {
    return dependsOn.isEmpty();
  }

  Optional<Trial> trial() {
    return proof instanceof Trial trial ? Optional.of(trial) : Optional.empty();
  }
}
