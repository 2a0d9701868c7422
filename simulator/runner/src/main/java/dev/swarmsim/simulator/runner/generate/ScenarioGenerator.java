package dev.swarmsim.simulator.runner.generate;

import static dev.swarmsim.simulator.runner.generate.StepDraws.GRAIN_NANOS;
import static dev.swarmsim.simulator.runner.generate.StepDraws.grain;

import dev.swarmsim.simulator.base.time.RandomStreams;
import dev.swarmsim.simulator.scenario.ActionTargets;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.FaultCatalogue;
import dev.swarmsim.simulator.scenario.FaultKind.Trait;
import dev.swarmsim.simulator.scenario.ScenarioEnd;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.SwarmPlan;
import dev.swarmsim.simulator.scenario.Target;
import dev.swarmsim.simulator.scenario.Template;
import dev.swarmsim.simulator.scenario.read.Variation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Expands a scenario's {@code swarm:} section into concrete steps, as a function of the seed.
 *
 * <p>A seed first {@linkplain StepDraws#enabled enables} some kinds of faults. It then draws faults
 * f1, f2, ... and commands o1, o2, .... Each has its own random stream, so they are independent. A
 * drawn step may fail: its target may match no node, or its command may be rejected.
 *
 * <p>A step is drawn by filling in a text template and parsing it with the normal step reader. A
 * campaign can therefore draw anything that a scenario can express.
 */
public final class ScenarioGenerator {

  private static final int TRIES = 20;

  private final ClusterLayout whole;
  private final ScenarioSpec scenario;
  private final SwarmPlan plan;
  private final RandomStreams streams;
  private final Map<String, SwarmPlan.Kind> kindsById = new LinkedHashMap<>();

  private ScenarioGenerator(
      ClusterLayout whole, ScenarioSpec scenario, SwarmPlan plan, RandomStreams streams) {
    this.whole = whole;
    this.scenario = scenario;
    this.plan = plan;
    this.streams = streams;
  }

  /**
   * Returns the scenario for a seed; without a {@code swarm:} section only its seed changes.
   *
   * @throws IllegalArgumentException if a drawn value is invalid
   */
  public static ScenarioSpec concrete(ScenarioSpec scenario, long seed) {
    if (scenario.swarm().isEmpty()) {
      return scenario.seed() == seed ? scenario : scenario.but().seed(seed).build();
    }
    SwarmPlan plan = scenario.swarm().get();
    var streams = new RandomStreams(seed);
    ScenarioSpec varied =
        plan.vary()
            .map(vary -> Variation.of(scenario, vary, streams.stream("swarm", "vary")))
            .orElse(scenario);
    return new ScenarioGenerator(scenario.cluster(), varied, plan, streams).concrete();
  }

  /** Returns the entry under {@code commands} from which a seed draws each command, by its id. */
  public static Map<String, SwarmPlan.Kind> commandKinds(ScenarioSpec scenario, long seed) {
    var generator =
        new ScenarioGenerator(
            scenario.cluster(), scenario, scenario.swarm().orElseThrow(), new RandomStreams(seed));
    var _ = generator.commands();
    return generator.kindsById;
  }

  private ScenarioSpec concrete() {
    var steps = new ArrayList<>(scenario.steps());
    List<Step> commands = commands();
    steps.addAll(commands);
    steps.addAll(faults(commands));
    // At equal times the file's steps come first, then commands, then faults.
    steps.sort(Comparator.comparingLong(Step::atNanos));
    return ScenarioEnd.keeping(scenario)
        .seed(streams.seed())
        .swarm(Optional.empty())
        .steps(steps)
        .build();
  }

  private List<Step> commands() {
    var drawn = new ArrayList<Step>();
    if (plan.commands().isEmpty()) {
      return drawn;
    }
    long count = plan.operations().drawWhole(streams.stream("swarm", "operations"));
    for (long i = 1; i <= count; i++) {
      String id = "o" + i;
      RandomGenerator random = streams.stream("swarm", id);
      long at = drawTime(random);
      SwarmPlan.Kind kind = plan.commands().get(random.nextInt(plan.commands().size()));
      kindsById.put(id, kind);
      Template command = kind.template();
      drawn.add(
          read(
              "{on: a-live-manager, %s: %s}"
                  .formatted(whole.orchestrator().client(), command.draw(random)),
              id,
              at));
    }
    return drawn;
  }

  private List<Step> faults(List<Step> commands) {
    var budget = new FaultBudget(plan.budget(), scenario.cluster(), commands);
    List<SwarmPlan.Kind> kinds = StepDraws.enabled(plan.from(), streams.stream("swarm", "kinds"));
    boolean onStreams = scenario.network().datagrams().isEmpty();
    long count = plan.pick().drawWhole(streams.stream("swarm", "pick"));
    var drawn = new ArrayList<Step>();
    for (long i = 1; i <= count && !kinds.isEmpty(); i++) {
      String id = "f" + i;
      RandomGenerator random = streams.stream("swarm", id);
      SwarmPlan.Kind kind = kinds.get(random.nextInt(kinds.size()));
      Step fault = fault(kind, id, drawTime(random), random);
      for (int tries = 1; !budget.allows(fault) && tries < TRIES; tries++) {
        kind = kinds.get(random.nextInt(kinds.size()));
        fault = fault(kind, id, drawTime(random), random);
      }
      for (Step one : series(kind, fault, random)) {
        // The seed's network may have no datagrams.
        boolean happens = !(onStreams && FaultCatalogue.has(one.action(), Trait.NEEDS_DATAGRAMS));
        if (happens && budget.allows(one)) {
          budget.take(one);
          drawn.add(one);
        }
      }
    }
    return drawn;
  }

  private List<Step> series(SwarmPlan.Kind kind, Step first, RandomGenerator random) {
    return StepDraws.series(
        kind, first, plan.toNanos(), random, (id, at) -> fault(kind, id, at, random));
  }

  private Step fault(SwarmPlan.Kind kind, String id, long at, RandomGenerator random) {
    long lasts = Math.max(GRAIN_NANOS, grain(plan.lasts().drawWhole(random)));
    Step read = read(kind.template().draw(random), id, at);
    long left = plan.toNanos() - at;
    Optional<Long> length =
        read.action().endsByItself()
            ? Optional.of(Math.min(left, read.forNanos().orElse(lasts)))
            : Optional.empty();
    return new Step(read.id(), at, read.action(), length, 0, true);
  }

  /** Restricts a target to existing machines; a seed may have fewer than the file. */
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

  private long drawTime(RandomGenerator random) {
    return Math.min(
        grain(random.nextLong(plan.fromNanos(), plan.toNanos())), plan.toNanos() - GRAIN_NANOS);
  }

  private Step read(String text, String id, long atNanos) {
    Step step = StepDraws.read(whole, text, id, atNanos);
    return step.doing(ActionTargets.mapped(step.action(), this::present));
  }
}
