package dev.swarmsim.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.server.journal.JournalReader;
import dev.swarmsim.server.live.LiveWorld;
import dev.swarmsim.server.session.SessionFile;
import dev.swarmsim.server.threads.ThreadedHost;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Branches and the page's feed, through the control port. */
class BranchesTest {
  @TempDir private Path directory;

  @Test
  void branchSharesTheEarlierTraceAndHasItsOwnRecording() throws Exception {
    String branched;
    try (ServedSwarm swarm =
        ServedSwarm.recorded(3, 1, 0, 20, directory.resolve("session.jsonl"))) {
      swarm.type("m1", "service create -d --name web nginx");
      swarm.get("m2", "/services");
      swarm.control("POST", "/pause");
      swarm.step("{crash: leader}");
      swarm.control("POST", "/skip?for=30s");
      Map<?, ?> past = feed(swarm, "");
      swarm.control("POST", "/skip?for=5s");
      swarm.step("{crash: w1}");
      Object present = feed(swarm, "").get("hash");

      swarm.control("POST", "/branches?at=" + past.get("end") + "us");

      assertEquals(past.get("hash"), feed(swarm, "branch=2").get("hash"));
      swarm.control("POST", "/skip?for=20s&branch=2");
      branched = (String) feed(swarm, "branch=2").get("hash");
      assertEquals(present, feed(swarm, "").get("hash"));
    }
    SessionFile recording = JournalReader.read(directory.resolve("branch-2/session.jsonl"));
    try (ServedSwarm resumed =
        ServedSwarm.resumed(recording, Long.MAX_VALUE, directory.resolve("again.jsonl"))) {
      assertEquals(branched, feed(resumed, "").get("hash"));
    }
  }

  @Test
  void wrongRequestsAndLimitsAreExplained() {
    try (ServedSwarm swarm = ServedSwarm.swarm(1, 0, 0, 0)) {
      assertTrue(swarm.control("POST", "/branches?at=1h").body().contains("the swarm is at"));
      assertEquals(400, swarm.control("POST", "/branches").statusCode());
      assertEquals(400, swarm.control("POST", "/branches?at=soon").statusCode());
      assertEquals(400, swarm.control("DELETE", "/branches").statusCode());
      assertEquals(400, swarm.control("GET", "/stage?after=x").statusCode());
      assertEquals(404, swarm.control("GET", "/nodes?branch=2").statusCode());
      for (int parent = 1; parent < 4; parent++) {
        assertEquals(200, swarm.control("POST", "/branches?at=0s&branch=" + parent).statusCode());
      }
      assertTrue(swarm.control("POST", "/branches?at=0s").body().contains("close one first"));
      swarm.control("DELETE", "/branches?branch=3");
      swarm.pass(10);
      swarm.post("m1", "/unknown", "x".repeat(5 << 20));
      swarm.pass(10);
      assertTrue(swarm.control("POST", "/branches?at=15s").body().contains("exceed 4 MiB"));
      assertEquals(200, swarm.control("POST", "/branches?at=5s").statusCode());
    }
  }

  @Test
  void feedReportsClientsSoThatThePageKeepsRealTime() {
    try (ServedSwarm swarm = ServedSwarm.swarm(1, 0, 0, 0)) {
      assertEquals(false, feed(swarm, "").get("clients"));
      swarm.get("m1", "/_ping");
      assertEquals(true, feed(swarm, "").get("clients"));
      swarm.pass(31);
      assertEquals(false, feed(swarm, "").get("clients"));
    }
  }

  @Test
  void clockAdvancesWhileTheRequestQueueIsNeverEmpty() throws Exception {
    ScenarioSpec scenario =
        ServedSwarm.reader().read("busy", "scenario: 1\nname: busy\ncluster: {managers: 1}\n");
    try (var world =
        new LiveWorld(
            WorldStage.open(scenario, RunOptions.DEFAULT.withSeed(scenario.seed()), 0),
            1,
            true,
            new ThreadedHost())) {
      var clock = new AtomicLong();
      var end = new CompletableFuture<Long>();
      world.start(clock::get);

      requestAgain(world, clock, 200, end);

      assertTrue(end.join() > TimeUnit.SECONDS.toNanos(1));
    }
  }

  /** Each request takes 10 ms, during which another thread queues the next. */
  private static void requestAgain(
      LiveWorld world, AtomicLong clock, int left, CompletableFuture<Long> end) {
    var _ =
        world.enter(stage -> {
          clock.addAndGet(TimeUnit.MILLISECONDS.toNanos(10));
          return left == 0
              ? end.complete(stage.nowNanos())
              : CompletableFuture.runAsync(
                      () -> requestAgain(world, clock, left - 1, end), Thread::startVirtualThread)
                  .join();
        });
  }

  private static Map<?, ?> feed(ServedSwarm swarm, String query) {
    return (Map<?, ?>) Json.parse(swarm.control("GET", "/stage?" + query).body());
  }
}
