package dev.swarmsim.simulator.scenario;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What an orchestrator calls its parts, in lower case and in the singular.
 *
 * @param cluster all machines together, such as {@code swarm}
 * @param manager a machine with a Raft member, such as {@code control plane}
 * @param managerKeyword the same within the keywords of a scenario, such as {@code control-plane}
 * @param member one Raft member, such as {@code etcd member}
 * @param members its plural
 * @param workload what a condition such as {@code running(web)} names
 * @param unit what it places on a node, such as {@code pod}
 * @param slotSeparator stands between the workload and the slot in the name of a unit
 * @param unitPattern matches the name of a workload's unit, with the workload as its first group
 */
public record ClusterWords(
    String cluster,
    String manager,
    String managerKeyword,
    String member,
    String members,
    String workload,
    String unit,
    String slotSeparator,
    Pattern unitPattern) {
  /** Matches a name such as {@code web.3}. */
  private static final Pattern DOTTED = Pattern.compile("([\\w-]+)\\..+");

  /** Swarm's words, in which the fixed texts of shared code are written. */
  public static final ClusterWords DEFAULT =
      new ClusterWords(
          "swarm", "manager", "manager", "manager", "managers", "service", "task", ".", DOTTED);

  static final ClusterWords NEUTRAL =
      new ClusterWords(
          "cluster", "member", "manager", "member", "members", "workload", "unit", ".", DOTTED);

  private static final Pattern SWARM_WORD = Pattern.compile("\\b(swarm|manager|task)(?=s?\\b)");

  /** Returns the name of the unit that is recorded as its workload, a dot and its slot. */
  public String unitName(String recorded) {
    return recorded.replaceFirst("\\.$", "").replaceFirst("\\.(?=[^.]*$)", slotSeparator);
  }

  /** Returns the workload after which a unit is named; empty if the name has another form. */
  public Optional<String> workloadOf(String unitName) {
    return Optional.of(unitPattern.matcher(unitName))
        .filter(Matcher::matches)
        .map(name -> name.group(1));
  }

  /**
   * Returns a fixed text in these words. The text uses swarm, manager and task, and must contain
   * nothing that a user has named.
   */
  public String sentence(String text) {
    return SWARM_WORD
        .matcher(text)
        .replaceAll(found ->
            switch (found.group()) {
              case "swarm" -> cluster;
              case "manager" -> manager;
              default -> unit;
            });
  }

  /**
   * Returns the own spelling of a scenario's keyword, such as {@code control-planes} for {@code
   * managers}. Files may use either.
   */
  public String keyword(String word) {
    return word.replace("manager", managerKeyword);
  }

  /** Returns a target to print: its keywords have their own spelling, and cannot be resolved. */
  public Target spelled(Target target) {
    return switch (target) {
      case Target.Group group when !keyword(group.toString()).equals(group.toString()) ->
          new Target.Node(keyword(group.toString()));
      case Target.Several(var parts) ->
          new Target.Several(parts.stream().map(this::spelled).toList());
      default -> target;
    };
  }

  /**
   * Returns an action to print: the targets of a fault are {@linkplain #spelled(Target) spelled}.
   */
  public Action spelled(Action action) {
    return action instanceof Fault ? ActionTargets.mapped(action, this::spelled) : action;
  }
}
