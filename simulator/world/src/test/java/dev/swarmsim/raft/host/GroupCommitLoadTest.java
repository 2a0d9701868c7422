package dev.swarmsim.raft.host;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.RaftConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Group commit in a real member host, timed on simulated disks and links. */
class GroupCommitLoadTest {
  private static final RaftConfig GROUPED = RaftConfig.local();
  private static final RaftConfig UNGROUPED = GROUPED.but().gatherBytes(0).build();
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
  private static final ByteString COMMAND = ByteString.copyFromUtf8("any");

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  @Tag("slow")
  void waitingClientsCommitMoreInGroups(long seed) {
    int grouped = new Load(seed, GROUPED).ofWaitingClients(16).size();
    int ungrouped = new Load(seed, UNGROUPED).ofWaitingClients(16).size();

    assertTrue(grouped > 1.5 * ungrouped, grouped + " against " + ungrouped);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  @Tag("slow")
  void steadyLoadIsNotDelayed(long seed) {
    long grouped = median(new Load(seed, GROUPED).ofRate(10_000));
    long ungrouped = median(new Load(seed, UNGROUPED).ofRate(10_000));

    // Batched messages save a seventh; holding the proposals would cost as much.
    assertTrue(grouped < 0.92 * ungrouped, grouped + " ns against " + ungrouped);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void heldProposalFailsUnwrittenWhenTheLeaderStops(long seed) {
    var load = new Load(seed, GROUPED);
    load.ofWaitingClients(1);
    load.store.runUntil(load.nowNanos() + SECOND);

    CompletableFuture<ByteString> written = load.store.propose(load.leader, COMMAND);
    CompletableFuture<ByteString> held = load.store.propose(load.leader, COMMAND);
    load.store.stop(load.leader);
    load.store.runUntil(load.nowNanos());

    assertInstanceOf(RaftException.OutcomeUnknown.class, written.exceptionNow());
    assertInstanceOf(RaftException.Stopped.class, held.exceptionNow());
  }

  private static long median(List<Long> values) {
    return values.stream().sorted().toList().get(values.size() / 2);
  }

  /** One second of proposals to three members. Its methods return the latency of each result. */
  private static final class Load {
    private final SimulatedStore store;
    private final int leader;
    private final long endNanos;
    private final List<Long> latencyNanos = new ArrayList<>();

    Load(long seed, RaftConfig config) {
      store = new SimulatedStore(seed, 3, config, SimulatedStore.RuleOverrides.NOTHING);
      store.runUntil(5 * SECOND);
      leader = store.leader();
      endNanos = nowNanos() + SECOND;
    }

    List<Long> ofWaitingClients(int clients) {
      for (int i = 0; i < clients; i++) {
        proposeAfterEachResult();
      }
      store.runUntil(endNanos);
      return latencyNanos;
    }

    private void proposeAfterEachResult() {
      if (nowNanos() < endNanos) {
        propose(this::proposeAfterEachResult);
      }
    }

    List<Long> ofRate(int perSecond) {
      RandomGenerator random = store.streams().stream("arrivals");
      while (nowNanos() < endNanos) {
        propose(() -> {});
        store.runUntil(nowNanos() + random.nextLong(2 * SECOND / perSecond));
      }
      return latencyNanos;
    }

    private void propose(Runnable next) {
      long sentNanos = nowNanos();
      var unused =
          store
              .propose(leader, COMMAND)
              .thenRun(
                  () -> {
                    latencyNanos.add(nowNanos() - sentNanos);
                    next.run();
                  });
    }

    private long nowNanos() {
      return store.queue().nowNanos();
    }
  }
}
