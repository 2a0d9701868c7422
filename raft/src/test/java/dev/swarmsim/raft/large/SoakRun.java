package dev.swarmsim.raft.large;

import dev.swarmsim.raft.history.Linearizability;
import dev.swarmsim.raft.history.Register;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Three members with small heaps under a long load, with all that could fill their memory. {@code
 * scripts/bench-raft-soak} runs it. It fails if a member stops, if the members end with different
 * states, or if the history of the registers is not linearizable.
 */
final class SoakRun {
  private static final int HEAP_MIB = 256;
  private static final int IDLE_CONNECTIONS = 10_000;
  private static final List<Integer> MEMBERS = List.of(1, 2, 3);

  private final LedgerGroup group;
  private final SoakLoad load;
  private final long lengthNanos;
  private final long startNanos = System.nanoTime();
  private int stopped;

  private SoakRun(LedgerGroup group, SoakLoad load, long lengthNanos) {
    this.group = group;
    this.load = load;
    this.lengthNanos = lengthNanos;
  }

  /** Takes an empty directory, the minutes, and the MiB of a snapshot. */
  public static void main(String[] arguments) throws Exception {
    List<String> jvm = List.of("-Xmx" + HEAP_MIB + "m", "-XX:+ExitOnOutOfMemoryError");
    try (var group =
        new LedgerGroup(
            Path.of(arguments[0]),
            SoakProcess.class,
            jvm,
            List.of(Long.parseLong(arguments[2]) << 20))) {
      for (int id : MEMBERS) {
        group.start(id);
      }
      group.await("a member leads", () -> group.count(".*is the leader.*") > 0);
      var load = new SoakLoad(group.clientAddresses());
      var run = new SoakRun(group, load, TimeUnit.MINUTES.toNanos(Long.parseLong(arguments[1])));
      try (load) {
        run.play();
      }
      run.verify();
    }
  }

  private void play() throws Exception {
    System.out.printf(
        "| phase | seconds | MiB a second | most live heap, MiB | most buffers, MiB |%n|%s%n",
        " --- |".repeat(5));
    phase("usual", () -> isPast(0.1));

    stopped = group.leader() % MEMBERS.size() + 1;
    int follower = stopped;
    group.signal(follower, "STOP");
    phase("a follower is stopped", () -> isPast(0.35));
    group.signal(follower, "CONT");
    stopped = 0;
    phase(
        "it catches up", () -> isPast(0.36) && applied(follower) > applied(group.leader()) - 5000);

    List<Socket> crowd =
        SoakLoad.crowd(group.clientAddresses().get(group.leader() - 1), IDLE_CONNECTIONS);
    long crowdNanos = System.nanoTime();
    phase(
        "10,000 idle connections and bad bytes",
        () -> System.nanoTime() - crowdNanos > lengthNanos / 20);
    for (Socket socket : crowd) {
      socket.close();
    }

    long full = group.count(".*has reached maxLogBytes.*");
    orderAll("stall");
    phase(
        "snapshots stall until the log is full",
        () -> group.count(".*has reached maxLogBytes.*") > full);
    orderAll("resume");
    long resumedNanos = System.nanoTime();
    phase("they resume", () -> System.nanoTime() - resumedNanos > lengthNanos / 10);
    phase("usual again", () -> isPast(1));
  }

  private boolean isPast(double share) {
    return System.nanoTime() - startNanos >= share * (double) lengthNanos;
  }

  /** Measures the members every few seconds until a condition holds, and prints a row. */
  private void phase(String name, BooleanSupplier ended) throws Exception {
    long beginNanos = System.nanoTime();
    long bytes = load.committedBytes.get();
    long heap = 0;
    long buffers = 0;
    do {
      if (isPast(2)) {
        throw new AssertionError(
            "the phase \"%s\" does not end%n%s"
                .formatted(name, String.join("\n", group.warnings())));
      }
      TimeUnit.SECONDS.sleep(5);
      for (int id : MEMBERS) {
        if (id != stopped && group.order(id, "measure")) {
          heap = Math.max(heap, memory(id, 0));
          buffers = Math.max(buffers, memory(id, 1));
        }
      }
    } while (!ended.getAsBoolean());
    double seconds = (System.nanoTime() - beginNanos) / 1e9;
    System.out.printf(
        Locale.ROOT,
        "| %s | %.0f | %.1f | %d | %d |%n",
        name,
        seconds,
        (load.committedBytes.get() - bytes) / seconds / (1 << 20),
        heap,
        buffers);
  }

  private long applied(int id) {
    return memory(id, 2);
  }

  private long memory(int id, int column) {
    return Long.parseLong(latest(id, "memory").split(" ", -1)[column]);
  }

  private String latest(int id, String word) {
    String prefix = id + ": " + word + " ";
    return group.lines().reversed().stream()
        .filter(line -> line.startsWith(prefix))
        .findFirst()
        .orElseThrow()
        .substring(prefix.length());
  }

  private void orderAll(String order) throws IOException, InterruptedException {
    for (int id : MEMBERS) {
      while (!group.order(id, order)) {
        TimeUnit.MILLISECONDS.sleep(100);
      }
    }
  }

  private void verify() throws Exception {
    orderAll("state");
    List<String> states = MEMBERS.stream().map(id -> latest(id, "state")).distinct().toList();
    var history = load.history.history();
    var verdict = Linearizability.check(new Register<>(0L), history);
    if (states.size() > 1 || !verdict.holds()) {
      throw new AssertionError("the states are " + states + ", and the history: " + verdict);
    }
    System.out.printf(
        "%nThe members have the same state, and %d calls to registers are linearizable. %d MiB were"
            + " committed by %d clients, and %d commands failed. There were %d elections, %d"
            + " snapshots of a second or more, and %d transfers.%n",
        history.size(),
        load.committedBytes.get() >> 20,
        load.closedClients.get(),
        load.failedCommands.get(),
        group.count(".*is the leader.*"),
        group.count(".*wrote the snapshot.*"),
        group.count(".*sends the snapshot.*"));
  }
}
