package dev.swarmsim.simulator.run.cluster;

import dev.swarmsim.simulator.machine.check.RaftRule;
import dev.swarmsim.simulator.scenario.ImportedCluster;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.read.ScenarioCatalogue;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An orchestrator, or any other system on Raft, as everything above it sees it. {@code
 * Orchestrators} finds them with {@link java.util.ServiceLoader}.
 */
public interface OrchestratorPlugin {
  /** Returns its names, words and capabilities. */
  OrchestratorProfile profile();

  /** Returns the checks that {@code always:} may name, in the order of reports. */
  default List<ScenarioCatalogue.Entry> checks() {
    return Stream.of(RaftRule.values())
        .map(rule -> new ScenarioCatalogue.Entry(rule.checkName(), rule.about()))
        .toList();
  }

  /**
   * Returns the error in a command line of its client, without running it.
   *
   * @param line lacks the name of the program, unless that is a tool such as etcdctl; it may
   *     contain {@code $NAME}
   */
  Optional<String> validate(String line);

  /**
   * Parses a file that {@code swarmsim import} has written for this orchestrator.
   *
   * @return empty if it has no format of its own
   * @throws IllegalArgumentException with a message for users, if the file is invalid
   */
  default Optional<ImportedCluster> imported(String text) {
    return Optional.empty();
  }

  /** Creates machines that are off, with the orchestrator installed. */
  SimCluster create(ClusterSetup setup);
}
