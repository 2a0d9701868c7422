package dev.swarmsim.raftbench;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Three {@link MemberProcess}es of one subject, with one storage and command size. */
final class GroupTrial implements AutoCloseable {
  private static final int PATIENCE_SECONDS = 60;
  private static final int STABLE_MILLIS = 3000;
  private static final int SHOWN_LINES = 30;
  private static final OperatingSystemMXBean SYSTEM =
      ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);

  /**
   * A measurement.
   *
   * @param cpuMicros CPU time of the three processes for each command
   * @param appliedShare share of the commands that the slowest member has applied. If it is fed
   *     with snapshots instead, which are tiny here, the group does less work
   * @param otherCores cores that other processes and the kernel's own threads used meanwhile
   */
  record Measurement(Load.Result load, double cpuMicros, double appliedShare, double otherCores) {}

  private final Path logs;
  private final Path scratch;
  private final Duration limit;
  private final long startNanos = System.nanoTime();
  private final List<Process> members = new CopyOnWriteArrayList<>();

  /** Also after Ctrl-C: the logs take gigabytes, some of them in memory. */
  private final Thread cleaner = new Thread(this::clean);

  private int leader = -1;

  /** Creates the directories, of which the second must be in memory. Calls fail after the limit. */
  GroupTrial(Path forLogs, Path forScratch, Duration limit) throws IOException {
    this.limit = limit;
    logs = Files.createTempDirectory(forLogs, "bench-raft");
    scratch = Files.createTempDirectory(forScratch, "bench-raft");
    Runtime.getRuntime().addShutdownHook(cleaner);
  }

  /** Starts the members, and returns when one leads. */
  void start(Subject subject, String classPath, String storage, String bytes) throws Exception {
    String ports =
        TrialSetup.freePorts().stream().map(Object::toString).collect(Collectors.joining(","));
    for (int i = 0; i < MeasuredMember.MEMBERS; i++) {
      List<String> arguments =
          List.of(subject.name(), "" + i, ports, "" + logs, "" + scratch, storage, bytes);
      members.add(
          Comparison.java(classPath, MemberProcess.class, arguments)
              .redirectError(output(i).toFile())
              .start());
      // JGroups would begin as three clusters, and take a minute to merge them.
      if (subject == Subject.JGROUPS) {
        var _ = ask(i, "leads");
      }
    }
    askAll("applied");
    await(
        "no member leads",
        () -> {
          int first = askAll("leads").indexOf("true");
          // A member that has started late may cause another election.
          TimeUnit.MILLISECONDS.sleep(first < 0 ? 0 : STABLE_MILLIS);
          leader = askAll("leads").lastIndexOf("true");
          return leader >= 0 && leader == first;
        });
  }

  /** Runs a load, which is {@code in-flight} or {@code rate} with a number. */
  Measurement measure(String load, long millis) throws Exception {
    List<String> before = askAll("applied");
    var _ = SYSTEM.getCpuLoad();
    double cpuBefore = cpuSeconds();
    double[] figures =
        Stream.of(ask(leader, load + " " + millis).split(" ", -1))
            .mapToDouble(Double::parseDouble)
            .toArray();
    var result = new Load.Result(figures[0], figures[1], figures[2], figures[3]);
    double cpu = cpuSeconds() - cpuBefore;
    double busyCores = SYSTEM.getCpuLoad() * SYSTEM.getAvailableProcessors();
    List<String> after = askAll("applied");
    long slowest =
        IntStream.range(0, members.size())
            .mapToLong(i -> Long.parseLong(after.get(i)) - Long.parseLong(before.get(i)))
            .min()
            .orElseThrow();
    return new Measurement(
        result,
        1e6 * cpu / result.commands(),
        Math.min(1, slowest / result.commands()),
        Math.max(0, busyCores - cpu / result.seconds()));
  }

  /** Returns the most time that a member's JIT compiler has worked. */
  long compilerMillis() throws Exception {
    return askAll("compiled").stream().mapToLong(Long::parseLong).max().orElseThrow();
  }

  /** Waits until every member has applied each command once, in the order of the proposals. */
  void verify() throws Exception {
    String expected = ask(leader, "expected");
    await(
        "a member has not applied exactly the proposed commands",
        () -> askAll("state").stream().allMatch(expected::equals));
  }

  /**
   * Kills the leader as {@code kill -9} does, and returns the milliseconds until the next commit.
   */
  double killLeader() throws Exception {
    CompletableFuture<?>[] takeOvers =
        IntStream.range(0, members.size())
            .filter(i -> i != leader)
            .mapToObj(i -> order(i, "take-over"))
            .toArray(CompletableFuture<?>[]::new);
    long killedNanos = System.nanoTime();
    members.get(leader).destroyForcibly();
    var _ = inTime(CompletableFuture.anyOf(takeOvers), "take-over");
    return (System.nanoTime() - killedNanos) / 1e6;
  }

  /** Prints the end of what the members have printed. */
  void printOutput() throws IOException {
    for (int i = 0; i < members.size(); i++) {
      List<String> lines = Files.readAllLines(output(i));
      for (String line : lines.subList(Math.max(0, lines.size() - SHOWN_LINES), lines.size())) {
        System.err.println("member " + i + ": " + line);
      }
    }
  }

  private Path output(int member) {
    return scratch.resolve("output" + member);
  }

  private double cpuSeconds() {
    return members.stream()
            .mapToLong(member -> member.info().totalCpuDuration().orElseThrow().toNanos())
            .sum()
        / 1e9;
  }

  private List<String> askAll(String order) throws Exception {
    var replies = new ArrayList<String>();
    for (int i = 0; i < members.size(); i++) {
      replies.add(ask(i, order));
    }
    return replies;
  }

  private String ask(int member, String order) throws Exception {
    return inTime(order(member, order), order);
  }

  private <T> T inTime(CompletableFuture<T> reply, String order) throws Exception {
    try {
      return reply.get(startNanos + limit.toNanos() - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      throw new TimeoutException(
          "the trial's %d s were over at the order \"%s\"".formatted(limit.toSeconds(), order));
    }
  }

  private CompletableFuture<String> order(int member, String order) {
    Process process = members.get(member);
    return CompletableFuture.supplyAsync(
        () -> {
          try {
            process.outputWriter(StandardCharsets.UTF_8).append(order).append('\n').flush();
            return Objects.requireNonNull(
                process.inputReader(StandardCharsets.UTF_8).readLine(),
                "member " + member + " has ended");
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        },
        Thread.ofPlatform().daemon()::start);
  }

  static void await(String otherwise, Callable<Boolean> condition) throws Exception {
    long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
    while (!condition.call()) {
      if (System.nanoTime() > endNanos) {
        throw new TimeoutException(otherwise + " after " + PATIENCE_SECONDS + " s");
      }
      TimeUnit.MILLISECONDS.sleep(50);
    }
  }

  @Override
  public void close() {
    clean();
    Runtime.getRuntime().removeShutdownHook(cleaner);
  }

  private synchronized void clean() {
    members.forEach(member -> member.destroyForcibly().onExit().join());
    for (Path directory : Stream.of(logs, scratch).filter(Files::exists).toList()) {
      try (Stream<Path> paths = Files.walk(directory)) {
        for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(path);
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
