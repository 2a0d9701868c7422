package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.run.BenchmarkWorld.Lane;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * Times one {@link BenchmarkWork} in two builds, for {@code scripts/bench-compare}. Each has its
 * own JVM, and they take turns after every pass of some milliseconds, so that a change in the
 * machine's speed affects both.
 */
final class AlternatingBenchmark {
  private static final String SIDE = "--side";

  private AlternatingBenchmark() {}

  /**
   * Arguments: work, lane, seconds of warm-up, passes, and the two class paths. Prints the median
   * rates of both as cells of a table: worlds per CPU second for recovery, otherwise events.
   */
  public static void main(String[] args) throws IOException, InterruptedException {
    if (args[0].equals(SIDE)) {
      serve(BenchmarkWork.valueOf(args[1]), Lane.valueOf(args[2]), Long.parseLong(args[3]));
      return;
    }
    List<Side> sides = List.of(new Side(args, args[4]), new Side(args, args[5]));
    for (int seed = 0; seed < Integer.parseInt(args[3]); seed++) {
      for (Side side : sides) {
        side.pass(seed);
      }
    }
    System.out.printf(
        Locale.ROOT, "%,.0f | %,.0f%n", sides.getFirst().finish(), sides.getLast().finish());
  }

  /** Warms up and prints a line; then prints the rate of a pass for each seed that it reads. */
  private static void serve(BenchmarkWork work, Lane lane, long warmUpSeconds) throws IOException {
    long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(warmUpSeconds);
    for (long seed = 1000; System.nanoTime() < endNanos; seed++) {
      work.pass(lane, seed);
    }
    System.out.println("warm");
    var seeds = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String seed = seeds.readLine(); seed != null; seed = seeds.readLine()) {
      BenchmarkPass pass = work.pass(lane, Long.parseLong(seed));
      long count = work == BenchmarkWork.RECOVERY ? pass.worlds() : pass.events();
      System.out.println(count / pass.cpuSeconds());
    }
  }

  private static final class Side {
    private final Process process;
    private final List<Double> rates = new ArrayList<>();

    /** Starts a JVM with this one's options, and waits until it is warm. */
    Side(String[] args, String classPath) throws IOException {
      var command = new ArrayList<String>();
      command.add(ProcessHandle.current().info().command().orElse("java"));
      command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
      command.addAll(
          List.of(
              "-cp",
              classPath,
              AlternatingBenchmark.class.getName(),
              SIDE,
              args[0],
              args[1],
              args[2]));
      process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
      var _ = readLine();
    }

    void pass(long seed) throws IOException {
      process.outputWriter().append(seed + "\n").flush();
      rates.add(Double.valueOf(readLine()));
    }

    /** Ends the JVM and returns the median rate. */
    double finish() throws IOException, InterruptedException {
      process.outputWriter().close();
      process.waitFor();
      return rates.stream().sorted().toList().get(rates.size() / 2);
    }

    private String readLine() throws IOException {
      String line = process.inputReader().readLine();
      if (line == null) {
        throw new IOException("the JVM of one build has ended; see its output above");
      }
      return line;
    }
  }
}
