package dev.swarmsim.simulator.swarm.world;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.run.FaultEnded;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.scenario.FaultCatalogue;
import dev.swarmsim.simulator.scenario.FaultKind;
import dev.swarmsim.simulator.scenario.FaultKind.Trait;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.swarm.SwarmRun;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the example of every row of the fault catalogue. */
final class FaultExamplesTest {
  /** After the fault the swarm writes, takes snapshots, pulls an image and reconnects. */
  private static final String BUSY_SWARM =
      """
      settings: {snapshot-every: 5}
      steps:
        - {at: 10s, on: m1, docker: service create -d --name web -p 8080:80 --health-cmd true --health-interval 1s nginx}
        - {at: 20s, backup: m1, name: monday}
        - {at: 30s, id: example, %s
        - {at: 31s, on: m1, docker: service create -d --mode global redis, may-fail: true}
        - {at: 31s, on: w2, docker: run -d --log-driver fluentd nginx, may-fail: true}
        - {at: 31s, on: w2, docker: volume create -o type=nfs -o device=nas:/export shared, may-fail: true}
        - {at: 32s, on: w2, docker: run -d -v shared:/data nginx, may-fail: true}
        - {at: 35s, reset: all}
      """;

  private static final String BROKEN_SWARM =
      """
      steps:
        - {at: 20s, pause: m1}
        - {at: 20s, crash: m2}
        - {at: 20s, isolate: m3}
        - {at: 30s, %s
      expect:
        at:
          - {time: 29s, that: reachable(managers) == 2}
          - {time: 35s, that: reachable(managers) == 3}
      """;

  private static Stream<FaultKind<?>> ofSwarm() {
    return FaultCatalogue.kinds().stream()
        .filter(kind -> kind.needs().map(OrchestratorProfile.SWARM::has).orElse(true));
  }

  static Stream<FaultKind<?>> faults() {
    return ofSwarm().filter(kind -> !kind.has(Trait.RECOVERY));
  }

  static Stream<FaultKind<?>> recoveries() {
    return ofSwarm().filter(kind -> kind.has(Trait.RECOVERY));
  }

  @ParameterizedTest
  @MethodSource("faults")
  void exampleHasAnEffect(FaultKind<?> kind) throws ScenarioException {
    var effects = new TreeMap<String, String>();
    var observer =
        new Observer() {
          @Override
          public void faultEnded(FaultEnded fault) {
            effects.put(fault.id(), fault.effect());
          }
        };

    SwarmRun result = run(kind, BUSY_SWARM, RunOptions.DEFAULT.watchedBy(observer));

    assertTrue(result.held(), result::toString);
    assertFalse(effects.getOrDefault("example", "").isEmpty(), kind.example());
  }

  @ParameterizedTest
  @MethodSource("recoveries")
  void recoveryExampleBringsAManagerBack(FaultKind<?> kind) throws ScenarioException {
    SwarmRun result = run(kind, BROKEN_SWARM, RunOptions.DEFAULT);

    assertTrue(result.held(), result::toString);
  }

  private static SwarmRun run(FaultKind<?> kind, String swarm, RunOptions options)
      throws ScenarioException {
    String text =
        "scenario: 1\nname: example\ncluster: {managers: 5, workers: 2}\n"
            + "network: {wire: direct, model: %s}\n"
                .formatted(kind.has(Trait.NEEDS_DATAGRAMS) ? "datagram" : "stream")
            + swarm.formatted(kind.example().substring(1));
    return SwarmRun.of(SwarmRun.READER.read("example.yaml", text), options);
  }
}
