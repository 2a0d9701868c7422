package dev.swarmsim.simulator.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.simulator.run.FaultBegan;
import dev.swarmsim.simulator.scenario.DiskFault;
import dev.swarmsim.simulator.scenario.LinkFault;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.Target;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

final class FaultSpanRecorderTest {
  @Test
  void healEndsOnlyHealableFaults() {
    var recorder = new FaultSpanRecorder();
    var node = new Target.Node("m1");
    recorder.began(new FaultBegan(1, "disk", new DiskFault.Stall(node), Optional.empty()));
    recorder.began(new FaultBegan(2, "slow", new NodeFault.Slow(node, 2), Optional.empty()));

    recorder.began(
        new FaultBegan(3, "heal", new LinkFault.Heal(Optional.empty()), Optional.empty()));

    assertEquals(OptionalLong.empty(), recorder.bands().get(0).toNanos());
    assertEquals(OptionalLong.of(3), recorder.bands().get(1).toNanos());
  }
}
