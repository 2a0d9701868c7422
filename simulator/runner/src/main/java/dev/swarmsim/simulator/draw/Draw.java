package dev.swarmsim.simulator.draw;

import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ActionTargets;
import dev.swarmsim.simulator.scenario.ClusterPlan;
import dev.swarmsim.simulator.scenario.FaultCatalogue;
import dev.swarmsim.simulator.scenario.FaultKind.Trait;
import dev.swarmsim.simulator.scenario.Scenario;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioReader;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.SwarmPlan;
import dev.swarmsim.simulator.scenario.Target;
import dev.swarmsim.simulator.scenario.Template;
import dev.swarmsim.simulator.scenario.Variation;
import dev.swarmsim.simulator.time.RandomStreams;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * Makes a scenario with a {@code swarm:} section concrete: a function of the scenario and a seed.
 *
 * <p>A seed first chooses which kinds of faults there are at all, each with a chance of one half: a
 * run with all kinds at once seldom gets as far as a run with few (Groce and others, «Swarm
 * Testing», 2012). Then it draws single faults f1, f2, ... and commands o1, o2, ... of these. Each
 * has dice of its own, so that the times and values of one say nothing of the others'. What is
 * drawn may fail: a target may stand for nobody, a command may be refused.
 */
public final class Draw {
  private static final long GRAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
  private static final int TRIES = 20;

  private final ClusterPlan whole;
  private final Scenario scenario;
  private final SwarmPlan plan;
  private final RandomStreams streams;
  private final ScenarioReader reader = new ScenarioReader(List.of(), line -> Optional.empty());

  private Draw(ClusterPlan whole, Scenario scenario, SwarmPlan plan, RandomStreams streams) {
    this.whole = whole;
    this.scenario = scenario;
    this.plan = plan;
    this.streams = streams;
  }

  /**
   * The scenario as that seed has it; itself, with the seed, if it has no {@code swarm:}.
   *
   * @throws IllegalArgumentException if what was drawn is not valid
   */
  public static Scenario concrete(Scenario scenario, long seed) {
    if (scenario.swarm().isEmpty()) {
      return scenario.seed() == seed ? scenario : scenario.but().seed(seed).build();
    }
    SwarmPlan plan = scenario.swarm().get();
    var streams = new RandomStreams(seed);
    Scenario varied =
        plan.vary()
            .map(vary -> Variation.of(scenario, vary, streams.stream("swarm", "vary")))
            .orElse(scenario);
    return new Draw(scenario.cluster(), varied, plan, streams).concrete();
  }

  private Scenario concrete() {
    var steps = new ArrayList<>(scenario.steps());
    List<Step> commands = commands();
    steps.addAll(commands);
    steps.addAll(faults(commands));
    // Of equal times the file's own steps come first, then commands, then faults.
    steps.sort(Comparator.comparingLong(Step::atNanos));
    return scenario.but().seed(streams.seed()).swarm(Optional.empty()).steps(steps).build();
  }

  private List<Step> commands() {
    var drawn = new ArrayList<Step>();
    if (plan.commands().isEmpty()) {
      return drawn;
    }
    long count = plan.operations().drawWhole(streams.stream("swarm", "operations"));
    for (long i = 1; i <= count; i++) {
      String id = "o" + i;
      RandomGenerator dice = streams.stream("swarm", id);
      long at = moment(dice);
      Template command = plan.commands().get(dice.nextInt(plan.commands().size())).template();
      drawn.add(read("{on: a-live-manager, docker: " + command.draw(dice) + "}", id, at));
    }
    return drawn;
  }

