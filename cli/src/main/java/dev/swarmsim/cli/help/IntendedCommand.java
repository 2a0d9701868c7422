package dev.swarmsim.cli.help;

import dev.swarmsim.cli.input.BuiltInScenarios;
import dev.swarmsim.simulator.lessons.Course;
import dev.swarmsim.simulator.scenario.FaultCatalogue;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the command that a user meant by words that name none, such as {@code crash m2}. */
final class IntendedCommand {
  private static final Map<String, String> SYNONYMS =
      Map.ofEntries(
          Map.entry("start", "serve"),
          Map.entry("up", "serve"),
          Map.entry("ui", "serve"),
          Map.entry("web", "serve"),
          Map.entry("kubernetes", "serve --orchestrator kubernetes"),
          Map.entry("k8s", "serve --orchestrator kubernetes"),
          Map.entry("kube", "serve --orchestrator kubernetes"),
          Map.entry("play", "demo"),
          Map.entry("learn", "demo"),
          Map.entry("tutorial", "demo"),
          Map.entry("test", "run"),
          Map.entry("check", "validate"),
          Map.entry("status", "live"),
          Map.entry("resume", "live resume"),
          Map.entry("speed", "live speed"),
          Map.entry("ls", "list"),
          Map.entry("commands", "help all"));

  /** The docker commands that one tries first on a swarm. */
  private static final Set<String> DOCKER =
      Set.of(
          "config",
          "container",
          "exec",
          "images",
          "info",
          "logs",
          "network",
          "node",
          "ps",
          "secret",
          "service",
          "stack",
          "swarm",
          "volume");

  /** The same for kubectl. */
  private static final Set<String> KUBECTL =
      Set.of(
          "apply", "cordon", "create", "delete", "describe", "drain", "expose", "get", "rollout");

  private IntendedCommand() {}

  /** Returns the words that should follow the program's name; empty if there is no good guess. */
  static Optional<String> of(List<String> words) {
    String first = words.getFirst();
    String rest =
        words.stream()
            .skip(1)
            .map(word -> " " + DockerCommandLine.quote(word))
            .collect(Collectors.joining());
    if (SYNONYMS.containsKey(first)) {
      return Optional.of(SYNONYMS.get(first) + rest);
    }
    if (rest.isEmpty() && FaultCatalogue.named(first).isPresent()) {
      return Optional.of(first.equals("pause") ? "live pause" : "help fault");
    }
    return commandFor(first).map(command -> command + " " + DockerCommandLine.quote(first) + rest);
  }

  /** Returns the command that takes a word as its first argument. */
  private static Optional<String> commandFor(String word) {
    if (Stream.of(ListCommand.Topic.values()).anyMatch(topic -> topic.toString().equals(word))) {
      return Optional.of("list");
    }

    if (FaultCatalogue.named(word).isPresent()) {
      return Optional.of("fault");
    }
    if (DOCKER.contains(word)) {
      return Optional.of("docker");
    }
    if (KUBECTL.contains(word)) {
      return Optional.of("kubectl");
    }
    if (Course.names().contains(word)) {
      return Optional.of("demo");
    }
    return Optional.of("run")
        .filter(_ -> word.matches(".*\\.ya?ml") || BuiltInScenarios.text(word).isPresent());
  }
}
