package dev.swarmsim.cli.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.FakeSimulator;
import dev.swarmsim.cli.TestTerminal;
import dev.swarmsim.raft.host.LoopbackPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Real nodes over real sockets, in this process. */
@Timeout(RaftCommandsTest.TIMEOUT_SECONDS)
class RaftCommandsTest {
  /** Only ends a test that hangs. */
  static final int TIMEOUT_SECONDS = 240;

  @TempDir private Path directory;
  private final TestTerminal shell = new TestTerminal(FakeSimulator.held());

  @Test
  void threeNodesServeAClientUntilTheyAreStopped() throws Exception {
    List<Integer> ports = Stream.generate(LoopbackPorts::free).limit(6).toList();
    var stop = new AtomicBoolean();
    List<CompletableFuture<TestTerminal.CommandResult>> nodes = new ArrayList<>();
    for (int id = 1; id <= 3; id++) {
      String[] line = nodeLine(id, ports);
      nodes.add(
          CompletableFuture.supplyAsync(
              () -> new TestTerminal(FakeSimulator.held()).interruptedWhen(stop::get).type(line),
              task -> new Thread(task, "node").start()));
    }
    String clients = "127.0.0.1:%d,127.0.0.1:%d".formatted(ports.get(3), ports.get(4));

    assertEquals("ok\n", client(clients, "put", "colour", "dark red").out());
    assertEquals("dark red\n", client(clients, "get", "colour").out());
    assertEquals("differs\n", client(clients, "cas", "colour", "green", "blue").out());
    assertEquals("ok\n", client(clients, "cas", "colour", "dark red", "blue").out());
    assertEquals("ok\n", client(clients, "delete", "colour").out());
    assertEquals(new TestTerminal.CommandResult(1, "", ""), client(clients, "get", "colour"));
    // A quorum may have served so far while one node was starting, and status does not retry.
    for (int port : ports.subList(3, 6)) {
      assertEquals("", client("127.0.0.1:" + port, "get", "colour").err());
    }
    var status = client(clients, "status");
    assertEquals(0, status.exitCode());
    assertTrue(status.out().startsWith("127.0.0.1:" + ports.get(3) + ": status 1 "), status.out());

    client(clients, "put", "shape", "round");

    stop.set(true);
    for (var node : nodes) {
      TestTerminal.CommandResult result = node.get();
      assertEquals(0, result.exitCode(), result.toString());
      assertTrue(result.out().contains(" listens for clients on "), result.out());
      assertTrue(result.lastLine().endsWith(" has stopped"), result.out());
    }
    assertSurvivorServes(ports);
  }

  @Test
  void joiningNodeServesAfterItIsAdded() throws Exception {
    List<Integer> ports = Stream.generate(LoopbackPorts::free).limit(4).toList();
    String founder = "1=127.0.0.1:%d/127.0.0.1:%d".formatted(ports.get(0), ports.get(1));
    String joiner = "2=127.0.0.1:%d/127.0.0.1:%d".formatted(ports.get(2), ports.get(3));
    var stop = new AtomicBoolean();
    var first = node(stop, "--id", "1", "--member", founder);
    var second = node(stop, "--id", "2", "--member", joiner, "--join");
    String address = "127.0.0.1:" + ports.get(1);

    assertEquals("ok\n", client(address, "put", "colour", "red").out());
    var added = client(address, "add", joiner);
    assertTrue(added.out().equals("ok\n") || isRejectedRetry(added), added.toString());
    assertEquals("red\n", client("127.0.0.1:" + ports.get(3), "get", "colour").out());
    var untrusted = client(address, "remove", "9");
    for (int i = 0; i < 10 && isRejectedRetry(untrusted); i++) {
      untrusted = client(address, "remove", "9");
    }
    assertEquals(2, untrusted.exitCode());
    assertTrue(untrusted.err().contains("unknown or ineligible member"), untrusted.err());

    stop.set(true);
    assertEquals(0, first.get().exitCode());
    assertEquals(0, second.get().exitCode());
  }

  /**
   * The client sends a change again after a second without a response. If the retry is rejected,
   * the first attempt may have succeeded, so the outcome is unknown.
   */
  private static boolean isRejectedRetry(TestTerminal.CommandResult result) {
    return result.exitCode() == 1 && result.err().contains("unknown or ineligible member");
  }

