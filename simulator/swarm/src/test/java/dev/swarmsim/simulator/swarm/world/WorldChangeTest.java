package dev.swarmsim.simulator.swarm.world;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.simulator.run.WorldChange;
import dev.swarmsim.simulator.run.WorldChange.MachineState;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.swarm.SwarmCluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class WorldChangeTest {
  private final SimWorld world =
      SwarmCluster.of(Swarm.of("managers: 5, workers: 2").stage().cluster()).world();

  @Test
  void changedMachinesAreNamedAndEarlierStatesStay() {
    WorldChange before = new SwarmView(world).machines();
    world.injectors().power().crash(List.of("w2", "m1"), NodeFault.Losing.UNSYNCED);
    world.injectors().processes().pause(List.of("m5"), Optional.empty());

    WorldChange after = new SwarmView(world).machines();

    assertEquals(List.of("m1", "m5", "w2"), after.changedSince(before));
    assertEquals(List.of("m1", "m5", "w2"), after.changedSince(copy(before)));
    assertEquals(List.of(), after.changedSince(after));
    assertEquals(7, after.changedSince(WorldChange.NONE).size());
    assertEquals(MachineState.UP, before.machines().get("m1"));
    assertEquals(MachineState.PAUSED, after.machines().get("m5"));
  }

  @Test
  void machinesBehaveAsASortedMap() {
    world.injectors().power().crash(List.of("w2"), NodeFault.Losing.UNSYNCED);

    WorldChange change = new SwarmView(world).machines();

    assertEquals(copy(change), change);
    assertEquals(change, copy(change));
    assertEquals(copy(change).hashCode(), change.hashCode());
    assertEquals("m1", change.machines().firstKey());
    assertEquals(
        Map.of("w1", MachineState.UP, "w2", MachineState.OFF), change.machines().tailMap("w"));
  }

  private static WorldChange copy(WorldChange change) {
    return new WorldChange(
        change.timeNanos(), new TreeMap<>(change.machines()), List.copyOf(change.cut()));
  }
}
