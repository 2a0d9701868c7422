package dev.swarmsim.cli.testing;

import dev.swarmsim.cli.command.CliCommand;
import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.Simulator;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.cli.command.Version;
import dev.swarmsim.cli.input.ScenarioLoader;
import dev.swarmsim.cli.report.Outcome;
import dev.swarmsim.cli.report.ReportFormat;
import dev.swarmsim.cli.report.RunResults;
import dev.swarmsim.cli.testing.answers.Marking;
import dev.swarmsim.cli.text.Seeds;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Runs scenarios and reports whether their checks passed. */
@picocli.CommandLine.Command(
    header = "Runs scenarios and reports whether their checks passed.",
    description = {
      "Exit code: 0 passed, 1 check failed, 3 invalid scenario, 5 replay differed, 6 undecided"
          + " (nothing failed, but a check could not reach a result)."
    },
    footer = {
      "  swarmsim run quorum-loss  print the log and the verdict",
      "  swarmsim run quorum-loss --seed 7 -v  another seed, with the full log",
      "  swarmsim run scenarios/  run all, one line each",
      "  swarmsim run scenarios/ --format junit -o report.xml  write a report for CI",
      "  swarmsim run exercise.yaml --answers links.txt  mark the answers of students",
      "  swarmsim run quorum-loss --record run1  record the run for replay",
      "  swarmsim run quorum-loss --columns  show the roles in Raft",
      "  swarmsim run quorum-loss --html run.html  write an HTML report",
      "  swarmsim run quorum-loss --check-determinism",
      "  swarmsim run stale-read-from-a-cut-off-leader --history seen.html"
    })
public final class RunCommand extends CliCommand {
  @Parameters(
      arity = "1..*",
      paramLabel = "FILE|DIR",
      description =
          "Scenario files, directories or links, or the names of built-in scenarios, such as"
              + " quorum-loss or default-campaign.")
  private List<Path> named;

  @Option(
      names = "--seed",
      paramLabel = "N",
      converter = Seeds.class,
      description = "Random seed, decimal or 0x... (default: the scenario's seed).")
  private Optional<Long> seed = Optional.empty();

  @Mixin private ReportOptions reporting = new ReportOptions();

  @Option(
      names = {"-v", "--verbose"},
      description = "Print the full log, all command output and every check.")
  private boolean verbose;

  @Option(
      names = "--columns",
      description = "Print the log with one column per manager or etcd member (one scenario only).")
  private boolean columns;

  @Option(
      names = "--html",
      paramLabel = "FILE",
      description = "Also write a self-contained HTML report (one scenario only).")
  private Optional<Path> html = Optional.empty();

  @Option(
      names = "--history",
      paramLabel = "FILE",
      description = "Also write the client history as self-contained HTML (one scenario only).")
  private Optional<Path> history = Optional.empty();

  @Option(
      names = "--answers",
      paramLabel = "FILE|DIR",
      description =
          "Mark the links in this file or directory by the one exercise that you give, with a row"
              + " for each. Exits with 1 unless all pass.")
  private Optional<Path> answers = Optional.empty();

  @Spec private CommandSpec given;

  @Mixin private RunRecordingOptions recording = new RunRecordingOptions();

  private final Simulator simulator;
  private final CliContext context;

  public RunCommand(Simulator simulator, CliContext context) {
    this.simulator = simulator;
    this.context = context;
  }

  @Override
  public Integer call() throws ScenarioException {
    List<Path> files = ScenarioLoader.files(named);
    if (answers.isPresent()) {
      return mark(files, answers.get());
    }
    if (files.size() > 1 && (columns || html.isPresent() || history.isPresent())) {
      throw new UserErrorException(
          ExitCode.USAGE, "--columns, --html and --history need a single scenario file");
    }
    if (columns && reporting.format() != ReportFormat.TEXT) {
      throw new UserErrorException(ExitCode.USAGE, "--columns works only with --format text");
    }
    recording.check();
    RunOptions options =
        recording.options(seed.map(RunOptions.DEFAULT::withSeed).orElse(RunOptions.DEFAULT));
    try (var sink = reporting.open(this)) {
      var batch =
          new ScenarioBatch(
              recording.wrap(simulator, files.size() == 1, context, this::printError),
              options,
              verbose,
              context,
              sink.paint(context),
              new RunViews(context, html, history, columns),
              recording::kept,
              this::printError);
      List<Outcome> outcomes =
          switch (reporting.format()) {
            case TEXT -> batch.printText(files, sink::line);
            case JSON, JUNIT -> batch.report(files, reporting.format(), sink::line);
          };
      sink.commit();
      reporting.annotate(RunResults.of(outcomes, Version.build()), this, context);
      return exitCode(outcomes);
    }
  }

  private int mark(List<Path> files, Path links) throws ScenarioException {
    for (OptionSpec option : given.commandLine().getParseResult().matchedOptions()) {
      if (!option.inherited()
          && !option.longestName().matches("--(answers|format|output|colou?r)")) {
        throw new UserErrorException(
            ExitCode.USAGE,
            option.longestName() + " does not work with --answers; run a single link with it");
      }
    }
    if (files.size() > 1 || reporting.format() == ReportFormat.JUNIT) {
      throw new UserErrorException(
          ExitCode.USAGE, "--answers needs a single exercise, and --format text or json");
    }
    ScenarioSpec scenario = new ScenarioLoader(simulator.reader()).read(files.getFirst());
    if (scenario.exercise().isEmpty()) {
      throw new UserErrorException(
          ExitCode.USAGE,
          "the scenario %s has no key \"exercise\", so it has no goals to mark answers by"
              .formatted(scenario.name()));
    }
    try (var sink = reporting.open(this)) {
      return new Marking(scenario, simulator.reader(), context)
          .run(links, reporting.format() == ReportFormat.JSON, sink);
    }
  }

  private int exitCode(List<Outcome> outcomes) {
    if (context.interrupted().getAsBoolean()) {
      return ExitCode.INTERRUPTED;
    }
    if (outcomes.stream().anyMatch(Outcome.Invalid.class::isInstance)) {
      return ExitCode.INVALID_SCENARIO;
    }
    if (recording.differed()) {
      return ExitCode.REPLAY_DIFFERED;
    }
    if (outcomes.stream().anyMatch(outcome -> outcome.verdict().equals("broken"))) {
      return ExitCode.CHECK_FAILED;
    }
    boolean held = outcomes.stream().allMatch(outcome -> outcome.verdict().equals("held"));
    return held ? ExitCode.SUCCESS : ExitCode.UNDECIDED;
  }
}
