package dev.swarmsim.simulator.lessons.play;

import dev.swarmsim.simulator.scenario.read.ScenarioCatalogue;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The words of a command, without those that change only what it prints.
 *
 * @param kubectl whether it is one of Kubernetes; that of a tool begins with the tool's name
 */
record DockerWords(boolean kubectl, List<String> words) {
  private static final Set<String> COSMETIC = Set.of("docker", "--quiet", "-q", "--detach", "-d");
  private static final Set<String> SWARM_GROUPS =
      Set.of("service", "stack", "node", "swarm", "network", "secret", "config");
  private static final Set<String> READS =
      Set.of("ls", "list", "ps", "inspect", "logs", "services", "config", "join-token");

  /** Commands that reach the containers of tasks, or the images that tasks pull. */
  private static final Set<String> LOCAL_CHANGES =
      Set.of("kill", "stop", "restart", "rm", "pause", "push", "rmi");

  /** The words of kubectl commands that change nothing. */
  private static final Set<String> KUBECTL_READS =
      Set.of(
          "get",
          "describe",
          "logs",
          "exec",
          "wait",
          "events",
          "api-resources",
          "config",
          "help",
          "status",
          "history",
          "list",
          "health",
          "check-expiration",
          "version",
          "token",
          "upload-certs",
          "--dry-run",
          "--help",
          "-h");

  /** The words that mean the same to a lesson. */
  private static final Map<String, String> KUBECTL_SYNONYMS =
      Map.of(
          "apply",
          "create",
          "deploy",
          "deployment",
          "deployments",
          "deployment",
          "po",
          "pod",
          "pods",
          "pod",
          "svc",
          "service",
          "services",
          "service");

  static DockerWords of(String line) {
    String program = line.strip().split(" ", 2)[0];
    if (program.equals("kubectl") || ScenarioCatalogue.isTool(program)) {
      return new DockerWords(
          true,
          Stream.of(line.strip().split("[\\s=/\"']+", -1))
              .skip(program.equals("kubectl") ? 1 : 0)
              .filter(word -> !word.isEmpty())
              .map(word -> KUBECTL_SYNONYMS.getOrDefault(word, word))
              .toList());
    }
    return new DockerWords(
        false,
        Stream.of(line.strip().split("[\\s=\"']+", -1))
            .filter(word -> !word.isEmpty() && !COSMETIC.contains(word))
            .toList());
  }

  /** Returns whether the command can change the swarm or its tasks. */
  boolean changes() {
    if (words.size() < 2 || words.contains("--help")) {
      return false;
    }
    if (kubectl) {
      return words.stream().noneMatch(KUBECTL_READS::contains);
    }
    return SWARM_GROUPS.contains(words.getFirst())
        ? !READS.contains(words.get(1))
        : words.stream().limit(2).anyMatch(LOCAL_CHANGES::contains);
  }

  /**
   * Returns whether both are commands for the same kind of object, such as services. Most of
   * kubectl's suit any kind.
   */
  boolean sameGroup(DockerWords other) {
    return kubectl == other.kubectl
        && (kubectl || (!other.words.isEmpty() && words.getFirst().equals(other.words.getFirst())));
  }

  /** Returns whether this is the other command, in any order, for all or some of its machines. */
  boolean follows(DockerWords other, List<String> machines) {
    return other.words.containsAll(words)
        && other.words.stream().allMatch(word -> words.contains(word) || machines.contains(word));
  }
}
