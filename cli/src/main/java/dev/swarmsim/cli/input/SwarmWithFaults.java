package dev.swarmsim.cli.input;

import dev.swarmsim.simulator.scenario.FileLimit;
import dev.swarmsim.simulator.scenario.ScenarioEnd;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The scenario that {@code fuzz} makes of a swarm file: random faults, after which the swarm must
 * converge. Its name, {@code FILE.swarm+faults}, opens it in every command, so a failing seed can
 * be repeated.
 */
public final class SwarmWithFaults {
  private static final String SUFFIX = "+faults";
  private static final String TEMPLATE =
      """
      seeds: 0..999
      network: {wire: direct}
      random: {pick: 1..5, from: [crash, crash, kill, pause, partition, isolate, delay], during: 5s..2m, may-be-untested: true}
      liveness: {heal: 2m, core: all, converge-within: 16m, may-be-untested: true}
      """;

  private SwarmWithFaults() {}

  /** Returns the name with faults for a swarm file, and any other path unchanged. */
  public static Path nameFor(Path file) {
    return FileLimit.isImported(file.toString()) ? Path.of(file + SUFFIX) : file;
  }

  /** Returns the existing swarm file behind such a name. */
  static Optional<Path> swarmFile(Path name) {
    return Optional.of(name.toString())
        .filter(text -> text.endsWith(SUFFIX))
        .map(text -> Path.of(text.substring(0, text.length() - SUFFIX.length())))
        .filter(file -> FileLimit.isImported(file.toString()) && Files.exists(file));
  }

  static ScenarioSpec of(ScenarioSpec swarm, ScenarioReader reader) throws ScenarioException {
    // Random partitions name machines, so the faults must be read together with the cluster.
    ScenarioSpec withoutEnd =
        swarm.but().endsNanos(swarm.standardEndNanos()).end(ScenarioEnd.BY_TIME).build();
    return reader.read(swarm.name() + SUFFIX, ScenarioWriter.write(withoutEnd) + TEMPLATE);
  }
}
