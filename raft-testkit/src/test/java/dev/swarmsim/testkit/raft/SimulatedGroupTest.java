package dev.swarmsim.testkit.raft;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.raft.RaftConfig;
import dev.swarmsim.raft.kv.KeyValueMachine;
import dev.swarmsim.raft.quorum.QuorumRule;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.LinkFault;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.Target;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Correct state machines pass, which also tests the library. {@code -Dgroup.seeds=1000} tries more
 * seeds.
 */
class SimulatedGroupTest {
  private static final int SEEDS = Integer.getInteger("group.seeds", 10);
  private static final Duration SECOND = Duration.ofSeconds(1);

  @ParameterizedTest
  @EnumSource
  void historyIsLinearizableUnderRandomFaults(RaftConfig.Reads reads) {
    GroupReport report =
        SimulatedGroup.of(5, Sum::new)
            .raft(
                RaftConfig.local()
                    .but()
                    .reads(reads)
                    .entriesForSlowFollowers(0)
                    .snapshotChunkBytes(8)
                    .build())
            .queries(_ -> SumModel.READ, (machine, _) -> Sum.text(machine.sum))
            .model(new SumModel())
            .seeds(SEEDS)
            .check();

    assertEquals(150L * SEEDS, report.calls());
    assertTrue(report.faults() > 2L * SEEDS, report.toString());
    // The final power cut alone restores five.
    assertTrue(report.restores() > 6L * SEEDS, report.toString());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void machineWithItsOwnDiskAppliesNothingTwice(int size) {
    var raft = RaftConfig.local().but().entriesForSlowFollowers(0).snapshotChunkBytes(32).build();

    assertDoesNotThrow(
        SimulatedGroup.ofStored(size, ArrayList<String>::new, Journal::new).raft(raft).seeds(SEEDS)
            ::check);
  }

  @Test
  void keyValueStorePasses() {
    var group =
        SimulatedGroup.of(3, KeyValueMachine::new)
            .commands(random ->
                Sum.text("append k%d %d".formatted(random.nextInt(3), random.nextInt(10))));

    assertDoesNotThrow(group.seeds(SEEDS)::check);
  }

  @Test
  void machineThatRecognizesDuplicatesNeedsNoSession() {
    var group =
        SimulatedGroup.of(5, KeyValueMachine::new)
            .commands(random -> Sum.text("create k%d x".formatted(random.nextLong())));

    assertDoesNotThrow(group.withoutSessions().seeds(SEEDS)::check);
  }

  @ParameterizedTest
  @ValueSource(longs = 7)
  void sameSeedGivesTheSameRun(long seed) {
    GroupReport first = SimulatedGroup.of(5, Sum::new).seed(seed).check();

    assertEquals(first, SimulatedGroup.of(5, Sum::new).seed(seed).check());
    assertNotEquals(
        first.traceHash(), SimulatedGroup.of(5, Sum::new).seed(seed + 1).check().traceHash());
  }

  @Test
  void commandsThatChangeNothingAreNoTest() {
    var error =
        assertThrows(
            IllegalStateException.class,
            SimulatedGroup.of(3, KeyValueMachine::new).seeds(1)::check);

    assertTrue(error.getMessage().startsWith("no command changed the state"), error.getMessage());
  }

  @Test
  void faultThatDestroysALogIsRejected() {
    var replace = TimedFault.of(SECOND, new NodeFault.Replace(Target.Group.LEADER), SECOND);

    assertThrows(
        IllegalArgumentException.class,
        () -> SimulatedGroup.of(3, Sum::new).faults(List.of(replace)));
  }

  @Test
  void raftChecksFindAnUnsafeQuorumRule() {
    var halves = new LinkFault.Isolate(Target.Group.ONE_FOLLOWER, Action.Direction.BOTH);
    var group =
        SimulatedGroup.of(2, Sum::new)
            .raft(RaftConfig.local().withQuorumRule(QuorumRule.HALF))
            .faults(List.of(TimedFault.of(SECOND, halves, SECOND)));

    assertEquals("committed-on-majority", assertThrows(GroupFailure.class, group::check).check());
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void commandWaitsForTheQuorumAndIsAppliedOnce(long seed) {
    try (var group = SimulatedGroup.of(3, Sum::new).seed(seed).start()) {
      group.inject(new NodeFault.Crash(Target.Group.FOLLOWERS), Duration.ofSeconds(5));
      var result = group.submit(Sum.text(7));
      group.runFor(Duration.ofSeconds(4));

      assertFalse(result.isDone());
      assertEquals("7 1", group.await(result).toStringUtf8());
      assertEquals(1, group.verify().calls());
    }
  }
}
