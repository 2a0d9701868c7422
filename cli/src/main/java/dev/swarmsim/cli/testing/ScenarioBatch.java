package dev.swarmsim.cli.testing;

import dev.swarmsim.cli.ci.Checkout;
import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.Simulator;
import dev.swarmsim.cli.command.Version;
import dev.swarmsim.cli.input.BuiltInScenarios;
import dev.swarmsim.cli.input.ScenarioLoader;
import dev.swarmsim.cli.report.FollowUpCommands;
import dev.swarmsim.cli.report.MachineReport;
import dev.swarmsim.cli.report.Outcome;
import dev.swarmsim.cli.report.ReportFormat;
import dev.swarmsim.cli.report.RunLog;
import dev.swarmsim.cli.report.TextReport;
import dev.swarmsim.cli.text.Paint;
import dev.swarmsim.cli.text.Seeds;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.RunTable;
import dev.swarmsim.simulator.runner.cause.FailureExplainer;
import dev.swarmsim.simulator.runner.cause.FailureExplanation;
import dev.swarmsim.simulator.runner.verdict.ExerciseAttack;
import dev.swarmsim.simulator.runner.verdict.RunVerdict;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Runs scenario files in order until all are done or the user interrupts. */
final class ScenarioBatch {
  private final Simulator simulator;
  private final ScenarioLoader loader;
  private final RunOptions options;
  private final boolean verbose;
  private final CliContext context;
  private final Paint paint;
  private final RunViews views;
  private final Supplier<Optional<Path>> kept;
  private final Consumer<String> progress;

  /**
   * @param kept supplies the directory of the last saved run
   * @param progress receives messages that are not part of the report
   */
  ScenarioBatch(
      Simulator simulator,
      RunOptions options,
      boolean verbose,
      CliContext context,
      Paint paint,
      RunViews views,
      Supplier<Optional<Path>> kept,
      Consumer<String> progress) {
    this.simulator = simulator;
    this.loader = new ScenarioLoader(simulator.reader(), progress);
    this.options = options;
    this.verbose = verbose;
    this.context = context;
    this.paint = paint;
    this.views = views;
    this.kept = kept;
    this.progress = progress;
  }

  /** Runs with text output: the log for a single file, or one line each for several. */
  List<Outcome> printText(List<Path> files, Consumer<String> lines) {
    var report = new TextReport(paint, lines);
    boolean single = files.size() == 1;
    var outcomes = new ArrayList<Outcome>();
    for (Path file : files) {

      Outcome outcome = run(file, single, printsLog(single), lines);
      switch (outcome) {
        case Outcome.Ran ran when single -> report.whole(ran, verbose);
        case Outcome.Invalid invalid when single ->
            invalid
                .problems()
                .forEach(problem -> progress.accept(problem.render().stripTrailing()));
        case Outcome.Ran ran -> report.brief(ran);
        case Outcome.Invalid invalid -> report.brief(invalid);
      }
      outcomes.add(outcome);
      if (interruptedBefore(files, outcomes)) {
        break;
      }
    }
    if (!single) {
      report.total(outcomes);
    }
    return outcomes;
  }

  private boolean printsLog(boolean single) {
    return (single || verbose) && !views.replacesLog();
  }

  /** Runs with JSON or JUnit output; {@code lines} receives only the report. */
  List<Outcome> report(List<Path> files, ReportFormat format, Consumer<String> lines) {
    var brief = new TextReport(Paint.PLAIN, progress);
    var outcomes = new ArrayList<Outcome>();
    for (Path file : files) {
      Outcome outcome = run(file, files.size() == 1, false, progress);
      brief.brief(outcome);
      outcomes.add(outcome);
      if (interruptedBefore(files, outcomes)) {
        break;
      }
    }
    lines.accept(MachineReport.text(format, outcomes, Version.build(), Checkout.of(context)));
    return outcomes;
  }

  private boolean interruptedBefore(List<Path> files, List<Outcome> outcomes) {
    if (!context.interrupted().getAsBoolean()) {
      return false;
    }
    int left = files.size() - outcomes.size();
    progress.accept(left == 0 ? "interrupted" : "interrupted; " + left + " not run");
    return true;
  }

