package dev.swarmsim.raft;

import static dev.swarmsim.raft.Harness.at;
import static dev.swarmsim.raft.Harness.bytes;
import static dev.swarmsim.raft.Harness.disk;
import static dev.swarmsim.raft.Harness.member;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Effect.Role;
import dev.swarmsim.raft.Message.AppendAccepted;
import dev.swarmsim.raft.Message.SnapshotChunk;
import dev.swarmsim.raft.Message.SnapshotReply;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests how a follower assembles and installs a snapshot (§7). */
class SnapshotReceivingTest {
  private static final Configuration THREE = Harness.configuration(3);
  private static final Snapshot SNAPSHOT = new Snapshot(at(9, 3), THREE, bytes("0123456789"));

  /** Returns the 4-byte chunk of that snapshot at that offset, from a leader of term 3. */
  private static SnapshotChunk piece(Snapshot snapshot, int offset) {
    ByteString data = snapshot.data();
    int end = Math.min(data.size(), offset + 4);
    return new SnapshotChunk(
        3,
        snapshot.last(),
        snapshot.configuration(),
        offset,
        data.substring(offset, end),
        end == data.size(),
        snapshot.checksum());
  }

  private final SingleMember follower = SingleMember.follower(Harness.PLAIN, disk(3, 3, 1));

  private void receive(Snapshot snapshot, int... offsets) {
    for (int offset : offsets) {
      follower.receive(2, piece(snapshot, offset));
    }
  }

  @Test
  void allChunksInOrderMakeTheSnapshot() {
    receive(SNAPSHOT, 0, 4, 8);

    assertEquals(9, follower.node().appliedIndex());
    assertEquals(9, follower.node().commitIndex());
    assertEquals(at(9, 3), follower.node().log().last());
    assertEquals(Optional.of(SNAPSHOT), follower.host().disk().state().snapshot());
    assertEquals(
        List.of(
            new SnapshotReply(3, at(9, 3), 4),
            new SnapshotReply(3, at(9, 3), 8),
            new SnapshotReply(3, at(9, 3), 10)),
        follower.takeSentTo(2));
  }

  @Test
  void duplicateChunkIsDropped() {
    receive(SNAPSHOT, 0, 0, 4, 0, 4, 8);

    assertTrue(follower.host().takeEffects().contains(new Effect.Restore(SNAPSHOT)));
  }

  @Test
  void earlyChunkIsDroppedAndTheExpectedOneRequested() {
    receive(SNAPSHOT, 8);
    assertEquals(List.of(new SnapshotReply(3, at(9, 3), 0)), follower.takeSentTo(2));
    receive(SNAPSHOT, 0, 8);
    assertEquals(new SnapshotReply(3, at(9, 3), 4), follower.takeSentTo(2).getLast());
    assertEquals(1, follower.node().appliedIndex());

    receive(SNAPSHOT, 4, 8);

    assertEquals(9, follower.node().appliedIndex());
  }

  @Test
  void chunkOfAnotherSnapshotStartsThatSnapshot() {
    var other = new Snapshot(at(12, 3), THREE, bytes("abcdef"));
    receive(SNAPSHOT, 0, 4);

    receive(other, 0);
    receive(SNAPSHOT, 8);
    assertEquals(1, follower.node().appliedIndex(), "never a mixture");
    receive(other, 0, 4);

    assertEquals(12, follower.node().appliedIndex());
    assertTrue(follower.host().takeEffects().contains(new Effect.Restore(other)));
  }

  @Test
  void samePositionWithOtherDataRestartsTheTransfer() {
    var other = new Snapshot(at(9, 3), THREE, bytes("abcdefghij"));
    receive(SNAPSHOT, 0, 4);

    receive(other, 8);
    assertEquals(1, follower.node().appliedIndex());
    receive(other, 0, 4, 8);

    assertTrue(follower.host().takeEffects().contains(new Effect.Restore(other)));
  }

  @Test
  void snapshotWithAWrongChecksumIsDiscarded() {
    receive(SNAPSHOT, 0);
    var damaged =
        new SnapshotChunk(3, at(9, 3), THREE, 4, bytes("4x67"), false, SNAPSHOT.checksum());
    follower.receive(2, damaged);
    follower.takeSent();

    receive(SNAPSHOT, 8);

    assertEquals(1, follower.node().appliedIndex());
    assertEquals(List.of(), follower.takeSentTo(2));
    receive(SNAPSHOT, 8);
    assertEquals(List.of(new SnapshotReply(3, at(9, 3), 0)), follower.takeSentTo(2));
    receive(SNAPSHOT, 0, 4, 8);
    assertEquals(9, follower.node().appliedIndex());
  }

  @Test
  void emptySnapshotWithAWrongChecksumGetsNoReply() {
    // A reply that asks for byte 0 would mean that all 0 bytes have arrived.
    follower.receive(2, new SnapshotChunk(3, at(9, 3), THREE, 0, ByteString.EMPTY, true, 77));

    assertEquals(1, follower.node().appliedIndex());
    assertEquals(List.of(), follower.takeSentTo(2));
  }

  @Test
  void emptySnapshotIsOneChunk() {
    var empty = new Snapshot(at(9, 3), THREE, ByteString.EMPTY);

    receive(empty, 0);

    assertEquals(9, follower.node().appliedIndex());
  }

