package dev.swarmsim.testkit.raft;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.RaftConfig;
import dev.swarmsim.raft.host.RaftException;
import dev.swarmsim.raft.host.RaftServer;
import dev.swarmsim.raft.session.SessionCommand;
import dev.swarmsim.simulator.scenario.DiskModel;
import dev.swarmsim.simulator.scenario.Distribution;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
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
  private static final ByteString COMMAND =
      new SessionCommand.Alone(ByteString.copyFromUtf8("1")).encode();

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  @Tag("slow")
  void waitingClientsCommitMoreInGroups(long seed) {
    int grouped = new Load(seed, GROUPED).ofWaitingClients(16).size();
    int ungrouped = new Load(seed, UNGROUPED).ofWaitingClients(16).size();

    // Two groups that take turns would halve the rate. The server's mailbox already joins the
    // proposals that follow one batch of results, which leaves a gain of about three tenths.
    assertTrue(grouped > 1.2 * ungrouped, grouped + " against " + ungrouped);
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
    load.runUntil(load.nowNanos() + SECOND);

    CompletableFuture<ByteString> written = load.leader.propose(COMMAND);
    load.runUntil(load.nowNanos());
    CompletableFuture<ByteString> held = load.leader.propose(COMMAND);
    var _ = load.leader.closeAsync();
    load.runUntil(load.nowNanos());

    assertInstanceOf(RaftException.OutcomeUnknown.class, written.exceptionNow());
    assertInstanceOf(RaftException.Stopped.class, held.exceptionNow());
  }

  private static long median(List<Long> values) {
    return values.stream().sorted().toList().get(values.size() / 2);
  }

  /** One second of proposals to three members. Its methods return the latency of each result. */
  private static final class Load {
    private final RunningGroup<Sum> group;
    private final RaftServer leader;
    private final RandomGenerator random;
    private final long endNanos;
    private final List<Long> latencyNanos = new ArrayList<>();

    Load(long seed, RaftConfig config) {
      var disk = new DiskModel(new Distribution.Exponential(200_000, 1_000_000));
      group =
          SimulatedGroup.of(3, Sum::new)
              .seed(seed)
              .raft(config)
              .disk(disk)
              .snapshotEveryEntries(100_000)
              .start();
      random = new SplittableRandom(seed);
      runUntil(SECOND);
      leader = group.server(group.leader().orElseThrow()).orElseThrow();
      endNanos = nowNanos() + SECOND;
    }

    List<Long> ofWaitingClients(int clients) {
      for (int i = 0; i < clients; i++) {
        proposeAfterEachResult();
        // Clients that began in one batch would stay in it without any help.
        runUntil(nowNanos() + SECOND / 100_000);
      }
      runUntil(endNanos);
      return latencyNanos;
    }

    private void proposeAfterEachResult() {
      if (nowNanos() < endNanos) {
        propose(this::proposeAfterEachResult);
      }
    }

    List<Long> ofRate(int perSecond) {

      while (nowNanos() < endNanos) {
        propose(() -> {});
        runUntil(nowNanos() + random.nextLong(2 * SECOND / perSecond));
      }
      return latencyNanos;
    }

    private void propose(Runnable next) {
      long sentNanos = nowNanos();
      var _ =
          leader
              .propose(COMMAND)
              .thenRun(() -> {
                latencyNanos.add(nowNanos() - sentNanos);
                next.run();
              });
    }

    void runUntil(long nanos) {
      group.runFor(Duration.ofNanos(nanos - nowNanos()));
    }

    private long nowNanos() {
      return group.now().toNanos();
    }
  }
}