  private List<Step> faults(List<Step> commands) {
    var budget = new Budget(plan.budget(), scenario.cluster(), commands);
    List<SwarmPlan.Kind> kinds = enabled();
    boolean onStreams = scenario.network().datagrams().isEmpty();
    long count = plan.pick().drawWhole(streams.stream("swarm", "pick"));
    var drawn = new ArrayList<Step>();
    for (long i = 1; i <= count && !kinds.isEmpty(); i++) {
      String id = "f" + i;
      RandomGenerator dice = streams.stream("swarm", id);
      SwarmPlan.Kind kind = kinds.get(dice.nextInt(kinds.size()));
      Step fault = fault(kind, id, moment(dice), dice);
      for (int tries = 1; !budget.allows(fault) && tries < TRIES; tries++) {
        kind = kinds.get(dice.nextInt(kinds.size()));
        fault = fault(kind, id, moment(dice), dice);
      }
      var series = new ArrayList<>(List.of(fault));
      if (kind.again().isPresent()) {
        series.addAll(followers(kind, kind.again().get(), fault, dice));
      }
      for (Step one : series) {
        // A stream loses, doubles and reorders nothing.
        boolean happens = !(onStreams && FaultCatalogue.has(one.action(), Trait.NEEDS_DATAGRAMS));
        if (happens && budget.allows(one)) {
          budget.take(one);
          drawn.add(one);
        }
      }
    }
    return drawn;
  }

  /** What comes after the first of a series, each with values of its own. */
  private List<Step> followers(
      SwarmPlan.Kind kind, SwarmPlan.Again again, Step first, RandomGenerator dice) {
    var drawn = new ArrayList<Step>();
    long times = again.times().drawWhole(dice);
    long at = first.atNanos();
    for (long i = 2; i <= times; i++) {
      at += Math.max(GRAIN_NANOS, grain(again.every().drawWhole(dice)));
      if (at >= plan.toNanos()) {
        break;
      }
      drawn.add(fault(kind, first.id().orElseThrow() + "-" + i, at, dice));
    }
    return drawn;
  }

  private List<SwarmPlan.Kind> enabled() {
    RandomGenerator dice = streams.stream("swarm", "kinds");
    List<SwarmPlan.Kind> enabled = plan.from().stream().filter(kind -> dice.nextBoolean()).toList();
    return enabled.isEmpty() ? plan.from() : enabled;
  }

  private Step fault(SwarmPlan.Kind kind, String id, long at, RandomGenerator dice) {
    long lasts = Math.max(GRAIN_NANOS, grain(plan.lasts().drawWhole(dice)));
    Step read = read(kind.template().draw(dice), id, at);
    long left = plan.toNanos() - at;
    Optional<Long> length =
        read.action().endsByItself()
            ? Optional.of(Math.min(left, read.forNanos().orElse(lasts)))
            : Optional.empty();
    return new Step(read.id(), at, read.action(), length, 0, true);
  }

  /** Only machines that are there: a seed may have fewer than the file. */
  private Target present(Target target) {
    return switch (target) {
      case Target.Node node -> isThere(node) ? node : Target.Group.A_LIVE_MANAGER;
      case Target.Several several -> {
        List<Target> left = several.targets().stream().filter(this::isThere).toList();
        yield left.isEmpty() ? Target.Group.A_LIVE_MANAGER : new Target.Several(left);
      }
      case Target.WorkerOf worker -> worker;
      case Target.Labelled labelled -> labelled;
      case Target.Group group -> group;
    };
  }

  private boolean isThere(Target target) {
    return !(target instanceof Target.Node node)
        || scenario.cluster().names().contains(node.name());
  }

  private long moment(RandomGenerator dice) {
    return Math.min(
        grain(dice.nextLong(plan.fromNanos(), plan.toNanos())), plan.toNanos() - GRAIN_NANOS);
  }

  private static long grain(long nanos) {
    return nanos / GRAIN_NANOS * GRAIN_NANOS;
  }

  private Step read(String text, String id, long atNanos) {
    try {
      Step step = reader.step(whole, text, id, atNanos);
      Action action = ActionTargets.mapped(step.action(), this::present);
      return new Step(step.id(), atNanos, action, step.forNanos(), 0, true);
    } catch (ScenarioException invalid) {
      throw new IllegalArgumentException(
          "drawn from \"swarm\": " + text + ": " + invalid.problems().getFirst().message(),
          invalid);
    }
  }
}
