package dev.swarmsim.simulator.runner.planted;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The coincidences in which a campaign has failed without a planted bug, as scenarios. A seed would
 * lose its coincidence with the next correction of the model, and still pass.
 *
 * <p>A scenario proves its coincidence by failing once the fix is taken back, or else by its own
 * expectations.
 */
@Tag("slow")
class FalseAlarmTest {
  private static final Path DIRECTORY = Path.of("src/test/resources/false-alarms");

  /** Runs a scenario, and returns the checks that have not held; nothing if it has passed. */
  public static final class Trial implements BiFunction<String, Long, String> {
    @Override
    public String apply(String file, Long seed) {
      try {
        RunResult result =
            ScenarioRunner.run(
                ScenarioRunner.reader().read(DIRECTORY.resolve(file)),
                RunOptions.DEFAULT.withSeed(seed));
        if (result.held()) {
          return "";
        }
        return result.checks().stream()
            .filter(check -> check.outcome() != CheckResult.Outcome.HELD)
            .map(check -> check.name() + ": " + check.detail())
            .collect(Collectors.joining("\n"));
      } catch (ScenarioException | IOException invalid) {
        throw new IllegalArgumentException(invalid);
      }
    }
  }

  static List<Arguments> files() throws IOException {
    try (Stream<Path> files = Files.list(DIRECTORY)) {
      return files.sorted().map(file -> arguments(file.getFileName().toString(), 1L)).toList();
    }
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("files")
  void coincidenceRaisesNoAlarm(String file, long seed) {
    assertEquals("", new Trial().apply(file, seed));
  }

  static List<Arguments> fixes() {
    return List.of(
        fix(
            "queued-decisions",
            "for a minute",
            new SourceBug(
                "simulator/swarm",
                "dev.swarmsim.simulator.check.LeaderBacklog",
                "idleNanos >= timeNanos",
                "true")),
        fix(
            "two-demoted-managers",
            "term < 6",
            new SourceBug(
                "scheduler",
                "dev.swarmsim.scheduler.leader.RoleManager",
                "transferLeadership(transferTargets())",
                "transferLeadership(members.members().stream().filter(m ->"
                    + " !m.equals(member)).toList())")),
        fix(
            "overtaking-appends",
            "events",
            new SourceBug("raft", "dev.swarmsim.raft.Progress", "window.rejected();", "")),
        fix(
            "paused-slow-majority",
            "no leader",
            new SourceBug(
                "simulator/machine",
                "dev.swarmsim.simulator.machine.check.WritableIffQuorum",
                "boolean obstructed = false;",
                "boolean obstructed = false; List<String> live = links.liveMembers();")),
        fix(
            "forced-manager-returns",
            "only 2 of 4 voters",
            new SourceBug(
                "simulator/swarm",
                "dev.swarmsim.simulator.swarm.world.node.RaftGroups",
                "ages.size() > 1",
                "false")),
        fix(
            "late-append-after-a-restore",
            "1 of 3 voters hold",
            new SourceBug(
                "simulator/swarm",
                "dev.swarmsim.simulator.swarm.world.daemon.Daemon",
                "isOrphan || ",
                "")),
        fix(
            "forced-learner",
            "no write has succeeded",
            new SourceBug(
                "simulator/kube",
                "dev.swarmsim.simulator.kube.plugin.KubeConvergence",
                " && !leaves(pod)",
                "")),
        fix(
            "shrinking-rollout",
            "available pods",
            new SourceBug(
                "simulator/kube",
                "dev.swarmsim.simulator.kube.check.ReplicasWithinBounds",
                "sum(before, set -> set.number(AVAILABLE)) - taken",
                "sum(after, staying)")),
        fix(
            "unbound-volume-deleted",
            "at 30s",
            new SourceBug(
                "kubernetes",
                "dev.swarmsim.kubernetes.controller.LocalProvisioner",
                "enqueue.accept(VolumeMatching.claimKey(change.before()));",
                "")));
  }

  private static Arguments fix(String name, String alarm, SourceBug undone) {
    return arguments(name + ".yaml", 1L, alarm, undone);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("fixes")
  @SuppressWarnings("unchecked") // A class object knows no type arguments.
  void alarmReturnsWithoutItsFix(String file, long seed, String alarm, SourceBug undone) {
    BiFunction<String, Long, String> trial = undone.plant(Trial.class, BiFunction.class);

    String failed = trial.apply(file, seed);

    assertTrue(failed.contains(alarm), file + " has lost its coincidence: " + failed);
  }
}
