package dev.swarmsim.simulator.scenario;

import java.util.Optional;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/** The keys of a scenario that would have no effect on Kubernetes. */
final class SwarmOnlyKeys {

  private static final String CLIENTS =
      "simulated clients need a swarm; remove \"%s\". On Kubernetes, the check \"linearizable\""
          + " examines every request of its components and of kubectl";

  private SwarmOnlyKeys() {}

  /** Reports those that a file has. */
  static void report(Section top, Problems problems) {
    if (top.has("workload")) {
      problems.add(top.keyNode("workload"), CLIENTS.formatted("workload"));
    }
    part(top, "expect")
        .filter(expect -> expect.has("history"))
        .ifPresent(expect -> problems.add(expect.keyNode("history"), CLIENTS.formatted("history")));
    Stream.of(
            Optional.of(top),
            part(top, "random")
                .or(() -> part(top, "swarm"))
                .flatMap(random -> part(random, "vary")))
        .flatMap(Optional::stream)
        .forEach(section -> models(section, problems));
  }

  private static void models(Section section, Problems problems) {
    choices(section, "settings")
        .forEach(
            settings ->
                settings.keys().stream()
                    .filter(key -> !key.equals("snapshot-every"))
                    .forEach(
                        key ->
                            problems.add(
                                settings.keyNode(key),
                                "\"%s\" is a setting of Swarm; Kubernetes has only snapshot-every"
                                    .formatted(key))));
    choices(section, "network")
        .flatMap(network -> network.get("model").stream())
        .filter(model -> !(model instanceof ScalarNode word && word.getValue().equals("stream")))
        .forEach(model -> problems.add(model, "Kubernetes runs only on streams; remove \"model\""));
  }

  /** Returns a part, or each of its variants under {@code any}. */
  private static Stream<Section> choices(Section section, String key) {
    return part(section, key).stream()
        .flatMap(
            part ->
                part.get("any").orElse(null) instanceof SequenceNode variants
                    ? variants.getValue().stream()
                        .flatMap(node -> Section.open(node, key, new Problems("", "")).stream())
                    : Stream.of(part));
  }

  /** The readers of the parts report their syntax errors. */
  private static Optional<Section> part(Section section, String key) {
    return section.get(key).flatMap(node -> Section.open(node, key, new Problems("", "")));
  }
}
