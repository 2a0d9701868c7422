package dev.swarmsim.simulator.advice.swarm.rehearsal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.Target;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class QuiescenceTest {
  private static final NodeFault CRASH = new NodeFault.Crash(Target.named(List.of("w1")));

  @Test
  void swarmIsNotQuietAtTheMomentWhenANodeIsMarkedDown() {
    Rehearsal first =
        TestSwarms.after("managers: 3, workers: 1", "service create -d --replicas 4 nginx");
    ImpactWatch watch = first.watch();
    first.inject(CRASH);
    first.settle();
    long downNanos = watch.markedDown().values().iterator().next();

    Rehearsal second = first.fresh();
    second.inject(CRASH);
    // The first look at the swarm comes after one second.
    second.pass(downNanos - second.nowNanos() - TimeUnit.SECONDS.toNanos(1));
    second.settle();

    assertEquals(4, second.startedTasks().size());
  }
}
