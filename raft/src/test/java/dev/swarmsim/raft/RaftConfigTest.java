package dev.swarmsim.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.raft.quorum.QuorumRule;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class RaftConfigTest {
  @Test
  void dockerSettingsEqualThoseOfSwarmKit() {
    var docker = RaftConfig.docker();

    assertEquals(TimeUnit.SECONDS.toNanos(1), docker.tickNanos());
    assertEquals(1, docker.heartbeatTicks());
    assertEquals(10, docker.electionTicks());
    assertEquals(false, docker.preVote());
    assertEquals(true, docker.checkQuorum());
    assertEquals(65_535, docker.maxMessageBytes());
    assertEquals(256, docker.maxInflight());
    assertEquals(500, docker.entriesForSlowFollowers());
    assertEquals(QuorumRule.MAJORITY, docker.quorumRule());
  }

  @Test
  void unchangedSettingKeepsItsValue() {
    for (RaftConfig config : List.of(RaftConfig.docker(), RaftConfig.local())) {
      assertEquals(config, config.but().build());
      assertEquals(
          config, config.but().preVote(!config.preVote()).preVote(config.preVote()).build());
    }
  }

  @Test
  void outOfRangeSettingIsRejectedByName() {
    assertRejected(
        "a tick must be from 1 ms to 1 h, not 999999 ns", builder -> builder.tickNanos(999_999));
    assertRejected(
        "a tick must be from 1 ms to 1 h, not 3600000000001 ns",
        builder -> builder.tickNanos(3_600_000_000_001L));
    assertRejected(
        "heartbeatTicks must be at least 1, not 0", builder -> builder.heartbeatTicks(0));
    assertRejected(
        "electionTicks (1) must be more than heartbeatTicks (1)",
        builder -> builder.electionTicks(1));
    assertRejected(
        "electionRank must be from 0 to 1000, not -1", builder -> builder.electionRank(-1));
    assertRejected(
        "maxMessageBytes must be at least 1, not 0", builder -> builder.maxMessageBytes(0));
    assertRejected("maxInflight must be at least 1, not 0", builder -> builder.maxInflight(0));
    assertRejected(
        "maxInflightBytes must be at least 1, not 0", builder -> builder.maxInflightBytes(0));
    assertRejected(
        "snapshotChunkBytes must be at least 1, not 0", builder -> builder.snapshotChunkBytes(0));
    assertRejected(
        "entriesForSlowFollowers must be at least 0, not -1",
        builder -> builder.entriesForSlowFollowers(-1));
    assertRejected(
        "clockDriftPerMille must be from 0 to 999, not 1000",
        builder -> builder.clockDriftPerMille(1000));
  }

  private static void assertRejected(String message, UnaryOperator<RaftConfigBuilder> turned) {
    var builder = turned.apply(RaftConfig.docker().but());

    assertEquals(
        message, assertThrows(IllegalArgumentException.class, builder::build).getMessage());
  }

  @Test
  void inFlightLimitFitsTheQueueOfASlowPeer() {
    var local = RaftConfig.local();

    // The append that reaches the limit still goes.
    assertTrue(local.maxInflightBytes() + local.maxMessageBytes() <= 8 << 20);
  }
}
