package dev.swarmsim.testkit.raft;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.raft.RaftConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Correct state machines pass in operation too. {@code -Dgroup.seeds=1000} tries more seeds. */
class GroupOperationTest {
  private static final int SEEDS = Integer.getInteger("group.seeds", 5);

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 5})
  void historyIsLinearizableUnderAllOperations(int size) {
    var group =
        SimulatedGroup.of(size, Sum::new)
            .queries(_ -> SumModel.READ, (machine, _) -> Sum.text(machine.sum))
            .model(new SumModel());

    assertDoesNotThrow(group.operations(GroupOperation.values()).seeds(SEEDS)::check);
  }

  @Test
  void entriesFromDiskArriveInManyMessages() {
    var raft = RaftConfig.local().but().maxMessageBytes(250).maxInflight(4).build();
    var group = SimulatedGroup.of(3, Sum::new).raft(raft).snapshotEveryEntries(1000);

    assertDoesNotThrow(group.operations(GroupOperation.SLOW_SNAPSHOTS).seeds(SEEDS)::check);
  }

  @Test
  void machineWithItsOwnDiskPassesUnderAllOperations() {
    var group = SimulatedGroup.ofStored(3, ArrayList<String>::new, Journal::new);

    assertDoesNotThrow(group.operations(GroupOperation.values()).seeds(SEEDS)::check);
  }

  @ParameterizedTest
  @CsvSource({
    "CHANGE_MEMBERS, 'has voters .* and learners \\[\\d.*'",
    "TRANSFER_LEADERSHIP, is the leader in term .*",
    "REPLACE_MEMBER, 'has voters \\[\\d, \\d, 4\\] and learners \\[\\]'",
    "SLOW_SNAPSHOTS, .*its log has reached maxLogBytes.*"
  })
  void operationHasItsEffectWithoutAnyFault(GroupOperation kind, String line) {
    var setup = SimulatedGroup.of(3, Sum::new).faults(List.of()).operations(kind);

    assertTrue(
        LongStream.rangeClosed(1, 5)
            .anyMatch(seed -> {
              try (var group = new RunningGroup<>(setup.setup(seed), seed)) {
                assertEquals(Optional.empty(), group.play(setup.plan(seed)));
                return group.log().stream()
                    .anyMatch(logged -> logged.matches(".* of \"simulated\" " + line));
              }
            }));
  }

  @ParameterizedTest
  @ValueSource(longs = 3)
  void operationsLeaveTheCallsAndFaultsOfASeedAlone(long seed) {
    GroupPlan without = SimulatedGroup.of(3, Sum::new).plan(seed);
    var group = SimulatedGroup.of(3, Sum::new).operations(GroupOperation.values()).seed(seed);

    assertEquals(without, group.plan(seed).withOperations(List.of()));
    assertEquals(group.check(), group.check());
  }
}
