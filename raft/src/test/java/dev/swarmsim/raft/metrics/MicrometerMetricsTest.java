package dev.swarmsim.raft.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RealTime;
import dev.swarmsim.raft.host.LoopbackPorts;
import dev.swarmsim.raft.host.RaftServer;
import dev.swarmsim.raft.host.RaftServerOptions;
import dev.swarmsim.raft.host.Storage;
import dev.swarmsim.raft.kv.KeyValueMachine;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.logging.LogRecord;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(RealTime.TIMEOUT_SECONDS)
class MicrometerMetricsTest {
  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private final Member self = new Member(new MemberId(1), LoopbackPorts.freeAddress(), "");
  private final Member other = new Member(new MemberId(2), LoopbackPorts.freeAddress(), "");

  @Test
  void leaderReportsCommitsAndTheLagOfAnAbsentLearner() throws Exception {
    try (RaftServer leader = start(new Configuration(List.of(self), List.of(), List.of(other)))) {
      await(() -> leader.status().leads());
      leader.propose(ByteString.copyFromUtf8("put a 1")).get();

      await(() ->
          registry.find("raft.follower.lag").tag("follower", "2").gauges().stream()
              .anyMatch(lag -> lag.value() == 3));
      await(() -> registry.get("raft.peers.lost").counter().count() == 1);
      assertEquals(1, registry.get("raft.commit.latency").timer().count());
      assertEquals(1, registry.get("raft.leader").tag("member", "1").gauge().value());
    }

    assertEquals(List.of(), List.copyOf(registry.find("raft.follower.lag").gauges()));
    assertEquals(0, registry.get("raft.leader").gauge().value());
  }

  @Test
  void peerOfAnotherClusterIsCountedAndLoggedWithTheReason() throws Exception {
    var lines = new LinkedBlockingQueue<String>();
    var handler =
        new StreamHandler() {
          @Override
          public void publish(LogRecord line) {
            lines.add(line.getLevel() + " " + line.getMessage());
          }
        };
    var logger = java.util.logging.Logger.getLogger("dev.swarmsim.raft");
    logger.addHandler(handler);
    var both = Configuration.of(List.of(self, other));
    var stranger =
        RaftServerOptions.founder(other.id(), "other", both, new Storage.Memory())
            .links(RealTime.LINKS)
            .build();
    try (RaftServer first = start(both);
        RaftServer second = RaftServer.start(stranger, new KeyValueMachine())) {
      String expected =
          "WARNING member 1 of \"metrics\" rejected a connection from 127.0.0.1: %s belongs to cluster \"metrics\", the other side to \"other\""
              .formatted(self.address());
      await(() -> lines.contains(expected));

      assertTrue(registry.get("raft.connections.rejected").counter().count() >= 1);
      assertFalse(first.status().leads() || second.status().leads());
    } finally {
      logger.removeHandler(handler);
    }
  }

  private RaftServer start(Configuration members) {
    var options =
        RaftServerOptions.founder(self.id(), "metrics", members, new Storage.Memory())
            .links(RealTime.LINKS);
    return RaftServer.start(
        options.metrics(new MicrometerMetrics(registry, Tags.of("member", "1"))).build(),
        new KeyValueMachine());
  }

  private static void await(BooleanSupplier condition) throws InterruptedException {
    while (!condition.getAsBoolean()) {
      TimeUnit.MILLISECONDS.sleep(2);
    }
  }
}
