package dev.swarmsim.simulator.campaign;

import dev.swarmsim.simulator.campaign.RunRecord.Verdict;
import dev.swarmsim.simulator.record.Determinism;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.Failure;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.UntestedCheck;
import dev.swarmsim.simulator.run.reason.FailureReason;
import dev.swarmsim.simulator.runner.diagnosis.ReasonWatch;
import dev.swarmsim.simulator.runner.generate.ScenarioGenerator;
import dev.swarmsim.simulator.runner.verdict.RunVerdict;
import dev.swarmsim.simulator.runner.verdict.ScenarioRun;
import dev.swarmsim.simulator.scenario.ExpectedVerdict;
import dev.swarmsim.simulator.scenario.NetworkModel.Wire;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.SwarmPlan;
import dev.swarmsim.simulator.scenario.commandline.Passwords;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Runs one seed of a campaign.
 *
 * <p>One seed in twenty is repeated over the other wire, which checks both determinism and that the
 * wires are equivalent. A different trace is a failure, reported with the first differing event.
 */
final class SeedRunner {
  private static final int REPEATED_ONE_IN = 20;
  private static final long GOLDEN_RATIO = 0x9e3779b97f4a7c15L;
  private static final String FAULTS = "any random fault";
  private static final String DETERMINISM = "determinism";

  private final RunOptions options;
  private final LongSupplier nanoClock;

  SeedRunner(RunOptions options, LongSupplier nanoClock) {
    this.options = options.countingMarks();
    this.nanoClock = nanoClock;
  }

  CampaignRun run(ScenarioSpec scenario, long seed) {
    var reasons = new ReasonWatch();
    var statements = new ArrayList<String>();
    var untested = new TreeMap<String, String>();
    RunRecord run = run(scenario, seed, reasons, statements, untested);
    Optional<FailureReason> reason = run.failure().flatMap(reasons::of);
    return new CampaignRun(
        run,
        reason.map(FailureReason::key).orElse(""),
        reason.flatMap(one -> one.sentence(scenario.orchestrator().words())).orElse(""),
        statements,
        untested,
        run.verdict() == Verdict.HELD
            && reasons.failures().isEmpty()
            && reasons.untested().stream().anyMatch(one -> !one.allowed()));
  }

  private RunRecord run(
      ScenarioSpec scenario,
      long seed,
      ReasonWatch reasons,
      List<String> statements,
      Map<String, String> untested) {
    long began = nanoClock.getAsLong();
    try {
      ScenarioRun run = ScenarioRun.open(scenario, first(scenario, seed).watchedBy(reasons));
      RunResult result = run.finish();
      // What a scenario that is meant to fail leaves untested does not matter.
      if (scenario.verdict() instanceof ExpectedVerdict.Holds) {
        reasons.untested().stream()
            .filter(one -> !one.allowed())
            .forEach(one -> untested.put(one.check().name(), one.check().detail()));
        untested.putAll(failedDraws(scenario, seed, run));
      }
      statements.addAll(RunVerdict.of(scenario, result).statements());
      boolean repeated = isRepeated(seed);
      Optional<Failure> differs = repeated ? differs(scenario, seed, result) : Optional.empty();
      Verdict verdict =
          differs.isPresent() ? Verdict.NOT_DETERMINISTIC : verdict(scenario, result, reasons);
      return new RunRecord(
          scenario.name(),
          seed,
          verdict,
          differs.isPresent()
              ? differs
              : verdict == Verdict.HELD ? Optional.empty() : failure(scenario, result, reasons),
          result.traceHash(),
          result.virtualNanos(),
          result.events(),
          nanoClock.getAsLong() - began,
          repeated,
          result.marks());
    } catch (RuntimeException | Error failed) {
      // Includes OutOfMemoryError: the next seeds may need less memory.
      return failed(scenario, seed, failed, nanoClock.getAsLong() - began);
    }
  }

  /**
   * Selects one seed of each block of twenty, at a hashed position. With a fixed position, two of
   * eight shards would get all the repeated runs.
   */
  static boolean isRepeated(long seed) {
    long hash = (Math.floorDiv(seed, REPEATED_ONE_IN) * GOLDEN_RATIO) >>> Integer.SIZE;
    return Math.floorMod(seed, REPEATED_ONE_IN) == (hash * REPEATED_ONE_IN) >>> Integer.SIZE;
  }

  /** Returns the options of a seed's first run. */
  private RunOptions first(ScenarioSpec scenario, long seed) {
    return options
        .withSeed(seed)
        .withWire(options.wire().orElse(scenario.network().wireOfManyRuns()));
  }

  private static RunResult once(ScenarioSpec scenario, RunOptions options) {
    return ScenarioRunner.run(scenario, options);
  }

