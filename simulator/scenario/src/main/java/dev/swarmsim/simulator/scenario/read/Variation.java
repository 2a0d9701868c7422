package dev.swarmsim.simulator.scenario.read;

import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.NodeGroup;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Template;
import dev.swarmsim.simulator.scenario.yaml.input.Problems;
import dev.swarmsim.simulator.scenario.yaml.input.Scalars;
import dev.swarmsim.simulator.scenario.yaml.input.Section;
import dev.swarmsim.simulator.scenario.yaml.input.YamlTree;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Applies {@code vary:}, which randomizes cluster size, settings and latencies for each seed. */
public final class Variation {
  /** The sections that can vary. */
  static final List<String> KEYS =
      List.of("managers", "control-planes", "workers", "settings", "network", "disk");

  private Variation() {}

  /**
   * Returns the scenario with drawn values. A varied section replaces the file's section.
   *
   * @throws IllegalArgumentException if a drawn value is invalid
   */
  public static ScenarioSpec of(ScenarioSpec scenario, Template.Keys vary, RandomGenerator random) {
    var problems = new Problems("vary", "");
    ScenarioSpec varied = of(scenario, vary, random, problems);
    if (!problems.none()) {
      throw new IllegalArgumentException(problems.exception().problems().getFirst().message());
    }
    return varied;
  }

  static ScenarioSpec of(
      ScenarioSpec scenario, Template.Keys vary, RandomGenerator random, Problems problems) {
    Optional<Section> drawn =
        YamlTree.compose("vary", vary.draw(random), problems)
            .flatMap(tree -> Section.of(tree, "vary", KEYS, problems));
    if (drawn.isEmpty()) {
      return scenario;
    }
    Section section = drawn.get();
    var scalars = new Scalars(problems);
    var settings = new SettingsReader(problems);
    ClusterLayout plan = scenario.cluster();
    String managers = section.has("control-planes") ? "control-planes" : "managers";
    if (!managers.equals("managers") && section.has("managers")) {
      problems.add(section.node(), "\"managers\" is another name for \"control-planes\"; keep one");
      return scenario;
    }
    if (plan.imported().isPresent() && (section.has(managers) || section.has("workers"))) {
      problems.add(section.node(), "the number of nodes of an imported cluster cannot vary");
      return scenario;
    }
    ScenarioSpec.Builder varied =
        scenario
            .but()
            .cluster(
                plan.but()
                    .managers(
                        plan.managers()
                            .times(count(section, managers, 1, plan.managers(), scalars)))
                    .workers(
                        plan.workers().times(count(section, "workers", 0, plan.workers(), scalars)))
                    .build());
    section
        .get("settings")
        .ifPresent(node ->
            varied.settings(
                settings.settings(
                    Optional.of(node),
                    scenario.settings().raft().quorumRule(),
                    plan.orchestrator())));
    section.get("network").ifPresent(n -> varied.network(settings.network(Optional.of(n))));
    section.get("disk").ifPresent(n -> varied.disk(settings.disk(Optional.of(n))));
    return varied.build();
  }

  /** Reads a machine count, at most the file's, whose machines are those that steps may name. */
  private static int count(
      Section section, String key, int least, NodeGroup group, Scalars scalars) {
    return Scalars.or(
        section, key, group.count(), n -> scalars.integer(n, key, least, group.count()));
  }
}