  private CompletableFuture<TestTerminal.CommandResult> node(
      AtomicBoolean stop, String... options) {
    List<String> line = new ArrayList<>(List.of("raft-node"));
    line.addAll(List.of(options));
    line.addAll(List.of("--data", directory.resolve("node-" + options[1]).toString()));
    return CompletableFuture.supplyAsync(
        () ->
            new TestTerminal(FakeSimulator.held())
                .interruptedWhen(stop::get)
                .type(line.toArray(String[]::new)),
        task -> new Thread(task, "node").start());
  }

  /** Only the first of three nodes is left; a quorum had all acknowledged writes. */
  private void assertSurvivorServes(List<Integer> ports) throws Exception {
    List<String> line = new ArrayList<>(List.of(nodeLine(1, ports)));
    line.add("--force-new-cluster");
    var stop = new AtomicBoolean();
    var node =
        CompletableFuture.supplyAsync(
            () ->
                new TestTerminal(FakeSimulator.held())
                    .interruptedWhen(stop::get)
                    .type(line.toArray(String[]::new)),
            task -> new Thread(task, "node").start());

    assertEquals("ok\n", client("127.0.0.1:" + ports.get(3), "put", "shape", "oval").out());
    assertEquals("oval\n", client("127.0.0.1:" + ports.get(3), "get", "shape").out());

    stop.set(true);
    TestTerminal.CommandResult result = node.get();
    assertTrue(
        result.out().startsWith("node 1 continues as the only member, with all entries up to "),
        result.out());
  }

  @Test
  void clientReportsThatNoNodeIsReachable() throws IOException {
    String unusedAddress = "127.0.0.1:" + LoopbackPorts.free();

    var result =
        shell.type(
            "raft-client", "--nodes", unusedAddress, "--timeout-seconds", "1", "get", "colour");
    var status = shell.type("raft-client", "--nodes", unusedAddress, "status");

    assertEquals(1, result.exitCode());
    assertTrue(result.err().startsWith("error: request timed out"), result.err());
    assertEquals(1, status.exitCode());
    assertEquals(unusedAddress + ": no response\n", status.out());
  }

  @ParameterizedTest
  @CsvSource({
    "1, 1=127.0.0.1:7101, is not a valid member; write ID=HOST:PORT/HOST:PORT",
    "1, 1=127.0.0.1/127.0.0.1:1, is not a valid address (it has no port)",
    "2, 1=127.0.0.1:7101/127.0.0.1:7201, --id 2 does not match any --member",
    "0, 1=127.0.0.1:7101/127.0.0.1:7201, member id"
  })
  void invalidNodeOptionIsRejectedInOneLine(String id, String member, String why) {
    var result =
        shell.type("raft-node", "--id", id, "--member", member, "--data", directory.toString());

    assertEquals(2, result.exitCode(), result.err());
    assertTrue(result.err().startsWith("error: "), result.err());
    assertTrue(result.err().contains(why), result.err());
    assertEquals(1, result.err().lines().count(), result.err());
  }

  @ParameterizedTest
  @CsvSource({
    "127.0.0.1:1, fetch, unknown operation or wrong number of arguments",
    "127.0.0.1:1, put, unknown operation or wrong number of arguments",
    "127.0.0.1, status, is not a valid address (it has no port)"
  })
  void invalidRequestIsRejectedInOneLine(String nodes, String word, String why) {
    var result = shell.type("raft-client", "--nodes", nodes, word, "colour");

    assertEquals(2, result.exitCode(), result.err());
    assertTrue(result.err().contains(why), result.err());
    assertEquals(1, result.err().lines().count(), result.err());
  }

  private TestTerminal.CommandResult client(String nodes, String... words) {
    List<String> line = new ArrayList<>(List.of("raft-client", "--nodes", nodes));
    line.addAll(List.of("--timeout-seconds", Integer.toString(TIMEOUT_SECONDS)));
    line.addAll(List.of(words));
    return shell.type(line.toArray(String[]::new));
  }

  private String[] nodeLine(int id, List<Integer> ports) {
    List<String> line = new ArrayList<>(List.of("raft-node", "--id", Integer.toString(id)));
    for (int other = 1; other <= 3; other++) {
      line.add("--member");
      line.add(
          "%d=127.0.0.1:%d/127.0.0.1:%d"
              .formatted(other, ports.get(other - 1), ports.get(other + 2)));
    }
    line.addAll(List.of("--data", directory.resolve("node-" + id).toString()));
    if (id == 3) {
      line.add("--no-fsync");
    }
    return line.toArray(String[]::new);
  }
}
