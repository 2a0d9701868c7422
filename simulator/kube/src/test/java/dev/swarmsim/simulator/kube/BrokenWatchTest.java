package dev.swarmsim.simulator.kube;

import static dev.swarmsim.simulator.kube.EtcdMembersTest.THREE;
import static dev.swarmsim.simulator.kube.EtcdMembersTest.passes;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.simulator.kube.wire.StorePosition;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Watches whose messages are lost with a connection. */
class BrokenWatchTest {
  /**
   * The kubelet moves to cp2, so cp1 opens a connection of its own to it, for a log. That
   * connection is dead when the next kubelet asks cp1 for its lists. The delays decide whether a
   * list is lost before cp1 receives the reset, which happens with most seeds.
   */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void listThatIsLostOnAnOldConnectionIsSentAgain(long seed) throws ScenarioException {
    List<String> findings =
        passes(
            THREE,
            """
            seed: %d
            steps:
              - {at: 5s, on: cp2, kubectl: create deployment web --image nginx}
              - {at: 15s, kill: cp1, process: api-server, for: 5s}
              - {at: 30s, on: cp1, kubectl: logs deployment/web}
              - {at: 45s, replace: w1}
              - {at: 46s, on: cp2, kubectl: scale deployment web --replicas 2}
            expect:
              always: [{from: 53s, to: 2m, that: running(web) == 2}]
            """
                .formatted(seed));

    assertEquals(List.of(), findings);
  }

  /** Otherwise it would count as a client of another history, which has missed a restore. */
  @Test
  void clientWithoutAListHasNoRevisionToResumeFrom() {
    assertEquals(StorePosition.NONE, StorePosition.NONE.advancedTo(828));
  }
}
