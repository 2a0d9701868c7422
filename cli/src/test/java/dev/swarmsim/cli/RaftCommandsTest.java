package dev.swarmsim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.raft.host.LoopbackPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Real nodes over real sockets, in this process. */
@Timeout(90)
class RaftCommandsTest {
  @TempDir private Path directory;
  private final Shell shell = new Shell(FakeSimulator.held());

  @Test
  void threeNodesServeAClientUntilTheyAreStopped() throws Exception {
    List<Integer> ports = Stream.generate(LoopbackPorts::free).limit(6).toList();
    var stop = new AtomicBoolean();
    List<CompletableFuture<Shell.Said>> nodes = new ArrayList<>();
    for (int id = 1; id <= 3; id++) {
      String[] line = nodeLine(id, ports);
      nodes.add(
          CompletableFuture.supplyAsync(
              () -> new Shell(FakeSimulator.held()).interruptedWhen(stop::get).type(line),
              task -> new Thread(task, "node").start()));
    }
    String clients = "127.0.0.1:%d,127.0.0.1:%d".formatted(ports.get(3), ports.get(4));

    assertEquals("ok\n", client(clients, "put", "colour", "dark red").out());
    assertEquals("dark red\n", client(clients, "get", "colour").out());
    assertEquals("differs\n", client(clients, "cas", "colour", "green", "blue").out());
    assertEquals("ok\n", client(clients, "cas", "colour", "dark red", "blue").out());
    assertEquals("ok\n", client(clients, "delete", "colour").out());
    assertEquals(new Shell.Said(1, "", ""), client(clients, "get", "colour"));
    var status = client(clients, "status");
    assertEquals(0, status.exitCode());
    assertTrue(status.out().startsWith("127.0.0.1:" + ports.get(3) + ": status 1 "), status.out());

    client(clients, "put", "shape", "round");

    stop.set(true);
    for (var node : nodes) {
      Shell.Said said = node.get(30, TimeUnit.SECONDS);
      assertEquals(0, said.exitCode(), said.toString());
      assertTrue(said.out().contains(" listens for clients on "), said.out());
      assertTrue(said.lastLine().endsWith(" has stopped"), said.out());
    }
    goesOnAlone(ports);
  }

  @Test
  void aNodeThatWaitsToBeAddedServesOnceItIs() throws Exception {
    List<Integer> ports = Stream.generate(LoopbackPorts::free).limit(4).toList();
    String founder = "1=127.0.0.1:%d/127.0.0.1:%d".formatted(ports.get(0), ports.get(1));
    String joiner = "2=127.0.0.1:%d/127.0.0.1:%d".formatted(ports.get(2), ports.get(3));
    var stop = new AtomicBoolean();
    var first = node(stop, "--id", "1", "--member", founder);
    var second = node(stop, "--id", "2", "--member", joiner, "--join");
    String door = "127.0.0.1:" + ports.get(1);

    assertEquals("ok\n", client(door, "put", "colour", "red").out());
    assertEquals("ok\n", client(door, "add", joiner).out());
    assertEquals("red\n", client("127.0.0.1:" + ports.get(3), "get", "colour").out());
    var stranger = client(door, "remove", "9");
    assertEquals(2, stranger.exitCode());
    assertTrue(stranger.err().contains("unknown or ineligible member"), stranger.err());

    stop.set(true);
    assertEquals(0, first.get(30, TimeUnit.SECONDS).exitCode());
    assertEquals(0, second.get(30, TimeUnit.SECONDS).exitCode());
  }

  private CompletableFuture<Shell.Said> node(AtomicBoolean stop, String... options) {
    List<String> line = new ArrayList<>(List.of("raft-node"));
    line.addAll(List.of(options));
    line.addAll(List.of("--data", directory.resolve("node-" + options[1]).toString()));
    return CompletableFuture.supplyAsync(
        () ->
            new Shell(FakeSimulator.held())
                .interruptedWhen(stop::get)
                .type(line.toArray(String[]::new)),
        task -> new Thread(task, "node").start());
  }

  /** Of three nodes the first is left; a quorum of them had all that was acknowledged. */
  private void goesOnAlone(List<Integer> ports) throws Exception {
    List<String> line = new ArrayList<>(List.of(nodeLine(1, ports)));
    line.add("--force-new-cluster");
    var stop = new AtomicBoolean();
    var node =
        CompletableFuture.supplyAsync(
            () ->
                new Shell(FakeSimulator.held())
                    .interruptedWhen(stop::get)
                    .type(line.toArray(String[]::new)),
            task -> new Thread(task, "node").start());

    assertEquals("ok\n", client("127.0.0.1:" + ports.get(3), "put", "shape", "oval").out());
    assertEquals("oval\n", client("127.0.0.1:" + ports.get(3), "get", "shape").out());

    stop.set(true);
    Shell.Said said = node.get(30, TimeUnit.SECONDS);
    assertTrue(
        said.out().startsWith("node 1 continues as the only member, with all entries up to "),
        said.out());
  }

  @Test
  void whereNobodyAnswersTheClientSaysSo() throws IOException {
    String nobody = "127.0.0.1:" + LoopbackPorts.free();

    var said =
        shell.type("raft-client", "--nodes", nobody, "--timeout-seconds", "1", "get", "colour");
    var status = shell.type("raft-client", "--nodes", nobody, "status");

    assertEquals(1, said.exitCode());
    assertTrue(said.err().startsWith("error: request timed out"), said.err());
    assertEquals(1, status.exitCode());
    assertEquals(nobody + ": no response\n", status.out());
  }

  @ParameterizedTest
  @CsvSource({
    "1, 1=127.0.0.1:7101, is not a valid member; write ID=HOST:PORT/HOST:PORT",
    "1, 1=127.0.0.1/127.0.0.1:1, is not a valid address (it has no port)",
    "2, 1=127.0.0.1:7101/127.0.0.1:7201, --id 2 does not match any --member",
    "0, 1=127.0.0.1:7101/127.0.0.1:7201, member id"
  })
  void aNodeThatIsNotUnderstoodIsRefusedInASentence(String id, String member, String why) {
    var said =
        shell.type("raft-node", "--id", id, "--member", member, "--data", directory.toString());

    assertEquals(2, said.exitCode(), said.err());
    assertTrue(said.err().startsWith("error: "), said.err());
    assertTrue(said.err().contains(why), said.err());
    assertEquals(1, said.err().lines().count(), said.err());
  }

  @ParameterizedTest
  @CsvSource({
    "127.0.0.1:1, fetch, unknown operation or wrong number of arguments",
    "127.0.0.1:1, put, unknown operation or wrong number of arguments",
    "127.0.0.1, status, is not a valid address (it has no port)"
  })
  void aRequestThatIsNotUnderstoodIsRefusedInASentence(String nodes, String word, String why) {
    var said = shell.type("raft-client", "--nodes", nodes, word, "colour");

    assertEquals(2, said.exitCode(), said.err());
    assertTrue(said.err().contains(why), said.err());
    assertEquals(1, said.err().lines().count(), said.err());
  }

  private Shell.Said client(String nodes, String... words) {
    List<String> line = new ArrayList<>(List.of("raft-client", "--nodes", nodes));
    line.addAll(List.of("--timeout-seconds", "30"));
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
