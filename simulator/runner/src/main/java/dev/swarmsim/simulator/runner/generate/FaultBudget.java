package dev.swarmsim.simulator.runner.generate;

import dev.swarmsim.raft.quorum.QuorumRule;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ActionTargets;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.FaultCatalogue;
import dev.swarmsim.simulator.scenario.FaultKind.Trait;
import dev.swarmsim.simulator.scenario.NodePlan;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.SwarmPlan;
import dev.swarmsim.simulator.scenario.Target;
import dev.swarmsim.simulator.scenario.read.ScenarioCatalogue;
import java.util.ArrayList;
import java.util.List;

/**
 * Limits how many managers the faults of one seed may disable concurrently.
 *
 * <p>Targets are not resolved yet, so each fault counts with the most managers it can hit, and
 * overlapping faults count as hitting different ones.
 */
final class FaultBudget {
  private final SwarmPlan.Budget kind;
  private final List<String> managers;
  private final int voters;
  private final int tolerance;
  private final boolean workersMayVote;
  private final List<Step> taken = new ArrayList<>();

  /**
   * @param commands the drawn commands; each demotion reduces the number of managers that may fail
   */
  FaultBudget(SwarmPlan.Budget kind, ClusterLayout cluster, List<Step> commands) {
    this.kind = kind;
    this.managers =
        cluster.nodes().stream()
            .filter(node -> node.part() == NodePlan.Part.MANAGER)
            .map(NodePlan::name)
            .toList();
    this.voters = managers.size();
    this.workersMayVote = count(commands, "node promote ") > 0;
    this.tolerance =
        QuorumRule.MAJORITY.tolerance(Math.max(1, voters - count(commands, "node demote ")));
  }

  private static int count(List<Step> commands, String beginning) {
    return (int)
        commands.stream()
            .filter(step ->
                step.action() instanceof Action.Command docker
                    && docker.isDocker()
                    && docker.command().startsWith(beginning))
            .count();
  }

  /** Returns whether a fault fits in addition to those accepted so far. */
  boolean allows(Step fault) {
    return switch (kind) {
      case NONE -> true;
      case QUORUM -> {
        int worst = managersLost(fault.action());
        for (Step other : taken) {
          if (overlap(fault, other)) {
            worst += managersLost(other.action());
          }
        }
        yield worst <= tolerance;
      }
    };
  }

  void take(Step fault) {
    taken.add(fault);
  }

  private static boolean overlap(Step one, Step other) {
    return one.atNanos() <= end(other) && other.atNanos() <= end(one);
  }

  /**
   * Returns when a fault stops counting: never if it is permanent or strikes at an unknown time.
   */
  private static long end(Step step) {
    boolean unbounded =
        FaultCatalogue.has(step.action(), Trait.PERMANENT)
            || FaultCatalogue.has(step.action(), Trait.DEFERRED)
            || (step.action() instanceof Action.Command command
                && (command.isShell() || ScenarioCatalogue.isTool(command.program())));
    return unbounded ? Long.MAX_VALUE : step.endNanos();
  }

  private int managersLost(Action action) {
    int all = 0;
    int largest = 0;
    for (Target target : ActionTargets.of(action)) {
      all += worst(target);
      largest = Math.max(largest, worst(target));
    }
    return FaultCatalogue.has(action, Trait.SPLITS)
        ? Math.min(all, voters) - Math.min(largest, voters)
        : all;
  }

  /** Returns the most managers that a target can match. */
  private int worst(Target target) {
    int workers = workersMayVote ? 1 : 0;
    return switch (target) {
      case Target.Node node -> managers.contains(node.name()) ? 1 : workers;
      case Target.WorkerOf worker -> 1;
      case Target.Labelled labelled -> voters;
      case Target.Several several ->
          Math.min(voters, several.targets().stream().mapToInt(this::worst).sum());
      case Target.Group group ->
          switch (group) {
            case LEADER, ONE_FOLLOWER, A_LIVE_MANAGER, ONE -> 1;
            case MINORITY_THIRD -> (voters - 1) / 3;
            case FOLLOWERS -> voters - 1;
            case MANAGERS, ALL -> voters;
            case MINORITY -> QuorumRule.MAJORITY.tolerance(voters);
            case MAJORITY -> QuorumRule.MAJORITY.quorum(voters);
            case A_LIVE_WORKER -> workers;
            case WORKERS -> workersMayVote ? voters : 0;
          };
    };
  }
}
