package dev.swarmsim.raft.kv;

import dev.swarmsim.raft.session.SessionUpkeep;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.jar.JarFile;

/**
 * Upgrades a group from the jar of an earlier release, one member at a time, with a late retry at
 * each stage. It is no test of the build, which does not have that jar; {@code
 * scripts/test-raft-upgrade} runs it.
 */
final class MixedReleaseRun {
  private static final int TIMEOUT_MILLIS = 3000;
  private static final int ATTEMPTS = 600;
  private static final int MISSED_COMMANDS = 1100;

  private final NodeProcesses nodes;
  private String session;

  private MixedReleaseRun(NodeProcesses nodes) {
    this.nodes = nodes;
  }

  /** Takes an empty directory and the old jar. */
  public static void main(String[] arguments) throws Exception {
    String old = arguments[1] + File.pathSeparator;
    try (var nodes = new NodeProcesses(Path.of(arguments[0]), old)) {
      new MixedReleaseRun(nodes)
          .run(
              old,
              has(arguments[1], SessionUpkeep.class.getName()),
              has(arguments[1], "dev.swarmsim.raft.storage.BlockFormat"));
    }
  }

  private static boolean has(String jar, String type) throws IOException {
    try (var classes = new JarFile(jar)) {
      return classes.getEntry(type.replace('.', '/') + ".class") != null;
    }
  }

  private void run(String old, boolean oldEndsSessions, boolean oldReusesSegments)
      throws Exception {
    session = ask("open").substring("session ".length());
    expect("ok", ask(retry()));
    // Enough for a snapshot with the session.
    for (int i = 0; i < 520; i++) {
      expect("ok", ask("put other " + i));
    }
    for (int upgraded = 1; upgraded < NodeProcesses.SIZE; upgraded++) {
      restart(upgraded - 1, "");
      for (int leader : List.of(0, NodeProcesses.SIZE - 1)) {
        elect(leader, upgraded, old);
        if (!oldEndsSessions) {
          String closed = ask("close " + session);
          expect(leader == 0 ? "ok" : "error", closed.split(" ", 2)[0]);
        }
        catchUpBySnapshot(leader == 0 ? NodeProcesses.SIZE - 1 : 0, leader == 0 ? old : "");
        expect("ok", ask(retry()));
        expectAppliedOnce();
        System.out.printf(
            "%d upgraded, %s leader: a member of the other release catches up, and a late retry"
                + " gets its result%n",
            upgraded, leader == 0 ? "new" : "old");
      }
    }
    restart(2, "");
    expectAppliedOnce();
    await(
        "the session ends",
        () -> ask("close " + session).equals("ok") && ask(retry()).equals("expired"));
    expectAppliedOnce();
    System.out.println("all upgraded: the session ends, and a late retry is rejected");

    if (!oldReusesSegments) {
      returnToTheOldFormat(2, old);
    }
    restart(2, old);
    if (oldEndsSessions) {
      expectAppliedOnce();
      System.out.println("one downgraded: it keeps working");
      return;
    }
    await(
        "the old member is ignored",
        () ->
            (Files.readString(nodes.log(0)) + Files.readString(nodes.log(1)))
                .contains("ignores member 3"));
    expect("ok", ask("put other last"));
    System.out.println("one downgraded: the others ignore it and keep working");
  }

  /** The old release must reject a log of reused segments, and not start with a part of it. */
  private void returnToTheOldFormat(int node, String old) throws Exception {
    nodes.kill(node);
    nodes.start(node, old);
    await("the old release gives up", () -> !nodes.runs(node));
    if (!Files.readString(nodes.log(node)).contains("the header is not that of this segment")) {
      throw new AssertionError("the old release has ended for another reason");
    }
    nodes.start(node, "", "-D" + KeyValueProcess.NO_REUSE + "=true");
    await(
        "a snapshot replaces the reused segments",
        () -> {
          for (int i = 0; i < 50; i++) {
            expect("ok", ask("put other " + i));
          }
          return hasOnlyOldSegments(node);
        });
    System.out.println(
        "one to be downgraded: the old release rejects its log until it is rewritten");
  }

  private boolean hasOnlyOldSegments(int node) throws IOException {
    try (DirectoryStream<Path> segments =
        Files.newDirectoryStream(nodes.data(node).resolve("raft"), "*.wal")) {
      for (Path segment : segments) {
        if (!Files.readString(segment, StandardCharsets.ISO_8859_1).startsWith("SWL1")) {
          return false;
        }
      }
      return true;
    } catch (NoSuchFileException deletedMeanwhile) {
      return false;
    }
  }

  /** Lets a follower miss more commands than the leader keeps. */
  private void catchUpBySnapshot(int follower, String library) throws Exception {
    long before = snapshotsReceived(follower);
    nodes.kill(follower);
    for (int i = 0; i < MISSED_COMMANDS; i++) {
      expect("ok", ask("put other " + i));
    }
    nodes.start(follower, library);
    await("node " + follower + " receives a snapshot", () -> snapshotsReceived(follower) > before);
  }

  private long snapshotsReceived(int node) throws IOException {
    return Files.readAllLines(nodes.log(node)).stream()
        .filter(line -> line.contains("receives the snapshot"))
        .count();
  }

  private String retry() {
    return "in " + session + " 1 1 append key x";
  }

  private void restart(int node, String library) throws Exception {
    nodes.kill(node);
    nodes.start(node, library);
    await("node " + node + " runs", () -> request(node, "status").startsWith("status"));
  }

  /** Restarts other leaders until this node is elected. */
  private void elect(int node, int upgraded, String old) throws Exception {
    await(
        "node " + node + " leads",
        () -> {
          OptionalInt leader = nodes.leader();
          if (leader.isPresent() && leader.getAsInt() != node) {
            restart(leader.getAsInt(), leader.getAsInt() < upgraded ? "" : old);
          }
          return leader.equals(OptionalInt.of(node));
        });
  }

  private void expectAppliedOnce() throws Exception {
    for (int node = 0; node < NodeProcesses.SIZE; node++) {
      int asked = node;
      await(
          "node " + node + " has applied the command once",
          () -> request(asked, "get key").equals("value x"));
    }
  }

  /** Sends a request to the leader until one executes it. */
  private String ask(String line) throws Exception {
    var response = new AtomicReference<String>();
    await(
        "a leader answers " + line,
        () -> {
          response.set(request(nodes.leader().orElse(0), line));
          return !response.get().matches("(moved|unavailable|unknown).*");
        });
    return response.get();
  }

  private String request(int node, String line) {
    try (var connection = LineConnection.open(nodes.clientPorts().get(node), TIMEOUT_MILLIS)) {
      return connection.request(line, TIMEOUT_MILLIS);
    } catch (IOException e) {
      return "unknown " + e;
    }
  }

  private static void await(String what, Callable<Boolean> condition) throws Exception {
    for (int attempt = 0; !condition.call(); attempt++) {
      if (attempt == ATTEMPTS) {
        throw new AssertionError("gave up waiting until " + what);
      }
      TimeUnit.MILLISECONDS.sleep(100);
    }
  }

  private static void expect(String expected, String actual) {
    if (!expected.equals(actual)) {
      throw new AssertionError("expected \"%s\", but got \"%s\"".formatted(expected, actual));
    }
  }
}
