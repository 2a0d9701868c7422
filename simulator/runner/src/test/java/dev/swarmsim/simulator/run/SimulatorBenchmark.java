package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.run.BenchmarkWorld.Lane;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Measures simulated time per second of processor time. Started by {@code scripts/bench}.
 *
 * <p>Each line is a {@link BenchmarkLine} in its own JVM: the JIT's profile of one workload or wire
 * slows down another, and a campaign has only one.
 */
final class SimulatorBenchmark {
  private SimulatorBenchmark() {}

  /**
   * Runs it.
   *
   * @param arguments how many passes to time for each line (7 if none); then the rows and the lanes
   *     to run, all if none are named
   */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    String passes = arguments.length == 0 ? "7" : arguments[0];
    List<String> named =
        List.of(arguments).subList(Math.min(1, arguments.length), arguments.length);
    System.out.printf(
        Locale.ROOT,
        "java %s, %s passes each, best (median), per second of processor time%n%n",
        Runtime.version(),
        passes);
    System.out.println("| five managers | wire | events | deliveries | virtual s | worlds |");
    System.out.println("| --- | --- | --- | --- | --- | --- |");
    for (BenchmarkWork work : chosen(BenchmarkWork.values(), named)) {
      for (Lane lane : chosen(Lane.values(), named)) {
        fork(passes, work.name(), lane.name());
      }
    }
  }

  /** Those that are named; all if none of them is. */
  private static <E extends Enum<E>> List<E> chosen(E[] all, List<String> named) {
    List<E> chosen = Stream.of(all).filter(one -> named.contains(one.name())).toList();
    return chosen.isEmpty() ? List.of(all) : chosen;
  }

  private static void fork(String... line) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(ProcessHandle.current().info().command().orElse("java"));
    command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.add(BenchmarkLine.class.getName());
    command.addAll(List.of(line));
    int exit = new ProcessBuilder(command).inheritIO().start().waitFor();
    if (exit != 0) {
      throw new IllegalStateException(String.join(" ", line) + " ended with " + exit);
    }
  }
}
