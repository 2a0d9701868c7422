package dev.swarmsim.testkit.raft;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RaftConfig;
import dev.swarmsim.raft.host.RaftServerOptions;
import dev.swarmsim.raft.host.Storage;
import dev.swarmsim.raft.storage.HeapDisk;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Random settings and absent members. {@code -Dgroup.seeds=1000} tries more seeds. */
class GroupSettingsTest {
  private static final int SEEDS = Integer.getInteger("group.seeds", 8);

  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void historyIsLinearizableWithRandomSettingsAndALateMember(int size) {
    var group =
        SimulatedGroup.of(size, Sum::new)
            .queries(_ -> SumModel.READ, (machine, _) -> Sum.text(machine.sum))
            .model(new SumModel());

    assertDoesNotThrow(
        group.randomSettings().absentMember(Duration.ofSeconds(2)).seeds(SEEDS)::check);
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void groupWithAnAbsentMemberPassesUnderAllOperations(int size) {
    var group = SimulatedGroup.ofStored(size, ArrayList<String>::new, Journal::new);

    assertDoesNotThrow(
        group.randomSettings().absentMember().operations(GroupOperation.values()).seeds(SEEDS)
            ::check);
  }

  @ParameterizedTest
  @ValueSource(longs = 1)
  void absentMemberStartsAtItsTimeAndCatchesUp(long seed) {
    try (var group =
        SimulatedGroup.of(3, Sum::new).absentMember(Duration.ofSeconds(2)).seed(seed).start()) {
      group.await(group.submit(Sum.text(7)));
      group.runFor(Duration.ofSeconds(1));
      assertEquals(Optional.empty(), group.machine("m3"));

      group.runFor(Duration.ofSeconds(5));

      assertEquals(7, group.machine("m3").orElseThrow().sum);
    }
  }

  @Test
  void logHasTheFormatThatUsersDeploy() {
    var self = new Member(new MemberId(1), "m1:1", "");
    var simulated = RaftServerOptions.joiner(self, "group", new Storage.OnDisk(new HeapDisk()));
    var deployed = RaftServerOptions.joiner(self, "group", new Storage.Files(Path.of("data")));

    assertEquals(
        deployed.build().reuseSegments(),
        GroupSettings.FIXED.applyTo(simulated).build().reuseSegments());
  }

  @Test
  void groupOfTwoCannotHaveAnAbsentMember() {
    assertThrows(IllegalStateException.class, SimulatedGroup.of(2, Sum::new)::absentMember);
  }

  @Test
  void someSeedsHaveTheDefaultsAndMostHaveTheirOwnSettings() {
    var group = SimulatedGroup.of(3, Sum::new).randomSettings();

    var drawn =
        LongStream.rangeClosed(1, 50)
            .mapToObj(seed -> group.setup(seed).settings())
            .distinct()
            .toList();

    assertTrue(drawn.contains(GroupSettings.DEFAULTS));
    assertTrue(drawn.size() > 30, drawn.size() + " different settings");
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void givenSettingsCallsAndFaultsStay(long seed) {
    var group = SimulatedGroup.of(3, Sum::new).raft(RaftConfig.docker()).snapshotEveryEntries(7);
    GroupPlan before = group.plan(seed);

    group.randomSettings().absentMember();

    assertEquals(before, group.plan(seed));
    assertEquals(RaftConfig.docker(), group.setup(seed).raft());
    assertEquals(7, group.setup(seed).settings().snapshotEveryEntries());
  }

  @Test
  void failureNamesTheDrawnSettings() {
    var group = SimulatedGroup.of(5, Sum::new).randomSettings().withoutSessions();

    String message = assertThrows(GroupFailure.class, group::check).getMessage();

    assertTrue(message.contains("The settings are the library's defaults"), message);
  }
}