  private Optional<Failure> differs(ScenarioSpec scenario, long seed, RunResult result) {
    Wire wire = first(scenario, seed).wire().orElseThrow();
    Wire other = wire == Wire.NETTY ? Wire.DIRECT : Wire.NETTY;
    RunOptions again = options.withSeed(seed).withWire(other);
    RunResult second = once(scenario, again);
    if (result.traceHash().equals(second.traceHash())) {
      return Optional.empty();
    }
    String where =
        Determinism.prove(scenario, first(scenario, seed), again)
            .difference()
            .map(difference ->
                String.join("\n", difference.lines(wire.toString(), other.toString())))
            .orElse("the difference did not recur on a second attempt");
    return Optional.of(
        Failure.of(
            DETERMINISM,
            Math.min(result.virtualNanos(), second.virtualNanos()),
            "the same seed produced a different trace over the other wire\n" + where));
  }

  /**
   * Returns the listed commands that have not succeeded in a run, and its faults if all missed or
   * came too late.
   */
  private static Map<String, String> failedDraws(
      ScenarioSpec scenario, long seed, ScenarioRun run) {
    var failed = new TreeMap<String, String>();
    if (scenario.swarm().isEmpty() || scenario.swarm().get().mayBeUntested()) {
      return failed;
    }
    scenario.swarm().get().commands().forEach(kind -> failed.put(title(kind), ""));
    if (scenario.swarm().get().pick().high().longValue() > 0) {
      failed.put(FAULTS, "");
    }
    if (run.drewTooLate()) {
      failed.put("an expectation under random faults", ScenarioRun.LATE_DRAWS);
    }
    Map<String, SwarmPlan.Kind> commands = ScenarioGenerator.commandKinds(scenario, seed);
    for (Step step : run.stage().scenario().steps()) {
      if (step.line() == 0 && step.id().isPresent()) {
        String id = step.id().get();
        failed.computeIfPresent(
            commands.containsKey(id) ? title(commands.get(id)) : FAULTS,
            (_, _) -> run.whyNotSucceeded(id).map(Passwords::hide).orElse(null));
      }
    }
    return failed;
  }

  private static String title(SwarmPlan.Kind command) {
    return "the command " + Passwords.hide(command.written());
  }

  /** Another seed may test what this one has not, so the campaign judges that at its end. */
  private static Verdict verdict(ScenarioSpec scenario, RunResult result, ReasonWatch reasons) {
    if (result.held()) {
      return Verdict.HELD;
    }
    long undecided = count(result, CheckResult.Outcome.UNDECIDED);
    if (undecided == 0 || count(result, CheckResult.Outcome.BROKEN) > 0) {
      return Verdict.BROKEN;
    } else if (undecided > reasons.untested().size()) {
      return Verdict.UNKNOWN;
    }
    return scenario.verdict() instanceof ExpectedVerdict.Holds ? Verdict.HELD : Verdict.BROKEN;
  }

  private static long count(RunResult result, CheckResult.Outcome outcome) {
    return result.checks().stream().filter(check -> check.outcome() == outcome).count();
  }

  private static Optional<Failure> failure(
      ScenarioSpec scenario, RunResult result, ReasonWatch reasons) {
    List<CheckResult> untested = reasons.untested().stream().map(UntestedCheck::check).toList();
    return result
        .failure(scenario.cluster())
        .or(() ->
            result.checks().stream()
                .filter(check -> check.outcome() == CheckResult.Outcome.UNDECIDED)
                .filter(check -> !untested.contains(check))
                .findFirst()
                .map(check ->
                    Failure.of(
                        check.name(),
                        result.virtualNanos(),
                        "the check remains undecided"
                            + (check.detail().isEmpty() ? "" : "\n" + check.detail()))))
        .or(() ->
            Optional.of(
                Failure.of(
                    "verdict",
                    result.virtualNanos(),
                    scenario.verdict() instanceof ExpectedVerdict.Breaks(var check)
                        ? "expected " + check + " to break; it held"
                        : "the run did not fail as the scenario says")));
  }

  /** Records an internal error. The top stack frame distinguishes one bug from another. */
  private static RunRecord failed(
      ScenarioSpec scenario, long seed, Throwable failed, long wallNanos) {
    Throwable cause = failed.getCause() == null ? failed : failed.getCause();
    StackTraceElement[] stack = cause.getStackTrace();
    String where = stack.length == 0 ? "an unknown place" : stack[0].toString();
    return new RunRecord(
        scenario.name(),
        seed,
        Verdict.ERROR,
        Optional.of(Failure.of("our own error", 0, cause + " at " + where)),
        "",
        0,
        0,
        wallNanos,
        false,
        new TreeMap<>());
  }
}
