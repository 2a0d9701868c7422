package dev.swarmsim.raft.large;

import dev.swarmsim.raft.host.LoopbackPorts;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Three {@link LedgerProcess}es and a fourth that can join, and the lines that each has printed.
 */
final class LedgerGroup implements AutoCloseable {
  static final int SIZE = LedgerProcess.FOUNDERS + 1;

  private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(5);

  private final Path directory;
  private final Class<?> main;
  private final List<String> jvmOptions;
  private final List<Long> settings;
  private final List<String> addresses = new ArrayList<>();
  private final Map<Integer, Process> processes = new TreeMap<>();
  private final Queue<String> lines = new ConcurrentLinkedQueue<>();

  LedgerGroup(Path directory, LargeStateRun.Sizes sizes) {
    this(
        directory,
        LedgerProcess.class,
        sizes.jvmOptions(),
        List.of(sizes.snapshotEveryBytes(), sizes.snapshotBytesPerSecond()));
  }

  /** Prepares members of another program, which takes its settings after the id and directory. */
  LedgerGroup(Path directory, Class<?> main, List<String> jvmOptions, List<Long> settings) {
    this.directory = directory;
    this.main = main;
    this.jvmOptions = jvmOptions;
    this.settings = settings;
    for (int id = 1; id <= SIZE; id++) {
      addresses.add(LoopbackPorts.freeAddress() + "/" + LoopbackPorts.freeAddress());
    }
  }

  List<String> clientAddresses() {
    return addresses.stream()
        .limit(LedgerProcess.FOUNDERS)
        .map(both -> both.split("/", 2)[1])
        .toList();
  }

  Path directory(int id) {
    return directory.resolve("member-" + id);
  }

  void start(int id) throws IOException {
    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(jvmOptions);
    command.addAll(
        List.of(
            "--enable-native-access=ALL-UNNAMED",
            "-Djava.util.logging.SimpleFormatter.format=%5$s%6$s%n"));
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
    Stream.concat(Stream.of(id, directory(id)), settings.stream())
        .forEach(value -> command.add(value.toString()));
    command.addAll(addresses);
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    processes.put(id, process);
    Thread.ofPlatform().daemon().start(() -> collect(id, process));
  }

  private void collect(int id, Process process) {
    try {
      process
          .inputReader(StandardCharsets.UTF_8)
          .lines()
          .forEach(line -> lines.add(id + ": " + line));
    } catch (UncheckedIOException killed) {
      lines.add(id + ": is killed");
    }
  }

  /** Ends a process as {@code kill -9} does. */
  void kill(int id) {
    processes.remove(id).destroyForcibly().onExit().join();
  }

  /** Sends a signal, such as {@code STOP}, to a member. */
  void signal(int id, String signal) throws IOException, InterruptedException {
    if (new ProcessBuilder("kill", "-" + signal, Long.toString(processes.get(id).pid()))
            .start()
            .waitFor()
        != 0) {
      throw new AssertionError("cannot send %s to member %d".formatted(signal, id));
    }
  }

  /** Returns what the members have printed, each line after its member's id and a colon. */
  List<String> lines() {
    return List.copyOf(lines);
  }

  /** Gives an order to a member, and returns whether it succeeded. */
  boolean order(int id, String order) throws IOException, InterruptedException {
    long answered = count(id + ": order .*");
    long done = count(id + ": order done");
    var input = processes.get(id).outputWriter(StandardCharsets.UTF_8);
    input.write(order + "\n");
    input.flush();
    await("member " + id + " answers", () -> count(id + ": order .*") > answered);
    return count(id + ": order done") > done;
  }

  /** Returns how many lines match, each after its member's id and a colon. */
  long count(String regex) {
    return lines.stream().filter(Pattern.compile(regex).asMatchPredicate()).count();
  }

  /** Returns the member that last reported its election. */
  int leader() {
    return lines.stream()
        .filter(line -> line.contains("is the leader"))
        .map(line -> line.charAt(0) - '0')
        .toList()
        .getLast();
  }

  /** Returns the size of a member's unfinished snapshot, or 0. */
  long unfinishedBytes(int id, String suffix) {
    File[] files =
        directory(id).resolve("raft").toFile().listFiles((_, name) -> name.endsWith(suffix));
    return files == null || files.length == 0 ? 0 : files[0].length();
  }

  void await(String what, BooleanSupplier condition) throws InterruptedException {
    long endNanos = System.nanoTime() + PATIENCE_NANOS;
    while (!condition.getAsBoolean()) {
      boolean failed =
          count(".*(has stopped|OutOfMemoryError).*") > 0
              || !processes.values().stream().allMatch(Process::isAlive);
      if (failed || System.nanoTime() > endNanos) {
        throw new AssertionError("gave up waiting until " + what + "\n" + String.join("\n", lines));
      }
      TimeUnit.MILLISECONDS.sleep(50);
    }
  }

  List<String> warnings() {
    return lines.stream()
        .filter(line -> line.matches(".*(slow disk|compacts entries|is the leader).*"))
        .toList();
  }

  @Override
  public void close() {
    List.copyOf(processes.keySet()).forEach(this::kill);
  }
}
