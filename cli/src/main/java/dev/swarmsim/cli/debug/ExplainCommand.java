package dev.swarmsim.cli.debug;

import dev.swarmsim.cli.command.CliCommand;
import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.Simulator;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.cli.input.RerunNotice;
import dev.swarmsim.cli.input.RunSelection;
import dev.swarmsim.cli.recording.Session;
import dev.swarmsim.cli.text.DurationConverter;
import dev.swarmsim.cli.text.Seeds;
import dev.swarmsim.server.session.Journal;
import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.base.text.VirtualTimes;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.explain.NoSuchSubjectException;
import dev.swarmsim.simulator.run.explainer.Explainer;
import dev.swarmsim.simulator.runner.cause.FailureExplainer;
import dev.swarmsim.simulator.runner.cause.FailureExplanation;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs a scenario and explains its failures, elections, services or tasks. */
@picocli.CommandLine.Command(
    header = "Explains a run's failure or elections, or a service or pod.",
    footer = {
      "  swarmsim explain failing.yaml  what failed, since when, and why",
      "  swarmsim explain leader-crash elections  candidates, votes, reasons",
      "  swarmsim explain worker-lost web  why its tasks moved",
      "  swarmsim explain k8s-worker-lost web --at 2m  why its pods have not moved",
      "  swarmsim explain bad-update-pauses web  why the update paused",
      "  swarmsim explain pending-for-memory db.1 --at 70s",
      "  swarmsim explain session1 elections  from a recorded session"
    })
public final class ExplainCommand extends CliCommand {
  @Mixin private RunSelection selection;

  @Parameters(
      index = "1..*",
      arity = "0..*",
      paramLabel = "SUBJECT",
      description =
          "quorum, elections, nodes, a service (web), a task (web.3) or a task ID. On Kubernetes:"
              + " quorum, elections, a workload, a pod, a node or kubectl; prod/web names a"
              + " namespace too. Without a subject, the checks that failed.")
  private List<String> subjects = new ArrayList<>();

  @Option(
      names = "--at",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description = "Stop at this virtual time, such as 1m30s (default: the end).")
  private Optional<Long> at = Optional.empty();

  private final Simulator simulator;
  private final CliContext context;

  public ExplainCommand(Simulator simulator, CliContext context) {
    this.simulator = simulator;
    this.context = context;
  }

  @Override
  public Integer call() throws ScenarioException {
    Optional<Session> session = selection.session(simulator, at);
    if (subjects.isEmpty() && session.isPresent()) {
      throw new UserErrorException(
          ExitCode.USAGE,
          "a session has no expectations that could fail; name a subject, such as elections");
    }
    Explainer explanations = session.isPresent() ? ofSession(session.get()) : ofRun();
    for (String subject : subjects) {
      try {
        explanations.of(subject).forEach(this::print);
      } catch (NoSuchSubjectException unknown) {
        throw new UserErrorException(ExitCode.USAGE, unknown.getMessage());
      }
    }
    return ExitCode.SUCCESS;
  }

  private Explainer ofRun() throws ScenarioException {
    var explainer = new Explainer();
    ScenarioSpec scenario = selection.scenario(simulator, this::printError);
    RerunNotice notice = selection.notice();
    notice.printOrigin(this::printError);
    RunResult result = simulator.run(scenario, options(explainer), _ -> {});
    if (at.isEmpty()) {
      notice.printComparison(result.traceHash(), this::printError);
    }
    if (subjects.isEmpty()) {
      printFailures(result, FailureExplainer.explain(scenario, options(explainer), result));
    }
    return explainer;
  }

  private void printFailures(RunResult result, List<FailureExplanation> explanations) {
    if (result.failure().isEmpty()) {
      print(
          "no check of %s has failed%s; to explain something else, name a subject, such as elections"
              .formatted(
                  result.scenario(),
                  at.map(nanos -> " by " + VirtualTimes.clock(nanos)).orElse("")));
    }
    for (FailureExplanation explanation : explanations) {
      CheckResult check = explanation.check();
      print(check.name() + "  failed at " + VirtualTimes.clock(check.timeNanos().orElseThrow()));
      explanation.lines().forEach(line -> print("  " + line));
      explanation
          .reason()
          .condition()
          .flatMap(that -> that.services().stream().findFirst())
          .ifPresent(workload -> suggest(workload, result.seed(), check.timeNanos().orElseThrow()));
    }
  }

  /** Prints the command that shows the settings behind the state of a workload. */
  private void suggest(String workload, long seed, long timeNanos) {
    long millis = Math.ceilDiv(timeNanos, 1_000_000);
    print(
        "  %s explain %s --seed %s %s --at %s  see its history, and what to change"
            .formatted(
                DockerCommandLine.quote(context.command()),
                DockerCommandLine.quote(selection.named().toString()),
                Seeds.format(seed),
                DockerCommandLine.quote(workload),
                Durations.withDays(TimeUnit.MILLISECONDS.toNanos(millis))));
  }

  private Explainer ofSession(Session session) {
    return session
        .replay(
            RunOptions.DEFAULT,
            Journal.NONE,
            simulator.reader(),
            context.interrupted(),
            this::printError)
        .cluster()
        .explainer();
  }

  private RunOptions options(Explainer explainer) {
    RunOptions options = selection.options().watchedBy(explainer);
    return at.isPresent() ? options.until(at.get()) : options;
  }
}
