package dev.swarmsim.cli;

import dev.swarmsim.cli.command.Simulator;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.runner.subsets.QuorumExperiment;
import dev.swarmsim.simulator.scenario.Dialect;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.read.ScenarioCatalogue;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** A simulator whose runs print the same short log and end as the test chooses. */
public final class FakeSimulator implements Simulator {
  public static final CheckResult HELD =
      check("always one-leader-per-term", CheckResult.Outcome.HELD, "", 7);
  public static final CheckResult HELD_SOON =
      check("within 1m of 3s: leader exists", CheckResult.Outcome.HELD, "after 2.6s", 9);
  public static final CheckResult BROKEN =
      check("always log-matching", CheckResult.Outcome.BROKEN, "n1 and n2 <differ> at 4", 8);
  public static final CheckResult UNDECIDED =
      check("at 20s: running(web) == 1", CheckResult.Outcome.UNDECIDED, "the run ended before", 10);
  private static final List<RunLogLine> LOG =
      List.of(
          new RunLogLine(1_000_000, RunLogLine.Kind.RAFT, "m1", "leads term 2"),
          new RunLogLine(2_000_000_000, RunLogLine.Kind.COMMAND, "m1", "service create nginx"),
          new RunLogLine(2_100_000_000, RunLogLine.Kind.TASK, "m1", "web.1 preparing"),
          new RunLogLine(3_000_000_000L, RunLogLine.Kind.FAULT, "m1", "loses power"));

  private final List<CheckResult> checks;
  private final boolean held;
  private final List<RunOptions> asked = new ArrayList<>();
  private Runnable beforeRun = () -> {};

  private FakeSimulator(boolean held, List<CheckResult> checks) {
    this.held = held;
    this.checks = checks;
  }

  /** Runs that hold. */
  public static FakeSimulator held(CheckResult... checks) {
    return new FakeSimulator(true, List.of(checks));
  }

  /** Runs that do not hold. */
  public static FakeSimulator broken(CheckResult... checks) {
    return new FakeSimulator(false, List.of(checks));
  }

  /** The same, with an action that runs at the start of every run. */
  public FakeSimulator before(Runnable action) {
    beforeRun = action;
    return this;
  }

  /** The options of each run, in order. */
  public List<RunOptions> asked() {
    return asked;
  }

  @Override
  public ScenarioReader reader() {
    return ScenarioReader.of(
        new Dialect(List.of("one-leader-per-term"), _ -> Optional.empty()),
        OrchestratorProfile.SWARM,
        OrchestratorProfile.KUBERNETES);
  }

  @Override
  public List<ScenarioCatalogue.Entry> checks() {
    return List.of(new ScenarioCatalogue.Entry("one-leader-per-term", "one leader in a term"));
  }

  @Override
  public RunResult run(ScenarioSpec scenario, RunOptions options, Consumer<RunLogLine> log) {
    asked.add(options);
    beforeRun.run();
    LOG.forEach(log);
    return new RunResult(
        scenario.name(),
        options.seed().orElse(scenario.seed()),
        held,
        "0123456789abcdef",
        10_000_000_000L,
        1234,
        checks,
        List.of(),
        new TreeMap<>());
  }

  @Override
  public WorldStage stage(ScenarioSpec scenario, long seed, Consumer<RunLogLine> log) {
    throw new UnsupportedOperationException("no stage in this world");
  }

  @Override
  public QuorumExperiment quorumExperiment(OrchestratorProfile orchestrator) {
    throw new UnsupportedOperationException("no experiment in this world");
  }

  private static CheckResult check(
      String name, CheckResult.Outcome outcome, String detail, int line) {
    return new CheckResult(name, outcome, Optional.of(5_600_000_000L), detail, line);
  }
}
