package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.run.BenchmarkWorld.Lane;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/** One line of the benchmark's table: the best of several passes in a warm JVM, and the median. */
final class BenchmarkLine {
  /** How long it is warmed up, in seconds of processor time. */
  private static final double WARM_UP_SECONDS =
      Double.parseDouble(System.getProperty("swarmsim.warm-up", "25"));

  /** How long a pass is at least: shorter ones are all noise. */
  private static final double PASS_SECONDS = 1;

  private final BenchmarkWork work;
  private final Lane lane;
  private long seed;

  private BenchmarkLine(BenchmarkWork work, Lane lane) {
    this.work = work;
    this.lane = lane;
  }

  /**
   * Times it and prints it.
   *
   * @param arguments how many passes, the row, the lane
   */
  public static void main(String[] arguments) {
    var line = new BenchmarkLine(BenchmarkWork.valueOf(arguments[1]), Lane.valueOf(arguments[2]));
    line.play(WARM_UP_SECONDS);
    List<BenchmarkPass> timed = new ArrayList<>();
    for (int i = 0; i < Integer.parseInt(arguments[0]); i++) {
      timed.add(line.play(PASS_SECONDS));
    }
    line.print(timed);
  }

  /** Runs the workload in one world after another, for at least that long. */
  private BenchmarkPass play(double seconds) {
    var played = BenchmarkPass.NOTHING;
    while (played.cpuSeconds() < seconds) {
      played = played.plus(work.pass(lane, seed++));
    }
    return played;
  }

  private void print(List<BenchmarkPass> passes) {
    System.out.printf(
        Locale.ROOT,
        "| %s | %s | %s | %s | %s | %s |%n",
        work.words(),
        lane.words(),
        figure(passes, BenchmarkPass::events),
        figure(passes, BenchmarkPass::deliveries),
        figure(passes, BenchmarkPass::virtualSeconds),
        figure(passes, BenchmarkPass::worlds));
  }

  private static String figure(List<BenchmarkPass> passes, ToDoubleFunction<BenchmarkPass> amount) {
    List<Double> sorted =
        passes.stream().map(pass -> pass.perSecond(amount.applyAsDouble(pass))).sorted().toList();
    return sorted.getLast() == 0
        ? "-"
        : String.format(
            Locale.ROOT, "%,.0f (%,.0f)", sorted.getLast(), sorted.get(sorted.size() / 2));
  }
}
