package dev.swarmsim.simulator.scenario;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Lists and replaces the targets of actions, always in the order in which the action names them.
 */
public final class ActionTargets {
  private ActionTargets() {}

  /** Returns the targets of an action. */
  public static List<Target> of(Action action) {
    var targets = new ArrayList<Target>();
    var _ =
        mapped(
            action,
            target -> {
              targets.add(target);
              return target;
            });
    return targets;
  }

  /** Returns those of some nodes that a command has among its words. */
  public static List<String> mentioned(Action action, List<String> nodes) {
    return words(action).stream().filter(nodes::contains).distinct().toList();
  }

  /** Returns those of some nodes that a command drains by their names. */
  public static List<String> drained(Action action, List<String> nodes) {
    return words(action).contains("drain") ? mentioned(action, nodes) : List.of();
  }

  /** Returns whether a command drains or cordons the nodes that it mentions. */
  public static boolean closes(Action action) {
    return words(action).contains("drain") || words(action).contains("cordon");
  }

  /** Returns whether a command lets the nodes that it mentions take work again. */
  public static boolean reopens(Action action) {
    return words(action).contains("uncordon") || words(action).contains("active");
  }

  private static List<String> words(Action action) {
    return action instanceof Action.Command command
        ? List.of(command.command().split("[\\s=/'\";]+", -1))
        : List.of();
  }

  /** Returns the action with each target replaced. */
  public static Action mapped(Action action, UnaryOperator<Target> change) {
    return retargeted(action, change.andThen(Optional::of)).orElseThrow();
  }

  /** Returns the action with other names for the machines that it names. */
  public static Action named(Action action, UnaryOperator<String> names) {
    return mapped(action, target -> named(target, names));
  }

  private static Target named(Target target, UnaryOperator<String> names) {
    return switch (target) {
      case Target.Node node -> new Target.Node(names.apply(node.name()));
      case Target.Several several ->
          new Target.Several(several.targets().stream().map(one -> named(one, names)).toList());
      default -> target;
    };
  }

  /**
   * Returns the action with each target replaced or removed.
   *
   * @param change returns the replacement of a target, or empty to remove it
   * @return empty if the action needs a target that was removed
   */
  public static Optional<Action> retargeted(
      Action action, Function<Target, Optional<Target>> change) {
    return switch (action) {
      case Action.Command step -> change.apply(step.on()).map(on -> step.with(on, step.command()));
      case Action.Explain step -> Optional.of(step);
      case Action.Shuffle step -> Optional.of(step);
      case Action.Skip step -> Optional.of(step);
      case Action.Request step ->
          change
              .apply(step.on())
              .map(on ->
                  new Action.Request(
                      step.port(), step.protocol(), on, step.times(), step.shows(), step.lacks()));
      case Action.Resolve step ->
          change
              .apply(step.on())
              .map(on ->
                  new Action.Resolve(step.name(), step.from(), on, step.shows(), step.lacks()));
      case Fault fault -> FaultCatalogue.kindOf(fault).retarget(fault, change);
    };
  }
}
