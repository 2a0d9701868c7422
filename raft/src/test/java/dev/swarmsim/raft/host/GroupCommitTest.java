package dev.swarmsim.raft.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class GroupCommitTest {
  private static final long MILLISECOND = 1_000_000;
  private static final long NOW = 1000 * MILLISECOND;
  private static final double ROUNDING_NANOS = 100;

  private final GroupCommit group = afterSyncsOf(MILLISECOND);

  @Test
  void nothingIsDueWithoutRequests() {
    group.inFlight(NOW, 5);
    group.inFlight(NOW, 0);

    assertEquals(Long.MAX_VALUE, group.deadlineNanos());
  }

  @Test
  void singleClientNeverWaits() {
    for (long now = NOW; now < NOW + 3; now++) {
      group.add(now, proposals(1, 100));

      assertEquals(now, group.deadlineNanos());

      group.inFlight(now, group.take().size());
      group.inFlight(now, 0);
    }
  }

  @Test
  void twoGroupsOfClientsBecomeOne() {
    group.inFlight(NOW, 3);
    group.add(NOW, proposals(2, 100));
    long applied = NOW + MILLISECOND;
    group.inFlight(applied, 0);
    group.add(applied, proposals(2, 100));

    assertTrue(group.deadlineNanos() > applied, "one client has not returned");

    group.add(applied, proposals(1, 100));

    assertTrue(group.deadlineNanos() <= applied);
    assertEquals(5, group.take().size());
  }

  @Test
  void clientsThatDoNotReturnCostHalfASync() {
    group.inFlight(NOW, 3);
    group.add(NOW, proposals(1, 100));
    group.inFlight(NOW + MILLISECOND, 0);

    assertEquals(NOW + 1.5 * MILLISECOND, (double) group.deadlineNanos(), ROUNDING_NANOS);
  }

  @Test
  void commandThatNeverCommitsCostsThreeSyncs() {
    group.inFlight(NOW, 1);
    group.add(NOW, proposals(1, 100));
    group.add(NOW + 2 * MILLISECOND, proposals(1, 100));

    assertEquals(NOW + 3.0 * MILLISECOND, (double) group.deadlineNanos(), ROUNDING_NANOS);
  }

  @Test
  void stalledDiskCostsThirtyMillisecondsAtMost() {
    GroupCommit stalled = afterSyncsOf(60_000 * MILLISECOND);
    stalled.inFlight(NOW, 1);
    stalled.add(NOW, proposals(1, 100));

    assertEquals(NOW + 30.0 * MILLISECOND, (double) stalled.deadlineNanos(), ROUNDING_NANOS);
  }

  @Test
  void fullGroupDoesNotWait() {
    group.inFlight(NOW, 1);
    group.add(NOW, proposals(2, 64 << 10));

    assertEquals(NOW, group.deadlineNanos());
  }

  @Test
  void readEndsTheWaitAndKeepsItsPlace() {
    var requests = new ArrayList<>(proposals(2, 100));
    requests.add(1, new Request.Read(() -> {}, _ -> {}));
    group.inFlight(NOW, 1);
    requests.forEach(request -> group.add(NOW, List.of(request)));

    assertEquals(NOW, group.deadlineNanos());
    assertEquals(requests, group.take());
  }

  @Test
  void nothingWaitsWhileProposalsKeepArriving() {
    commit(group, MILLISECOND, MILLISECOND / 10);
    group.inFlight(NOW, 1);
    group.add(NOW, proposals(1, 100));

    assertEquals(NOW, group.deadlineNanos());
  }

  @Test
  void proposalsWaitAgainOnceClientsDo() {
    commit(group, MILLISECOND, MILLISECOND / 10);
    commit(group, MILLISECOND, MILLISECOND);
    group.inFlight(NOW, 1);
    group.add(NOW, proposals(1, 100));

    assertTrue(group.deadlineNanos() > NOW);
  }

  private static GroupCommit afterSyncsOf(long nanos) {
    var made = new GroupCommit();
    commit(made, nanos, nanos);
    return made;
  }

  /** Commits enough single commands to settle the averages. */
  private static void commit(GroupCommit group, long syncNanos, long silenceNanos) {
    for (int i = 0; i < 200; i++) {
      group.add(-silenceNanos, proposals(1, 100));
      group.inFlight(-silenceNanos, group.take().size());
      group.synced(syncNanos);
      group.inFlight(0, 0);
    }
    group.take();
  }

  private static List<Request> proposals(int count, int bytes) {
    return Stream.<Request>generate(() ->
            new Request.Propose(ByteString.copyFrom(new byte[bytes]), new CompletableFuture<>()))
        .limit(count)
        .toList();
  }
}