  @Test
  void duplicateSnapshotGetsTheCommitIndexAndIsNotRestored() {
    receive(SNAPSHOT, 0, 4, 8);
    follower.takeSent();
    follower.host().takeEffects();

    receive(SNAPSHOT, 0, 4, 8);

    assertEquals(
        List.of(new AppendAccepted(3, 9), new AppendAccepted(3, 9), new AppendAccepted(3, 9)),
        follower.takeSentTo(2));
    assertEquals(
        List.of(),
        follower.host().takeEffects().stream()
            .filter(effect -> !(effect instanceof Effect.Send))
            .toList());
  }

  @Test
  void olderSnapshotIsNotRestored() {
    receive(SNAPSHOT, 0, 4, 8);
    follower.takeSent();

    receive(new Snapshot(at(5, 3), THREE, bytes("old")), 0);

    assertEquals(List.of(new AppendAccepted(3, 9)), follower.takeSentTo(2));
    assertEquals(9, follower.node().appliedIndex());
  }

  @Test
  void newerSnapshotReplacesOneThatIsStillBeingWritten() {
    follower.host().holdWrites();
    receive(SNAPSHOT, 0, 4, 8);
    var newer = new Snapshot(at(20, 3), THREE, bytes("new"));
    receive(newer, 0);

    follower.host().finishWrites();

    assertEquals(20, follower.node().appliedIndex());
    var restored =
        follower.host().takeEffects().stream().filter(Effect.Restore.class::isInstance).toList();
    assertEquals(new Effect.Restore(newer), restored.getLast());
  }

  @Test
  void entriesAfterASnapshotAreAppliedAfterItInAnyWriteOrder() {
    follower.host().holdWrites();
    receive(SNAPSHOT, 0, 4, 8);
    var entry = new Entry(10, 3, new Entry.Noop());
    follower.receive(2, new Message.AppendRequest(3, at(9, 3), List.of(entry), 10));
    assertEquals(1, follower.node().appliedIndex());
    follower.host().takeEffects();

    follower.host().finishWrites();

    assertEquals(10, follower.node().appliedIndex());
    assertEquals(
        List.of(new Effect.Restore(SNAPSHOT), new Effect.Apply(List.of(entry))),
        follower.host().takeEffects().stream()
            .filter(effect -> effect instanceof Effect.Restore || effect instanceof Effect.Apply)
            .toList());
  }

  @Test
  void snapshotSetsAnyKindOfMembership() {
    var shape =
        new Configuration(
            List.of(member(2), member(3), member(4)),
            List.of(member(1), member(2), member(3)),
            List.of(member(5)),
            List.of(member(1)),
            true);

    receive(new Snapshot(at(9, 3), shape, bytes("x")), 0);

    assertEquals(shape, follower.node().configuration());
    assertTrue(follower.host().takeEffects().contains(new Effect.MembershipChanged(shape)));
    assertEquals(shape, follower.group().restart(1).node().configuration());
  }

  @Test
  void snapshotCanDemoteAVoter() {
    var demoting = new Configuration(List.of(member(2), member(3)), List.of(), List.of(member(1)));

    receive(new Snapshot(at(9, 3), demoting, bytes("x")), 0);
    follower.group().pass(50);

    assertEquals(Role.FOLLOWER, follower.node().role());
    assertEquals(3, follower.node().term());
  }

  @Test
  void snapshotCanPromoteALearner() {
    var learning = new Configuration(List.of(member(2)), List.of(), List.of(member(1)));
    var learner = SingleMember.follower(Harness.PLAIN, DurableState.founding(learning));
    var promoting = new Snapshot(at(9, 3), Harness.configuration(2), bytes("x"));

    learner.receive(2, piece(promoting, 0));
    learner.group().pass(20);

    assertEquals(Role.CANDIDATE, learner.node().role());
  }

  @Test
  void onlyACompleteSnapshotSurvivesARestart() {
    receive(SNAPSHOT, 0, 4, 8);

    var again = follower.group().restart(1);
    again.step(new Input.Woken());

    assertEquals(9, again.node().appliedIndex());
    assertEquals(10, again.node().log().firstIndex());
    assertTrue(again.takeEffects().contains(new Effect.Restore(SNAPSHOT)));
  }

  @Test
  void partialSnapshotSurvivesAPreVote() {
    var impatient = SingleMember.follower(Harness.config(true, false), disk(3, 3, 1));
    impatient.receive(2, piece(SNAPSHOT, 0));
    impatient.receive(2, piece(SNAPSHOT, 4));
    impatient.group().pass(20);
    assertEquals(Role.PRE_CANDIDATE, impatient.node().role());

    impatient.receive(2, piece(SNAPSHOT, 8));

    assertEquals(9, impatient.node().appliedIndex());
  }

  @Test
  void partialSnapshotIsDroppedWhenTheTermChanges() {
    receive(SNAPSHOT, 0, 4);

    follower.receive(3, new Message.Heartbeat(4, 0, 1));
    var last = piece(SNAPSHOT, 8);
    follower.receive(
        3, new SnapshotChunk(4, last.last(), THREE, 8, last.data(), true, last.checksum()));

    assertEquals(1, follower.node().appliedIndex());
  }
}
