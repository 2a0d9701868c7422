package dev.swarmsim.simulator.swarm.world.manager;

import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.NetworkModel;
import dev.swarmsim.simulator.scenario.NodeFault;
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

  private final WorldStage stage;

  SimulatedManagers(int managers, String rules, long seed) {
    String text =
        "{scenario: 1, name: elections, cluster: {managers: %d}, settings: {election-rules: %s}, steps: []}"
            .formatted(managers, rules);
    var options = RunOptions.DEFAULT.withSeed(seed).withWire(NetworkModel.Wire.DIRECT);
    try {
      stage = SwarmRun.open(SwarmRun.READER.read("elections", text), options);
    } catch (ScenarioException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  @Override
  public ElectingGroup apply(Event event, int manager) {
    String name = "m" + manager;
    var faults = SwarmCluster.of(stage.cluster()).world().injectors();
    switch (event) {
      case CRASH -> faults.power().crash(List.of(name), NodeFault.Losing.UNSYNCED);
      case RESTART -> faults.restart(List.of(name));
      case ISOLATE -> faults.links().isolate(name, List.of(name), true, true);
      case RECONNECT -> faults.heal(Optional.of(name));
      case PAUSE -> faults.processes().pause(List.of(name), Optional.empty());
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