  private Outcome run(Path file, boolean single, boolean printsLog, Consumer<String> lines) {
    ScenarioSpec scenario;
    try {
      scenario = loader.readForRun(file);
    } catch (ScenarioException invalid) {
      return new Outcome.Invalid(ScenarioLoader.nameOf(file), invalid.problems());
    }

    var logLines = new ArrayList<RunLogLine>();
    Optional<RunLog> printed =
        printsLog ? Optional.of(new RunLog(scenario, verbose, paint, lines)) : Optional.empty();
    Consumer<RunLogLine> log =
        line -> {
          printed.ifPresent(open -> open.print(line));
          if (verbose) {
            logLines.add(line);
          }
        };
    RunOptions viewed = views.on(options, scenario, paint, lines);
    RunOptions watched = printed.map(open -> open.on(viewed)).orElse(viewed);
    var tables = new ArrayList<List<List<String>>>();
    if (printsLog) {
      watched =
          watched.watchedBy(
              new Observer() {
                @Override
                public boolean showsTables() {
                  return true;
                }

                @Override
                public void tabulated(RunTable table) {
                  tables.add(table.rows());
                }
              });
    }
    printed.ifPresent(open -> open.begin(scenario));
    long beganNanos = System.nanoTime();
    RunResult result = simulator.run(scenario, watched, log);
    long wallNanos = System.nanoTime() - beganNanos;
    printed.ifPresent(RunLog::end);
    if (result.held() && options.untilNanos().isEmpty() && ExerciseAttack.appliesTo(scenario)) {
      if ((single && verbose) || result.seed() != scenario.seed() || !isShipped(scenario)) {
        result = attack(scenario, result, printsLog ? lines : _ -> {});
      } else if (printsLog) {
        lines.accept("");
        lines.accept("not tried: whether the goals notice a careless repair; add -v for that");
      }
    }
    tables.forEach(new TextReport(paint, lines)::table);
    // A failure that the scenario expects is explained only in the log and the HTML report.
    // The steps of an exercise are meant to break the cluster, so they explain no missed goal.
    boolean explains =
        scenario.exercise().isEmpty() && (!result.held() || printsLog || views.writesReport());
    List<FailureExplanation> explanations =
        explains && !context.interrupted().getAsBoolean()
            ? FailureExplainer.explain(scenario, options, result)
            : List.of();
    views.done(file, scenario, result, explanations);
    return new Outcome.Ran(
        ScenarioLoader.nameOf(file),
        result,
        RunVerdict.of(scenario, result),
        logLines,
        followUp(file, result, scenario.exercise().isEmpty()),
        wallNanos,
        explanations);
  }

  /** The build has attacked the shipped exercises, and that takes longer than all their runs. */
  private boolean isShipped(ScenarioSpec scenario) {
    Optional<String> text = BuiltInScenarios.text(scenario.name());
    try {
      return text.isPresent()
          && ScenarioWriter.write(simulator.reader().read(scenario.name(), text.get()))
              .equals(ScenarioWriter.write(scenario));
    } catch (ScenarioException invalid) {
      throw new IllegalStateException(invalid);
    }
  }

  /** Adds a warning for each damage that still counts as solved. */
  private RunResult attack(ScenarioSpec scenario, RunResult result, Consumer<String> lines) {
    lines.accept("");
    lines.accept("trying the solution together with each damage that a careless repair may leave");
    var attack =
        new ExerciseAttack(
            ExerciseAttack.plan(scenario, RunOptions.DEFAULT.withSeed(result.seed()))
                .parallelStream()
                .filter(_ -> !context.interrupted().getAsBoolean())
                .map(Supplier::get)
                .toList());
    if (context.interrupted().getAsBoolean()) {
      return result;
    }
    attack.report(scenario.goals(), verbose).forEach(lines);
    var findings = new ArrayList<>(result.findings());
    findings.addAll(attack.warnings());
    return new RunResult(
        result.scenario(),
        result.seed(),
        result.held(),
        result.traceHash(),
        result.virtualNanos(),
        result.events(),
        result.checks(),
        findings,
        result.marks());
  }

  private FollowUpCommands followUp(Path file, RunResult result, boolean hasCause) {
    return new FollowUpCommands(
        DockerCommandLine.quote(context.command()),
        DockerCommandLine.quote(ScenarioLoader.nameOf(file)),
        Seeds.format(result.seed()),
        hasCause && result.failure().isPresent(),
        kept.get().map(Path::toString).map(DockerCommandLine::quote));
  }
}
