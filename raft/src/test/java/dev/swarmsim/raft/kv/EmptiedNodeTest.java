package dev.swarmsim.raft.kv;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.raft.RealTime;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three processes, of which one starts without its directory. */
@Tag("slow")
@Timeout(RealTime.TIMEOUT_SECONDS)
class EmptiedNodeTest {
  @TempDir private Path directory;

  @Test
  void emptiedNodeStopsInsteadOfElectingTheOneThatLags() throws Exception {
    try (var nodes = new NodeProcesses(directory);
        var client = new KeyValueClient(nodes.clientPorts(), RealTime.TIMEOUT)) {
      client.put("order", "placed");
      assertEquals(Optional.of("placed"), get(nodes, 2, "order"));
      nodes.kill(2);
      client.put("order", "shipped");
      nodes.kill(0);
      nodes.kill(1);
      Files.move(nodes.data(1), directory.resolve("unmounted"));

      nodes.start(1);
      nodes.start(2);
      String log = nodes.awaitLog(1, "add it under a new id");
      nodes.start(0);

      assertTrue(log.contains("member 2 has lost its log"), log);
      assertEquals(Optional.of("shipped"), get(nodes, 0, "order"));
      assertEquals(Optional.of("shipped"), get(nodes, 2, "order"));
    }
  }

  private static Optional<String> get(NodeProcesses nodes, int node, String key) {
    try (var client =
        new KeyValueClient(List.of(nodes.clientPorts().get(node)), RealTime.TIMEOUT)) {
      return client.get(key);
    }
  }
}
