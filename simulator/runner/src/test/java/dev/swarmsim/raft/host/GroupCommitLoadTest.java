package dev.swarmsim.raft.host;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.RaftConfig;
import dev.swarmsim.simulator.generate.ScenarioGenerator;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.InfrastructurePlan;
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
    load.runUntil(load.nowNanos() + SECOND);

    CompletableFuture<ByteString> written = load.leader.propose(COMMAND);
    CompletableFuture<ByteString> held = load.leader.propose(COMMAND);
    load.leader.close();
    load.runUntil(load.nowNanos());

    assertInstanceOf(RaftException.OutcomeUnknown.class, written.exceptionNow());
    assertInstanceOf(RaftException.Stopped.class, held.exceptionNow());
  }

  private static InfrastructurePlan plan(long seed) {
    return InfrastructurePlan.of(
        ScenarioGenerator.concrete(
            KeyValueUnderFaultsTest.scenario(
                "cluster: {managers: 3, workers: 0}\ndisk: {sync: {min: 0.2ms, exp: 1ms}}"),
            seed));
  }

  private static long median(List<Long> values) {
    return values.stream().sorted().toList().get(values.size() / 2);
  }

  /** One second of proposals to three members. Its methods return the latency of each result. */
  private static final class Load {
    private final Infrastructure machines;
    private final StoreNode leader;
    private final long endNanos;
    private final List<Long> latencyNanos = new ArrayList<>();

    Load(long seed, RaftConfig config) {
      machines = new Infrastructure(plan(seed));
      var store = new SimulatedStore(machines, config);
      machines.install(store);
      machines.boot();
      runUntil(5 * SECOND);
      leader = store.node(store.facts().leader().orElseThrow());
      endNanos = nowNanos() + SECOND;
    }

    List<Long> ofWaitingClients(int clients) {
      for (int i = 0; i < clients; i++) {
        proposeAfterEachResult();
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
      RandomGenerator random = machines.streams().stream("arrivals");
      while (nowNanos() < endNanos) {
        propose(() -> {});
        runUntil(nowNanos() + random.nextLong(2 * SECOND / perSecond));
      }
      return latencyNanos;
    }

    private void propose(Runnable next) {
      long sentNanos = nowNanos();
      var unused =
          leader
              .propose(COMMAND)
              .thenRun(
                  () -> {
                    latencyNanos.add(nowNanos() - sentNanos);
                    next.run();
                  });
    }

    void runUntil(long nanos) {
      while (machines.queue().nextNanos() <= nanos) {
        machines.queue().step();
      }
      machines.queue().advanceTo(nanos);
      machines.throwFailure();
    }

    private long nowNanos() {
      return machines.queue().nowNanos();
    }
  }
}
