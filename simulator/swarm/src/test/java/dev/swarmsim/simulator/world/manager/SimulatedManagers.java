package dev.swarmsim.simulator.world.manager;

import dev.swarmsim.simulator.cluster.RunSettings;
import dev.swarmsim.simulator.cluster.stage.SimStage;
import dev.swarmsim.simulator.scenario.NetworkModel;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.swarm.SwarmCluster;
import dev.swarmsim.simulator.swarm.SwarmRun;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.snakeyaml.engine.v2.events.Event;

/** Simulated managers with Docker's settings and the given election rules. */
final class SimulatedManagers implements ElectingGroup {
  private static final long WRITE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final SimStage stage;

  SimulatedManagers(int managers, String rules, long seed) {
    String text =
        "{scenario: 1, name: elections, cluster: {managers: %d}, settings: {election-rules: %s}, steps: []}"
            .formatted(managers, rules);
    var options = RunSettings.DEFAULT.withSeed(seed).withWire(NetworkModel.Wire.DIRECT);
    try {
      stage = SwarmRun.open(SwarmRun.PARSER.read("elections", text), options);
    } catch (ScenarioException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  @Override
  public ElectingGroup apply(Event event, int manager) {
    String name = "m" + manager;
    var faults = SwarmCluster.of(stage.cluster()).world().faults();
    switch (event) {
      case CRASH -> faults.crash(List.of(name));
      case RESTART -> faults.restart(List.of(name));
      case ISOLATE -> faults.isolate(name, List.of(name), true, true);
      case RECONNECT -> faults.heal(Optional.of(name));
      case PAUSE -> faults.pause(List.of(name));
      case STALL_DISK -> {
        var _ = faults.disks().stall(List.of(name));
      }
      case WRITE -> stage.docker(name, "node update --label-add written=yes m1", WRITE_NANOS);
    }
    return this;
  }

  @Override
  public ElectingGroup run(double seconds) {
    stage.runFor((long) (seconds * 1e9));
    return this;
  }

  @Override
  public long leaderTerm() {
    return stage.nodes().stream()
        .filter(node -> node.role().equals("leader"))
        .mapToLong(node -> node.term())
        .max()
        .orElse(0);
  }
}
