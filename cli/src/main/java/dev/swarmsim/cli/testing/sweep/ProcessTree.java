package dev.swarmsim.cli.testing.sweep;

import dev.swarmsim.sweep.Program;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A process with all that it has started. */
final class ProcessTree implements Program.Running {
  private static final long KILL_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final Process root;
  private final String mark;
  private final Thread reader;

  /** The processor time of each process that has been a descendant and still runs. */
  private Map<ProcessHandle, Optional<Duration>> known = Map.of();

  /** The entries of /proc at the last call of {@link #wasBusy}. */
  private List<String> processIds = List.of();

  /**
   * @param mark an entry that only these processes have in their environment
   */
  ProcessTree(Process root, String mark, Consumer<String> output) {
    this.root = root;
    this.mark = mark;
    this.reader =
        Thread.ofPlatform()
            .daemon()
            .name("swarmsim-program-output")
            .start(() -> copy(root, output));
  }

  private static void copy(Process process, Consumer<String> output) {
    try (Reader text = process.inputReader(StandardCharsets.UTF_8)) {
      var buffer = new char[8192];
      for (int length = text.read(buffer); length >= 0; length = text.read(buffer)) {
        output.accept(new String(buffer, 0, length));
      }
    } catch (IOException closed) {
      // The process was killed.
    }
  }

  @Override
  public OptionalInt exitCode() {
    return root.isAlive() ? OptionalInt.empty() : OptionalInt.of(root.exitValue());
  }

  /**
   * Returns the processes, the root first: a shell must not see its command fail and run the next
   * one.
   */
  private Stream<ProcessHandle> processes() {
    return Stream.of(Stream.of(root.toHandle()), root.descendants(), known.keySet().stream())
        .flatMap(some -> some)
        .distinct()
        .filter(ProcessHandle::isAlive);
  }

  @Override
  public boolean wasBusy() {
    Map<ProcessHandle, Optional<Duration>> before = known;
    Stream<ProcessHandle> current =
        mayHaveNewProcesses()
            ? processes()
            : before.keySet().stream().filter(ProcessHandle::isAlive);
    known =
        current.collect(
            Collectors.toMap(process -> process, process -> process.info().totalCpuDuration()));
    return isBusy(before, known);
  }

  /**
   * Compares two readings of processor times. An unknown time counts as busy: on macOS, the JDK
   * knows only its own (ProcessHandleImpl_macosx.c).
   */
  static boolean isBusy(
      Map<ProcessHandle, Optional<Duration>> before, Map<ProcessHandle, Optional<Duration>> now) {
    return !now.equals(before) || now.containsValue(Optional.empty());
  }

  /** Lists /proc, which is much cheaper than a search for descendants: that reads every process. */
  private boolean mayHaveNewProcesses() {
    List<String> before = processIds;
    String[] entries = new File("/proc").list();
    processIds = entries == null ? List.of() : List.of(entries);
    return processIds.isEmpty() || !processIds.equals(before);
  }

  @Override
  public void kill(Runnable disconnect) {
    long beganNanos = System.nanoTime();
    List<ProcessHandle> left = processes().toList();
    do {
      left.forEach(ProcessHandle::destroyForcibly);
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
      left = ProcessHandle.allProcesses().filter(this::isMarked).toList();
    } while ((!left.isEmpty() || reader.isAlive()) && System.nanoTime() - beganNanos < KILL_NANOS);
  }

  /** Only Linux shows the environment of a process as a file. */
  private boolean isMarked(ProcessHandle process) {
    try (var environment = new FileInputStream("/proc/" + process.pid() + "/environ")) {
      return new String(environment.readAllBytes(), StandardCharsets.ISO_8859_1).contains(mark);
    } catch (IOException goneOrForeign) {
      return false;
    }
  }
}
