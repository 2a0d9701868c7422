package dev.swarmsim.cli.debug;

import dev.swarmsim.cli.command.CliCommand;
import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.JitChoice;
import dev.swarmsim.cli.command.Simulator;
import dev.swarmsim.cli.command.Version;
import dev.swarmsim.cli.input.RerunNotice;
import dev.swarmsim.cli.input.RunSelection;
import dev.swarmsim.cli.output.ReportSink;
import dev.swarmsim.cli.recording.HtmlReportWriter;
import dev.swarmsim.cli.report.CauseReport;
import dev.swarmsim.cli.text.Seeds;
import dev.swarmsim.simulator.report.ReportRecorder;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.runner.cause.Cause;
import dev.swarmsim.simulator.runner.cause.CauseSearch;
import dev.swarmsim.simulator.runner.cause.FailureExplainer;
import dev.swarmsim.simulator.runner.cause.ReseededRun;
import dev.swarmsim.simulator.runner.shrink.WorldTrial;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Finds the virtual time from which a failure was inevitable. */
@picocli.CommandLine.Command(
    header = "Finds the time from which a failure was inevitable.",
    description = {
      "Reruns the scenario with the random streams reseeded at different times, and counts how"
          + " often the same failure occurs. The scenario's steps stay the same, but random targets"
          + " are drawn again.",
      "",
      "Exit code: 0 if the scenario does not fail, 1 if it does."
    },
    footer = {
      "  swarmsim cause failing.yaml  chart the failure rate over time",
      "  swarmsim cause failing.yaml --html run.html  also write a report with the chart",
      "  swarmsim cause failing.yaml --seed 7 --rolls 100 --points 40 --wall 10m",
      "  swarmsim cause failing.yaml --format json"
    })
public final class CauseCommand extends CliCommand {
  @Mixin private RunSelection selection;
  @Mixin private SearchOptions searchOptions;

  @Option(
      names = "--rolls",
      paramLabel = "N",
      defaultValue = "20",
      description =
          "Number of reruns that confirm the result; other sampled times get a fifth (default:"
              + " 20).")
  private int rolls;

  @Option(
      names = "--points",
      paramLabel = "N",
      defaultValue = "20",
      description = "Least number of points in time to sample (default: 20).")
  private int points;

  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      defaultValue = "text",
      description = "Output format: text or json (default: text).")
  private CauseReport.Format format;

  @Option(
      names = "--html",
      paramLabel = "FILE",
      description = "Also write an HTML report of the run that includes the chart.")
  private Optional<Path> html = Optional.empty();

  @Spec private CommandSpec spec;

  private final Simulator simulator;
  private final CliContext context;

  public CauseCommand(Simulator simulator, CliContext context) {
    this.simulator = simulator;
    this.context = context;
  }

  @Override
  public Integer call() throws ScenarioException {
    if (rolls < 1 || points < 2) {
      throw new ParameterException(
          spec.commandLine(), "--rolls must be at least 1 and --points at least 2");
    }
    JitChoice.make(
        spec, () -> List.of(selection.scenario(simulator, _ -> {})), points * (rolls / 2.0));
    html.ifPresent(ReportSink::requireWritable);
    ScenarioSpec scenario = selection.scenario(simulator, this::printError);
    RerunNotice notice = selection.notice();
    notice.printOrigin(this::printError);
    var log = new ArrayList<RunLogLine>();
    var recorder = new ReportRecorder(scenario);
    RunOptions options = selection.options();
    RunResult failing =
        simulator.run(scenario, html.isPresent() ? recorder.on(options) : options, log::add);
    notice.printComparison(failing.traceHash(), this::printError);
    if (failing.failure().isEmpty()) {
      print(
          "%s holds with seed %s: there is no failure to analyse"
              .formatted(selection.named(), Seeds.format(scenario.seed())));
      return ExitCode.SUCCESS;
    }
    try (var pool = searchOptions.startPool(context)) {
      var causes =
          new CauseSearch(
              reseeded(scenario, options),
              failing.failure(scenario.cluster()).orElseThrow(),
              pool.workers(),
              rolls,
              points);
      Cause cause = causes.find();
      report(scenario, cause, log);
      html.ifPresent(page -> write(page, scenario, failing, recorder, cause));
    }
    return context.interrupted().getAsBoolean() ? ExitCode.INTERRUPTED : ExitCode.CHECK_FAILED;
  }

  private void write(
      Path page, ScenarioSpec scenario, RunResult failing, ReportRecorder recorder, Cause cause) {
    ReportSink.write(
        page,
        out ->
            new HtmlReportWriter(
                    context,
                    selection.notice().note(failing.traceHash()),
                    FailureExplainer.explain(scenario, selection.options(), failing))
                .write(selection.named(), scenario, failing, recorder, Optional.of(cause), out));
  }

  private ReseededRun reseeded(ScenarioSpec scenario, RunOptions options) {
    RunOptions quick = options.withWire(scenario.network().wireOfManyRuns());
    return reseed -> new WorldTrial(simulator::run, quick.rerolled(reseed)).run(scenario).failure();
  }

  private void report(ScenarioSpec scenario, Cause cause, List<RunLogLine> log) {
    var report = new CauseReport(scenario, cause, log);
    switch (format) {
      case TEXT -> report.text(paint(context), this::print);
      case JSON -> print(report.json(Version.build()));
    }
  }
}
