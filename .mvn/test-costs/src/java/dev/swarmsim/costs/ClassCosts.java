package dev.swarmsim.costs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Records the processor time of each test class, for {@code scripts/test-costs}. It includes the
 * processes that the class starts, and so needs Linux. Maven compiles this class into the tests of
 * each module.
 */
public final class ClassCosts implements TestExecutionListener {
  private static final Path FILE = Path.of("target/surefire-reports/processor-millis.tsv");
  private static final boolean MEASURABLE = Files.exists(Path.of("/proc/self/stat"));
  private static final long MILLIS_PER_TICK = 10;

  /** A nested class, or one that a test launches, counts for the outermost class. */
  private static final AtomicInteger DEPTH = new AtomicInteger();

  private long startMillis;

  @Override
  public void executionStarted(TestIdentifier test) {
    if (test.getSource().orElse(null) instanceof ClassSource && DEPTH.getAndIncrement() == 0) {
      startMillis = usedMillis();
    }
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    if (test.getSource().orElse(null) instanceof ClassSource source
        && DEPTH.decrementAndGet() == 0
        && MEASURABLE) {
      String row = (usedMillis() - startMillis) + "\t" + source.getClassName() + "\n";
      try {
        Files.createDirectories(FILE.getParent());
        Files.writeString(FILE, row, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
      } catch (IOException failure) {
        throw new UncheckedIOException(failure);
      }
    }
  }

  private static long usedMillis() {
    ProcessHandle jvm = ProcessHandle.current();
    return Stream.concat(Stream.of(jvm), jvm.descendants()).mapToLong(ClassCosts::ticks).sum()
        * MILLIS_PER_TICK;
  }

  /** Returns the time of a process and its ended children: fields 14 to 17 in proc_pid_stat(5). */
  private static long ticks(ProcessHandle process) {
    try {
      String stat =
          Files.readString(
              Path.of("/proc/" + process.pid() + "/stat"), StandardCharsets.ISO_8859_1);
      String fromThirdField = stat.substring(stat.lastIndexOf(')') + 2);
      return Stream.of(fromThirdField.split(" "))
          .skip(11)
          .limit(4)
          .mapToLong(Long::parseLong)
          .sum();
    } catch (IOException ended) {
      return 0;
    }
  }
}
