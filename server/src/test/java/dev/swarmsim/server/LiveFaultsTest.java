package dev.swarmsim.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Every request gets a response, whatever fails on the world's thread. */
@Timeout(HangGuard.SECONDS)
class LiveFaultsTest {
  @Test
  void bodyNestedTooDeeplyIsRejectedAndTheNextRequestIsServed() {
    try (ServedSwarm swarm = ServedSwarm.swarm(1, 0, 0, 0)) {
      var rejected = swarm.post("m1", "/services/create", "[".repeat(9_999));

      assertEquals(400, rejected.statusCode());
      assertEquals("{\"message\":\"exceeded max depth\"}", rejected.body().strip());
      assertEquals(200, swarm.get("m1", "/info").statusCode());
    }
  }

  @Test
  void filterNeedsNoStackForALongName() {
    try (ServedSwarm swarm = ServedSwarm.swarm(1, 0, 0, 20)) {
      swarm.post("m1", "/images/create?fromImage=nginx&tag=1", "");
      swarm.post("m1", "/containers/create?name=" + "a".repeat(10_000), "{\"Image\":\"nginx:1\"}");
      String filters = URLEncoder.encode("{\"name\":[\"(a|b)*$\"]}", StandardCharsets.UTF_8);

      var listed = swarm.get("m1", "/containers/json?all=1&filters=" + filters);

      assertTrue(listed.body().contains("\"Names\":[\"/aaa"), listed.body());
    }
  }

  @Test
  void taskThatFillsTheStackFailsAlone() {
    try (ServedSwarm swarm = ServedSwarm.swarm(1, 0, 0, 20)) {
      var failed =
          swarm
              .world()
              .enter(_ -> {
                throw new StackOverflowError();
              });

      assertTrue(failed.handle((_, error) -> error).join() instanceof StackOverflowError);
      assertNull(swarm.world().failure());
      assertEquals(200, swarm.get("m1", "/info").statusCode());
    }
  }

  @Test
  void failingObserverStopsTheWorldWithAMessage() {
    try (ServedSwarm swarm = ServedSwarm.swarm(1, 0, 0, 0)) {
      var fault = new IllegalStateException("an onlooker fell");
      var looked = new CompletableFuture<Void>();
      swarm
          .world()
          .watch(_ -> {
            looked.complete(null);
            throw fault;
          });
      looked.join();

      var failure =
          assertThrows(ExecutionException.class, () -> swarm.world().enter(_ -> "here").get());

      assertEquals(fault, failure.getCause());
      assertTrue(swarm.get("m1", "/info").body().contains("an onlooker fell"));
    }
  }
}
