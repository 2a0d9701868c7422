package dev.swarmsim.cli.debug;

import dev.swarmsim.cli.command.CliCommand;
import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.Simulator;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.cli.input.RerunNotice;
import dev.swarmsim.cli.input.RunSelection;
import dev.swarmsim.cli.input.ScenarioLoader;
import dev.swarmsim.cli.output.ReportFile;
import dev.swarmsim.cli.output.ReportSink;
import dev.swarmsim.cli.recording.HtmlReportWriter;
import dev.swarmsim.cli.recording.Session;
import dev.swarmsim.cli.recording.SessionDirectory;
import dev.swarmsim.cli.report.FollowUpCommands;
import dev.swarmsim.cli.report.Outcome;
import dev.swarmsim.cli.report.TextReport;
import dev.swarmsim.cli.text.DurationConverter;
import dev.swarmsim.cli.text.IoErrorText;
import dev.swarmsim.cli.text.Seeds;
import dev.swarmsim.server.RequestReporter;
import dev.swarmsim.server.session.SessionWorld;
import dev.swarmsim.simulator.base.stored.ReplacedFile;
import dev.swarmsim.simulator.base.text.VirtualTimes;
import dev.swarmsim.simulator.report.ReportRecorder;
import dev.swarmsim.simulator.report.StillPicture;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.runner.cause.FailureExplainer;
import dev.swarmsim.simulator.runner.verdict.RunVerdict;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Writes an HTML report of a run or session, or an SVG picture of one frame. */
@picocli.CommandLine.Command(
    header = "Writes an HTML report of a run, or an SVG picture of the cluster.",
    description = {
      "The report is one self-contained file that opens offline, from an email or from a CI server."
    },
    footer = {
      "  swarmsim report quorum-loss  writes quorum-loss-report.html",
      "  swarmsim report quorum-loss --seed 7 -o run.html  another seed",
      "  swarmsim report quorum-loss --frame 2m -o cluster.svg  the cluster at 2:00",
      "  swarmsim report session1 -o session.html  a recorded session",
      "  swarmsim report session1 -o experiment.yaml            that session as a scenario"
    })
