package dev.swarmsim.cli.learn;

import dev.swarmsim.cli.command.CliCommand;
import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.Simulator;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.cli.command.Version;
import dev.swarmsim.cli.debug.InspectCommand;
import dev.swarmsim.cli.input.RerunNotice;
import dev.swarmsim.cli.input.RunSelection;
import dev.swarmsim.cli.output.ReportFile;
import dev.swarmsim.cli.output.ReportSink;
import dev.swarmsim.cli.recording.Session;
import dev.swarmsim.cli.report.ComparisonTable;
import dev.swarmsim.cli.text.DurationConverter;
import dev.swarmsim.cli.text.IoErrorText;
import dev.swarmsim.cli.text.JsonOutput;
import dev.swarmsim.cli.text.Seeds;
import dev.swarmsim.server.live.LiveWorld;
import dev.swarmsim.server.session.Journal;
import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.report.DiagramRecorder;
import dev.swarmsim.simulator.report.compare.ComparisonPage;
import dev.swarmsim.simulator.report.compare.KubernetesComparison;
import dev.swarmsim.simulator.report.compare.SwarmInput;
import dev.swarmsim.simulator.report.compare.Twin;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.runner.generate.ScenarioGenerator;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Supplier;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Plays a swarm's run on Kubernetes too, and prints both. */
@picocli.CommandLine.Command(
    header = "Plays a run on Swarm and on Kubernetes, side by side.",
    description = KubernetesComparison.BASIS,
    footer = {
      "  swarmsim compare worker-lost  seconds against minutes",
      "  swarmsim compare visitors-lose-a-worker -o both.html  a page to share",
      "  swarmsim compare quorum-loss --format json",
      "  swarmsim compare session1 --at 5m  a recorded session"
    })
public final class CompareCommand extends CliCommand {
  @Mixin private RunSelection selection;

  @Option(
      names = "--at",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description = "Stop at this virtual time, such as 1m30s (default: the end).")
  private Optional<Long> at = Optional.empty();

  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      defaultValue = "text",
      description = "Output format: text or json (default: text).")
  private InspectCommand.OutputFormat format;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FILE",
      description =
          "Also write the comparison as one HTML file, which plays both clusters side by side.")
  private Optional<Path> output = Optional.empty();

  private final Simulator simulator;
  private final CliContext context;

  public CompareCommand(Simulator simulator, CliContext context) {
    this.simulator = simulator;
    this.context = context;
  }

  @Override
  public Optional<Capability> needs() {
    return Optional.of(Capability.TWIN);
  }

  @Override
  public Integer call() throws ScenarioException {
    Optional<Session> session = selection.session(simulator, at);
    output.ifPresent(this::requireWritable);
    ComparisonPage page = session.isPresent() ? replay(session.get()) : run();
    KubernetesComparison comparison = page.comparison();
    switch (format) {
      case TEXT -> ComparisonTable.lines(comparison, paint(context)).forEach(this::print);
      case JSON -> printData(json(comparison) + "\n", context);
    }
    output.ifPresent(file -> write(page, file));
    return ExitCode.SUCCESS;
  }

  private void requireWritable(Path file) {
    try {
      if (Files.exists(file)
          && Files.exists(selection.named())
          && Files.isSameFile(file, selection.named())) {
        throw new UserErrorException(
            ExitCode.USAGE, "\"" + file + "\" is an input of this command; write to another file");
      }
    } catch (IOException unreadable) {
      throw ReportSink.error(file, IoErrorText.of(unreadable));
    }
    ReportSink.requireWritable(file);
  }

  private void write(ComparisonPage page, Path file) {
    try (ReportFile out = ReportSink.writer(file)) {
      page.write(out);
      out.commit();
    } catch (IOException unwritable) {
      throw ReportSink.error(file, IoErrorText.of(unwritable));
    }
    printError("the page is in " + file);
  }

  private ComparisonPage run() throws ScenarioException {
    ScenarioSpec scenario = selection.scenario(simulator, this::printError);
    scenario.orchestrator().require(needs().orElseThrow(), "compare");
    RerunNotice notice = selection.notice();
    notice.printOrigin(this::printError);
    var recorder = new DiagramRecorder(0);
    SwarmInput input =
        SwarmInput.ofRun(ScenarioGenerator.concrete(scenario, scenario.seed()), recorder);
    RunOptions options = selection.options().watchedBy(recorder).watchedBy(input);
    RunResult result = simulator.run(scenario, at.map(options::until).orElse(options), _ -> {});
    if (at.isEmpty()) {
      notice.printComparison(result.traceHash(), this::printError);
    }
    result
        .failure()
        .filter(_ -> !result.held())
        .ifPresent(failure -> printError("note: the scenario fails on Swarm: " + failure.check()));
    return finish(
        () -> new Twin(input),
        result.virtualNanos(),
        scenario,
        " --seed " + Seeds.format(result.seed()));
  }

  private ComparisonPage replay(Session session) {
    session.scenario().orchestrator().require(Capability.TWIN, "compare");
    LiveWorld world =
        session
            .replay(
                RunOptions.DEFAULT,
                Journal.NONE,
                simulator.reader(),
                context.interrupted(),
                this::printError)
            .live();
    return finish(
        world.twin().orElseThrow()::advanced,
        world.nowNanos(),
        session.scenario().but().name("a session").about("").build(),
        "");
  }

  private ComparisonPage finish(
      Supplier<Twin> start, long endNanos, ScenarioSpec scenario, String seed) {
    String repeat =
        "%s compare %s%s%s"
            .formatted(
                DockerCommandLine.quote(context.command()),
                DockerCommandLine.quote(selection.named().toString()),
                seed,
                at.map(nanos -> " --at " + Durations.format(nanos)).orElse(""));
    try {
      Twin twin = start.get();
      return new ComparisonPage(
          twin,
          twin.finish(endNanos, context.interrupted()),
          scenario.name(),
          scenario.about(),
          repeat,
          Version.ofBuild());
    } catch (IllegalArgumentException impossible) {
      throw new UserErrorException(ExitCode.USAGE, "cannot compare: " + impossible.getMessage());
    } catch (CancellationException interrupted) {
      throw new UserErrorException(ExitCode.INTERRUPTED, "interrupted");
    }
  }

  private static String json(KubernetesComparison comparison) {
    JsonObject json = JsonOutput.by(Version.build());
    comparison.phasesJson().forEach(json::put);
    return JsonOutput.text(
        json.put("rows", comparison.rowsJson()).put("omittedRows", comparison.omittedRows()));
  }
}
