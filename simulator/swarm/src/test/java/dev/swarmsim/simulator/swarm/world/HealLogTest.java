package dev.swarmsim.simulator.swarm.world;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.simulator.machine.fault.Injectors;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.swarm.SwarmRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What the log says when faults are healed. */
final class HealLogTest {
  @Test
  void healingEverythingDoesNotContradictItself() throws ScenarioException {
    var lines = new ArrayList<String>();
    WorldStage stage =
        SwarmRun.open(
            SwarmRun.READER.read("heal.yaml", "{scenario: 1, name: heal, cluster: {managers: 1}}"),
            RunOptions.DEFAULT.loggedTo(line -> lines.add(line.text())));
    Injectors faults = stage.view().faults();
    lines.clear();

    faults.heal(Optional.empty());
    faults.revive(stage.names());

    assertEquals(List.of("no link fault or slowdown to heal", "all remaining faults end"), lines);
  }
}