public final class ReportCommand extends CliCommand {
  @Mixin private RunSelection selection;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FILE",
      description =
          "File to write (default: NAME-report.html or NAME-frame.svg, after the scenario). A name"
              + " that ends in .yaml saves a session as a scenario.")
  private Optional<Path> named = Optional.empty();

  private Path output;

  @Option(
      names = "--frame",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description = "Write an SVG picture of the cluster at this virtual time, such as 1m30s.")
  private Optional<Long> frame = Optional.empty();

  @Option(
      names = "--with-secrets",
      description =
          "Keep secrets, passwords and all values of real clients in the scenario of a session.")
  private boolean withSecrets;

  private final Simulator simulator;
  private final CliContext context;

  public ReportCommand(Simulator simulator, CliContext context) {
    this.simulator = simulator;
    this.context = context;
  }

  @Override
  public Integer call() throws ScenarioException {
    Optional<Session> session = selection.session(simulator, frame);
    if (named.filter(ScenarioLoader::isYaml).isPresent() && session.isPresent()) {
      return saveScenario(session.get(), named.get());
    } else if (withSecrets) {
      throw new UserErrorException(
          ExitCode.USAGE,
          "--with-secrets is for the scenario of a session: swarmsim report DIR -o FILE.yaml");
    }
    ScenarioSpec scenario =
        session.isPresent()
            ? session.get().scenario()
            : selection.scenario(simulator, this::printError);
    String suffix = frame.isPresent() ? "-frame.svg" : "-report.html";
    output = named.orElseGet(() -> Path.of(scenario.name().replaceAll("[^\\w-]", "_") + suffix));
    return session.isPresent() ? ofSession(session.get()) : ofRun(scenario);
  }

  private int saveScenario(Session session, Path file) {
    SessionDirectory.of(selection.named()).branchNote().ifPresent(this::printError);
    try (ReplacedFile out = ReplacedFile.open(file, withSecrets)) {
      String text =
          session.asScenario(
              simulator.reader(), withSecrets, context.interrupted(), this::printError);
      out.write(text.getBytes(StandardCharsets.UTF_8));
      out.commit();
    } catch (IOException failed) {
      throw new UserErrorException(
          ExitCode.USAGE, "cannot write \"" + file + "\": " + IoErrorText.of(failed));
    }
    print(
        "wrote %s; next: %s run %s"
            .formatted(
                file,
                DockerCommandLine.quote(context.command()),
                DockerCommandLine.quote(file.toString())));
    return ExitCode.SUCCESS;
  }

  private int ofRun(ScenarioSpec scenario) {
    frame.ifPresent(time -> requireWithinRun(time, scenario));
    RerunNotice notice = selection.notice();
    notice.printOrigin(this::printError);
    var recorder = new ReportRecorder(scenario);
    RunOptions options = frame.map(selection.options()::until).orElseGet(selection::options);
    RunResult result;
    try (ReportFile out = ReportSink.writer(output)) {
      result = simulator.run(scenario, recorder.on(options), _ -> {});
      if (frame.isPresent()) {
        return writeFrame(scenario, recorder, out);
      }
      new HtmlReportWriter(
              context,
              notice.note(result.traceHash()),
              FailureExplainer.explain(scenario, options, result))
          .write(selection.named(), scenario, result, recorder, out);
      out.commit();
    }
    notice.printComparison(result.traceHash(), this::printError);
    var outcome =
        new Outcome.Ran(
            selection.named().toString(),
            result,
            RunVerdict.of(scenario, result),
            List.of(),
            followUp(result),
            0,
            List.of());
    printSummary(result, outcome.verdict());
    print(outcome.tested().summary());
    if (result.failure().isPresent()) {
      print(outcome.followUp().brief());
    }
    return switch (outcome.verdict()) {
      case "held" -> ExitCode.SUCCESS;
      case "undecided" -> ExitCode.UNDECIDED;
      default -> ExitCode.CHECK_FAILED;
    };
  }

  private int ofSession(Session session) {
    var recorder = new ReportRecorder(session.scenario(), session.header().beginsNanos());
    var requests = new RequestReporter(recorder);
    ReportSink.requireWritable(output);
    SessionWorld world =
        session.replay(
            recorder.on(RunOptions.DEFAULT),
            requests,
            simulator.reader(),
            context.interrupted(),
            this::printError);
    requests.end();
    RunResult result = session.result(world);
    try (ReportFile out = ReportSink.writer(output)) {
      if (frame.isPresent()) {
        return writeFrame(session.scenario(), recorder, out);
      }
      new HtmlReportWriter(context)
          .writeSession(selection.named(), session.scenario(), result, recorder, out);
      out.commit();
    }
    if (RunVerdict.isUndecided(result)) {
      printSummary(result, "undecided");
      return ExitCode.UNDECIDED;
    }
    printSummary(result, result.held() ? "held" : "broken");
    return result.held() ? ExitCode.SUCCESS : ExitCode.CHECK_FAILED;
  }

  private int writeFrame(ScenarioSpec scenario, ReportRecorder recorder, ReportFile out) {
    long time = frame.orElseThrow();
    out.write(StillPicture.svg(recorder, time));
    out.commit();
    print(output + ": " + scenario.name() + " at " + VirtualTimes.clock(time));
    return ExitCode.SUCCESS;
  }

  private void printSummary(RunResult result, String verdict) {
    print(
        "%s: %s %s, seed %s, trace %s"
            .formatted(
                output,
                result.scenario(),
                TextReport.forPeople(verdict),
                Seeds.format(result.seed()),
                result.traceHash()));
  }

  private FollowUpCommands followUp(RunResult result) {
    return new FollowUpCommands(
        DockerCommandLine.quote(context.command()),
        DockerCommandLine.quote(selection.named().toString()),
        Seeds.format(result.seed()),
        result.failure().isPresent(),
        Optional.empty());
  }

  private static void requireWithinRun(long time, ScenarioSpec scenario) {
    if (time > scenario.endsNanos()) {
      throw new UserErrorException(
          ExitCode.USAGE,
          "--frame "
              + VirtualTimes.clock(time)
              + " is after the end of the run, "
              + VirtualTimes.clock(scenario.endsNanos()));
    }
  }
}
