package dev.swarmsim.simulator.scenario.read;

import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.FileLimit;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.yaml.input.Problems;
import dev.swarmsim.simulator.scenario.yaml.input.Section;
import dev.swarmsim.simulator.scenario.yaml.input.YamlTree;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/**
 * A YAML file in another format that embeds the scenario language, such as a lesson. The caller
 * reads its own keys from {@link #top}; all errors are reported together, each with its position.
 */
public final class ScenarioDocument {
  /** The keys of a scenario that describe the swarm, as opposed to what happens to it. */
  private static final List<String> SWARM_KEYS =
      List.of(
          "name",
          "about",
          "seed",
          "cluster",
          "settings",
          "network",
          "disk",
          "clocks",
          "images",
          "services",
          "files");

  private final Problems problems;
  private final ScenarioSpec scenario;
  private final StepActionReader actions;
  private final DocumentValue top;

  /**
   * Parses a file and reads its swarm.
   *
   * @param format the key that holds the format's version, which must be 1
   * @param ownKeys the other top-level keys of the format
   * @throws ScenarioException if the text is not a mapping with the key {@code format}
   */
  public ScenarioDocument(
      ScenarioReader reader, String format, List<String> ownKeys, String file, String text)
      throws ScenarioException {
    problems = new Problems(file, text);
    Optional<Node> tree =
        text.lines().allMatch(line -> line.isBlank() || line.strip().startsWith("#"))
            ? Optional.empty()
            : YamlTree.compose(file, text, problems);
    if (tree.flatMap(node -> Section.open(node, format, new Problems(file, "")))
        .filter(keys -> keys.has(format))
        .isEmpty()) {
      if (problems.none()) {
        problems.add(
            1,
            1,
            1,
            "this is not a %1$s; a %1$s begins with \"%1$s: 1\"".formatted(format),
            Optional.empty());
      }
      throw problems.exception();
    }
    List<String> keys =
        Stream.of(List.of(format), ownKeys, SWARM_KEYS).flatMap(List::stream).toList();
    Section section = Section.of(tree.orElseThrow(), "a " + format, keys, problems).orElseThrow();
    scenario = reader.scenario(swarmPart(section, format), Optional.empty(), problems);
    // After an error the cluster may be a placeholder, against which every node name would be
    // wrong.
    Optional<ClusterLayout> cluster = Optional.of(scenario.cluster()).filter(_ -> problems.none());
    actions =
        new StepActionReader(new TargetReader(cluster, problems), reader.dialects(), problems);
    top = new DocumentValue(section.node(), "the " + format, actions, problems);
  }

  /** Returns the text of a file, with the size limit and the encodings of a scenario file. */
  public static String text(Path file) throws IOException {
    return FileLimit.SCENARIO.readText(file);
  }

  private Section swarmPart(Section whole, String format) {
    var entries = new ArrayList<NodeTuple>();
    entries.add(
        new NodeTuple(
            new ScalarNode(Tag.STR, "scenario", ScalarStyle.PLAIN),
            whole.get(format).orElseThrow()));
    for (String key : SWARM_KEYS) {
      whole.get(key).ifPresent(value -> entries.add(new NodeTuple(whole.keyNode(key), value)));
    }
    var part =
        new MappingNode(
            Tag.MAP,
            true,
            entries,
            FlowStyle.BLOCK,
            whole.node().getStartMark(),
            whole.node().getEndMark());
    return Section.open(part, format, problems).orElseThrow();
  }

  /** Returns the cluster's orchestrator; empty after an error, when it may be another one. */
  public Optional<OrchestratorProfile> orchestrator() {
    return Optional.of(scenario.orchestrator()).filter(_ -> problems.none());
  }

  /** Returns the top-level mapping. */
  public DocumentValue top() {
    return top;
  }

  /**
   * Ends the reading.
   *
   * @return the swarm, as a scenario without steps
   * @throws ScenarioException if any error was found
   */
  public ScenarioSpec finish() throws ScenarioException {
    actions.faults().checkNetwork(scenario.network());
    if (!problems.none()) {
      throw problems.exception();
    }
    return scenario;
  }
}
