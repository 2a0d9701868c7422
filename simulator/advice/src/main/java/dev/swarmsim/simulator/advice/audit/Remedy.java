package dev.swarmsim.simulator.advice.audit;

import java.util.List;
import java.util.stream.Stream;

/**
 * Commands that may cure a weakness.
 *
 * @param commands the words after the client's name; the cluster settles after each command
 * @param condition what the operator must make sure of, in sentences; may be empty
 * @param source the same change in a stack file or manifest, which may begin with "of" and its
 *     object; empty if that has none
 * @param changed the workloads that it changes, besides the subject of its weakness
 */
public record Remedy(
    List<List<String>> commands, String condition, String source, List<String> changed, Type type) {
  /** How a remedy is used. */
  public enum Type {
    /** It is typed now, and ends the weakness. */
    CHANGE,
    /** It is typed once the operator has copied the data to new storage. */
    MIGRATION,
    /** It is typed after the failure, and ends the harm but not the weakness. */
    RECOVERY
  }

  public Remedy(List<List<String>> commands, String condition, String source) {
    this(commands, condition, source, List.of(), Type.CHANGE);
  }

  /** Returns a remedy of one command. */
  public static Remedy of(String... words) {
    return new Remedy(List.of(List.of(words)), "", "");
  }

  /** Returns these commands followed by those of another remedy, with the texts of that one. */
  public Remedy then(Remedy next) {
    return new Remedy(
        Stream.concat(commands.stream(), next.commands.stream()).toList(),
        next.condition,
        next.source,
        Stream.concat(changed.stream(), next.changed.stream()).toList(),
        type);
  }

  /** Returns this remedy with a condition. */
  public Remedy provided(String sentences) {
    return new Remedy(commands, sentences, source, changed, type);
  }

  /** Returns this remedy with the change of the stack file or manifest. */
  public Remedy inSource(String change) {
    return new Remedy(commands, condition, change, changed, type);
  }

  /** Returns this remedy with the workload that it changes. */
  public Remedy changing(String subject) {
    return new Remedy(commands, condition, source, List.of(subject), type);
  }

  /** Returns this remedy as one that is typed after the failure. */
  public Remedy asRecovery() {
    return new Remedy(commands, condition, source, changed, Type.RECOVERY);
  }

  /** Returns this remedy as one whose condition is a copy of the data. */
  public Remedy asMigration() {
    return new Remedy(commands, condition, source, changed, Type.MIGRATION);
  }

  public boolean isRecovery() {
    return type == Type.RECOVERY;
  }
}
