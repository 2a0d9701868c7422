package dev.swarmsim.simulator.runner.shrink;

import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ActionTargets;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.Expectations;
import dev.swarmsim.simulator.scenario.HostSetup;
import dev.swarmsim.simulator.scenario.NodeGroup;
import dev.swarmsim.simulator.scenario.NodePlan;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.Target;
import dev.swarmsim.simulator.scenario.expression.Condition;
import dev.swarmsim.simulator.scenario.expression.ExpressionException;
import dev.swarmsim.simulator.scenario.expression.ExpressionParser;
import dev.swarmsim.simulator.scenario.expression.Vocabulary;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Removes machines from a scenario and renumbers the rest without gaps. Steps and expectations that
 * depend on a removed machine are dropped.
 */
final class NodeRemoval {
  private static final Pattern MACHINE = Pattern.compile("\\b(?:cp|[mwn])[1-9][0-9]*\\b");

  private final ScenarioSpec scenario;
  private final ClusterLayout cluster;
  private final Map<String, String> newNames = new TreeMap<>();

  private NodeRemoval(ScenarioSpec scenario, Set<String> gone) {
    this.scenario = scenario;
    var counts = new TreeMap<NodePlan.Part, Integer>();
    var hosts = new TreeMap<String, HostSetup>();
    for (NodePlan node : scenario.cluster().nodes()) {
      if (!gone.contains(node.name())) {
        int number = counts.merge(node.part(), 1, Integer::sum);
        newNames.put(node.name(), node.name().replaceFirst("[0-9]+$", Integer.toString(number)));
        hosts.put(newNames.get(node.name()), node.host());
      }
    }
    ClusterLayout old = scenario.cluster();
    this.cluster =
        ClusterLayout.of(
                group(old.managers(), counts.getOrDefault(NodePlan.Part.MANAGER, 0)),
                group(old.workers(), counts.getOrDefault(NodePlan.Part.WORKER, 0)),
                group(old.spares(), counts.getOrDefault(NodePlan.Part.SPARE, 0)))
            .runBy(old.orchestrator())
            .withStaticPods(old.staticPods())
            .withHosts(hosts);
  }

  /** Returns the scenario without these machines. */
  static ScenarioSpec without(ScenarioSpec scenario, Set<String> gone) {
    return new NodeRemoval(scenario, gone).scenario();
  }

  private ScenarioSpec scenario() {
    List<Step> steps = scenario.steps().stream().flatMap(step -> renamed(step).stream()).toList();
    return ScenarioEdits.withSteps(
        scenario.but().cluster(cluster).expect(renamed(scenario.expect())).build(), steps);
  }

  private static NodeGroup group(NodeGroup group, int count) {
    return count == 0 ? NodeGroup.of(0) : group.times(count);
  }

  private Optional<Step> renamed(Step step) {
    return ActionTargets.retargeted(step.action(), this::renamed)
        .flatMap(action ->
            action instanceof Action.Command command
                ? renamed(command.command()).map(line -> command.with(command.on(), line))
                : Optional.of(action))
        .map(step::doing);
  }

  private Optional<Target> renamed(Target target) {
    return switch (target) {
      case Target.Node node -> Optional.ofNullable(newNames.get(node.name())).map(Target.Node::new);
      case Target.Several several -> {
        List<Target> kept =
            several.targets().stream().flatMap(part -> renamed(part).stream()).toList();
        yield kept.isEmpty() ? Optional.empty() : Optional.of(new Target.Several(kept));
      }
      case Target.WorkerOf worker -> Optional.of(worker);
      case Target.Labelled labelled -> Optional.of(labelled);
      case Target.Group group -> Optional.of(group);
    };
  }

  /** Renumbers the machines in a text; empty if it names a removed one. */
  private Optional<String> renamed(String text) {
    Matcher machine = MACHINE.matcher(text);
    List<String> old = scenario.cluster().names();
    var renamed = new StringBuilder();
    while (machine.find()) {
      String name = Vocabulary.node(machine.group(), old);
      String other = old.contains(name) ? newNames.get(name) : name;
      if (other == null) {
        return Optional.empty();
      }
      machine.appendReplacement(renamed, other);
    }
    machine.appendTail(renamed);
    return Optional.of(renamed.toString());
  }

  private Expectations renamed(Expectations expect) {
    return expect.withClaims(
        expect.claims().stream()
            .flatMap(claim -> renamed(claim.that()).map(claim::about).stream())
            .toList());
  }

  private Optional<Condition> renamed(Condition condition) {
    return renamed(condition.text()).flatMap(this::condition);
  }

  private Optional<Condition> condition(String text) {
    try {
      return Optional.of(
          ExpressionParser.parse(text, new Vocabulary(cluster.names(), Optional.empty())));
    } catch (ExpressionException gone) {
      return Optional.empty();
    }
  }
}
