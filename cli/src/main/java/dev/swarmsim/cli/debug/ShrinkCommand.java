package dev.swarmsim.cli.debug;

import dev.swarmsim.cli.command.CliCommand;
import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.JitChoice;
import dev.swarmsim.cli.command.Simulator;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.cli.input.RerunNotice;
import dev.swarmsim.cli.input.RunSelection;
import dev.swarmsim.cli.output.ReportSink;
import dev.swarmsim.cli.text.Seeds;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.runner.cause.FailureExplainer;
import dev.swarmsim.simulator.runner.shrink.ResolvedScenarios;
import dev.swarmsim.simulator.runner.shrink.ShrinkResult;
import dev.swarmsim.simulator.runner.shrink.Shrinker;
import dev.swarmsim.simulator.runner.shrink.WorldTrial;
import dev.swarmsim.simulator.runner.verdict.RunVerdict;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Reduces a failing scenario to a small one that fails alike. */
@picocli.CommandLine.Command(
    header = "Reduces a failing scenario to a small one that fails alike.",
    description = {
      "Removes faults, commands and nodes and simplifies the rest, as long as the same check fails"
          + " for the same reason, and passes without the steps that it needed. Ctrl-C prints the"
          + " smallest scenario found so far.",
      "",
      "Exit code: 0 if the scenario does not fail, 1 if it does, 5 if identical runs differ."
    },
    footer = {
      "  swarmsim shrink failing.yaml  search for up to a minute",
      "  swarmsim shrink failing.yaml --seed 7 -o small.yaml",
      "  swarmsim shrink failing.yaml --wall 10m --jobs 1"
    })
public final class ShrinkCommand extends CliCommand {
  private static final int USUAL_RUNS = 200;

  @Spec private CommandSpec spec;

  @Mixin private RunSelection selection;
  @Mixin private SearchOptions searchOptions;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FILE",
      description = "Write the scenario to FILE instead of standard output.")
  private Optional<Path> output = Optional.empty();

  private final Simulator simulator;
  private final CliContext context;

  public ShrinkCommand(Simulator simulator, CliContext context) {
    this.simulator = simulator;
    this.context = context;
  }

  @Override
  public Integer call() throws ScenarioException {
    JitChoice.make(spec, () -> List.of(selection.scenario(simulator, _ -> {})), USUAL_RUNS);
    ScenarioSpec scenario = selection.scenario(simulator, this::printError);
    RunOptions options = selection.options();
    compare(scenario, options);
    try (var pool = searchOptions.startPool(context)) {
      var shrinker =
          new Shrinker(
              new WorldTrial(simulator::run, options),
              from -> ResolvedScenarios.of(from, simulator::run, options),
              (from, workers) -> FailureExplainer.keptSteps(from, options, workers),
              simulator.reader(),
              pool.workers(),
              progress ->
                  printError(
                      String.format(
                          Locale.ROOT,
                          "%6.1fs  %-18s  %s",
                          pool.seconds(),
                          progress.what(),
                          progress.after())));
      Optional<ShrinkResult> shrunk = shrinker.shrink(scenario);
      if (shrunk.isEmpty()) {
        boolean undecided = RunVerdict.isUndecided(simulator.run(scenario, options, _ -> {}));
        print(
            "%s %s with seed %s: there is nothing to shrink"
                .formatted(
                    selection.named(),
                    undecided ? "is undecided" : "holds",
                    Seeds.format(scenario.seed())));
        return ExitCode.SUCCESS;
      }
      write(ScenarioWriter.write(shrunk.get().scenario()).stripTrailing());
      printSummary(shrunk.get(), pool.seconds());
      return exitCode(shrunk.get());
    }
  }

  /** Reruns a recording from another build to report whether its trace still matches. */
  private void compare(ScenarioSpec scenario, RunOptions options) {
    RerunNotice notice = selection.notice();
    if (notice.isNeeded()) {
      notice.printOrigin(this::printError);
      notice.printComparison(
          simulator.run(scenario, options, _ -> {}).traceHash(), this::printError);
    }
  }

  /** Writes the scenario, falling back to standard output so that the result is not lost. */
  private void write(String scenario) {
    if (output.isEmpty()) {
      printData(scenario + "\n", context);
      return;
    }
    try {
      ReportSink.writePrivate(output.get(), scenario + "\n");
    } catch (UserErrorException unwritable) {
      print(scenario);
      throw unwritable;
    }
  }

  private void printSummary(ShrinkResult shrunk, double seconds) {
    printError("");
    printError("before  " + shrunk.before());
    printError("after   " + shrunk.after());
    printError(
        String.format(
            Locale.ROOT,
            "%.1f s, %s (%s skipped)",
            seconds,
            Prose.count(shrunk.runs(), "run"),
            Prose.count(shrunk.repeats(), "duplicate")));
    if (context.interrupted().getAsBoolean()) {
      printError("interrupted: this is the smallest scenario found so far");
    } else if (!shrunk.finished()) {
      printError("time limit reached: a longer --wall may shrink it further");
    }
    if (shrunk.steady()) {
      printError("verified: 3 of 3 reruns produced the same trace");
    } else {
      printError("identical runs produced different traces: please report this bug in swarmsim");
    }
    String replayed = output.map(Path::toString).orElse("SCENARIO");
    printError(
        "replay: %s run %s%s"
            .formatted(
                DockerCommandLine.quote(context.command()),
                DockerCommandLine.quote(replayed),
                output.isPresent() ? "" : "     (save the scenario above as SCENARIO first)"));
  }

  private int exitCode(ShrinkResult shrunk) {
    if (context.interrupted().getAsBoolean()) {
      return ExitCode.INTERRUPTED;
    }
    return shrunk.steady() ? ExitCode.CHECK_FAILED : ExitCode.REPLAY_DIFFERED;
  }
}
