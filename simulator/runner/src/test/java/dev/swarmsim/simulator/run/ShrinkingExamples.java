package dev.swarmsim.simulator.run;

import dev.swarmsim.raft.BrokenMembers;
import dev.swarmsim.raft.quorum.QuorumRule;
import dev.swarmsim.simulator.scenario.Scenario;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioWriter;
import dev.swarmsim.simulator.shrink.OrderedExecutor;
import dev.swarmsim.simulator.shrink.ResolvedScenarios;
import dev.swarmsim.simulator.shrink.ShrinkDeadline;
import dev.swarmsim.simulator.shrink.ShrinkResult;
import dev.swarmsim.simulator.shrink.Shrinker;
import dev.swarmsim.simulator.shrink.WorldTrial;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Prints the examples of {@code docs/debugging.md}: real runs with planted bugs, shrunk. */
public final class ShrinkingExamples {
  private static final int JOBS = 2;

  private final PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);

  private ShrinkingExamples() {}

  /** Arguments: which of the three, all if none; half a minute on two idle cores. */
  public static void main(String[] arguments) throws ScenarioException {
    List<String> wanted = arguments.length == 0 ? List.of("1", "2", "3") : List.of(arguments);
    var examples = new ShrinkingExamples();
    if (wanted.contains("1")) {
      examples.show(
          "A member votes twice in a term",
          ChaosStory.draw(3, 5, QuorumRule.MAJORITY),
          RunOptions.DEFAULT.withMembers(BrokenMembers.votingTwice()));
    }
    if (wanted.contains("2")) {
      examples.show(
          "A member votes for a log that lacks entries",
          ChaosStory.draw(7, 5, QuorumRule.MAJORITY),
          RunOptions.DEFAULT.withMembers(BrokenMembers.votingForStaleLogs()));
    }
    if (wanted.contains("3")) {
      examples.show(
          "The swarm forgets to restart what a lost worker ran",
          ShrinkPlantedBugsTest.aWorkerIsLost(),
          ShrinkPlantedBugsTest.lostRestart());
    }
  }

  private void show(String title, Scenario scenario, RunOptions options) {
    ExecutorService pool = Executors.newFixedThreadPool(JOBS);
    long began = ProcessorTime.nanos();
    var workers =
        new OrderedExecutor(
            pool,
            JOBS,
            ShrinkDeadline.after(
                ProcessorTime::nanos, TimeUnit.SECONDS.toNanos(60) * JOBS, () -> false));
    ShrinkResult shrunk =
        new Shrinker(
                new WorldTrial(ScenarioRunner::run, options),
                from -> ResolvedScenarios.of(from, ScenarioRunner::run, options),
                ScenarioRunner.reader(),
                workers,
                progress -> {})
            .shrink(scenario)
            .orElseThrow();
    pool.shutdownNow();
    out.printf(
        Locale.ROOT,
        "## %s%n%nBefore: %s.%nAfter: %s. %.1f s of processor time, %d runs,"
            + " %s.%n%n```yaml%n%s```%n%n",
        title,
        shrunk.before(),
        shrunk.after(),
        (double) (ProcessorTime.nanos() - began) / TimeUnit.SECONDS.toNanos(1),
        shrunk.runs(),
        shrunk.finished() ? "nothing more to leave out" : "then time was up",
        ScenarioWriter.write(shrunk.scenario()));
  }
}
