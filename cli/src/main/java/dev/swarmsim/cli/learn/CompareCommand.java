package dev.swarmsim.cli.learn;

import dev.swarmsim.cli.command.CliCommand;
import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.Simulator;
import dev.swarmsim.cli.command.Version;
import dev.swarmsim.cli.debug.InspectCommand;
import dev.swarmsim.cli.recording.RerunNotice;
import dev.swarmsim.cli.recording.RunSelection;
import dev.swarmsim.cli.recording.Session;
import dev.swarmsim.cli.report.ComparisonTable;
import dev.swarmsim.cli.text.DurationConverter;
import dev.swarmsim.cli.text.JsonOutput;
import dev.swarmsim.server.session.Journal;
import dev.swarmsim.simulator.kubernetes.KubernetesComparison;
import dev.swarmsim.simulator.kubernetes.KubernetesRecorder;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.scenario.Scenario;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.text.json.JsonObject;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Prints what Swarm did in a run beside what Kubernetes would have done. */
@picocli.CommandLine.Command(
    header = "Shows what Kubernetes would do under the faults of a run.",
    description = KubernetesComparison.BASIS,
    footer = {
      "  swarmsim compare worker-lost  new pods after 353 s",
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

  private final Simulator simulator;
  private final CliContext context;

  public CompareCommand(Simulator simulator, CliContext context) {
    this.simulator = simulator;
    this.context = context;
  }

  @Override
  public Integer call() throws ScenarioException {
    var recorder = new KubernetesRecorder();
    Optional<Session> session = selection.session(simulator, at);
    KubernetesComparison comparison =
        recorder.finish(session.isPresent() ? replay(session.get(), recorder) : run(recorder));
    switch (format) {
      case TEXT -> ComparisonTable.lines(comparison, paint(context)).forEach(this::print);
      case JSON -> printData(json(comparison) + "\n", context);
    }
    return ExitCode.SUCCESS;
  }

  /** Runs the scenario and returns its end time. */
  private long run(KubernetesRecorder recorder) throws ScenarioException {
    Scenario scenario = selection.scenario(simulator, this::printError);
    RerunNotice notice = selection.notice();
    notice.printOrigin(this::printError);
    RunOptions options = selection.options().watchedBy(recorder);
    RunResult result = simulator.run(scenario, at.map(options::until).orElse(options), line -> {});
    if (at.isEmpty()) {
      notice.printComparison(result.traceHash(), this::printError);
    }
    return result.virtualNanos();
  }

  /** Replays the session and returns its end time. */
  private long replay(Session session, KubernetesRecorder recorder) {
    return session
        .replay(
            RunOptions.DEFAULT.watchedBy(recorder),
            Journal.NONE,
            simulator.reader(),
            context.interrupted(),
            this::printError)
        .stage()
        .nowNanos();
  }

  private static String json(KubernetesComparison comparison) {
    JsonObject json = JsonOutput.by(Version.build());
    comparison.phasesJson().forEach(json::put);
    return JsonOutput.text(
        json.put("rows", comparison.rowsJson()).put("omittedRows", comparison.omittedRows()));
  }
}
