package dev.swarmsim.simulator.run.steps;

import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.engine.json.HumanDuration;
import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.run.CommandEnd;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.client.ShellClient;
import dev.swarmsim.simulator.run.stored.FirstWording;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.commandline.Passwords;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Runs a scenario's client commands and checks their output. */
final class CommandSteps {

  /** A command is logged again above its output after this long, or after another command. */
  private static final long LATE_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final StepContext context;
  private final Infrastructure infrastructure;
  private final StepGaps gaps = new StepGaps();

  private final Map<String, String> variables = new TreeMap<>();

  /** The command that the log names last. */
  private Optional<Started> latest = Optional.empty();

  /** A started command. */
  private record Started(long atNanos, String node, String line) {}

  /** The clients, such as docker, that have ended in the line of a shell. */
  private static final class Clients implements CommandClient.Findings {
    private Optional<CommandClient.Result> last = Optional.empty();
    private int count;
    private Optional<Gap> gap = Optional.empty();

    @Override
    public void lacked(Gap lacking) {
      gap = lacking.after(gap);
    }

    void ended(CommandClient.Result result) {
      last = Optional.of(result);
      count++;
    }
  }

  CommandSteps(StepContext context) {
    this.context = context;
    this.infrastructure = context.infrastructure();
  }

  /** Starts to note the cluster's objects, if a step will test that one is gone. */
  void prepare() {
    if (context.cluster().setup().scenario().steps().stream()
        .anyMatch(step -> step.action() instanceof Action.Command one && !one.lacks().isEmpty())) {
      context.cluster().trackObjects();
    }
  }

  /** Called when another kind of step logs a command line and its output. */
  void interrupted() {
    latest = Optional.empty();
  }

  /** Starts a command. Its check is decided when it exits. */
  void run(Action.Command step, StepVerdict verdict, String node) {
    CommandClient client = context.clients().apply(step.program());
    String line = step.commandWith(variables);
    if (client instanceof ShellClient shell) {
      shell.define(node, variables);
    }
    long startNanos = infrastructure.nowNanos();
    String shown = Passwords.hide(step.isShell() ? Action.Command.firstLine(line) : line);
    var command = new Started(startNanos, node, shown);
    latest = Optional.of(command);
    context.log(RunLogLine.Kind.COMMAND, node, client.name() + " " + shown);
    Consumer<CommandClient.Result> observers =
        context.events().commandBegan(client.name(), node, line);
    var clients = new Clients();
    var _ =
        client
            .runJudging(node, line, clients::ended, clients)
            .whenComplete((result, failure) -> {
              if (failure != null) {
                infrastructure.fail(failure);
              } else {
                observers.accept(result);
                ended(step, verdict, client, command, result);
                decide(step, verdict, node, result, clients);
                context
                    .events()
                    .commandEnded(
                        new CommandEnd(
                            startNanos,
                            infrastructure.nowNanos(),
                            node,
                            client.name(),
                            shown,
                            result.exitCode(),
                            result.output()));
              }
            });
  }

  private void ended(
      Action.Command step,
      StepVerdict verdict,
      CommandClient client,
      Started command,
      CommandClient.Result result) {
    String node = command.node();
    long age = infrastructure.nowNanos() - command.atNanos();
    boolean prints = !result.output().isEmpty();
    if (prints && (age >= LATE_NANOS || !latest.equals(Optional.of(command)))) {
      latest = Optional.of(command);
      context.log(
          RunLogLine.Kind.LATE,
          node,
          client.name()
              + " "
              + command.line()
              + (age < TimeUnit.SECONDS.toNanos(1)
                  ? ""
                  : "  (typed " + HumanDuration.ago(age) + ")"));
    }
    result.stdout().lines().forEach(line -> context.log(RunLogLine.Kind.OUTPUT, node, line));
    result.stderr().lines().forEach(line -> context.log(RunLogLine.Kind.OUTPUT, node, line));
    infrastructure
        .trace()
        .record(
            infrastructure.nowNanos(),
            node,
            client.name(),
            result.output().hashCode() * 31L + result.exitCode());
    step.as().ifPresent(name -> variables.put(name, result.stdout().strip()));
    boolean accepted = step.expectsExit() ? wrongExit(step, result).isEmpty() : verdict.mayFail();
    if (result.exitCode() != 0 && accepted) {
      context.events().errorAccepted(infrastructure.nowNanos(), node, step.expectsExit());
    }
  }

  private void decide(
      Action.Command step,
      StepVerdict verdict,
      String node,
      CommandClient.Result result,
      Clients clients) {
    String printed = result.output();
    Optional<String> exit = wrongExit(step, result);
    Optional<String> missing =
        step.shows().stream()
            .filter(text -> !FirstWording.commandPrinted(printed, text))
            .findFirst()
            .map(text -> "the output does not contain \"%s\": %s".formatted(text, brief(printed)));
    Optional<String> forbidden =
        step.lacks().stream()
            .filter(text -> FirstWording.commandPrinted(printed, text))
            .findFirst()
            .map(text -> "the output must not contain \"%s\": %s".formatted(text, brief(printed)));
    boolean excused = verdict.mayFail() && exit.isPresent() && !step.expectsExit();
    Optional<Gap> gap = gaps.ended(step, clients.gap);
    Optional<String> ofGap =
        gap.flatMap(
            found -> GapRules.whyItProvesNothing(context.cluster(), step, result.stdout(), found));
    Optional<String> inVain = ofGap.or(() -> whyLacksProvesNothing(step, node, result, clients));
    // The exit code and the output of a command that has stopped contradict no claim either.
    boolean stopped = ofGap.isPresent() && gap.orElseThrow().stops() && !excused;
    if (((exit.isEmpty() && missing.isEmpty()) || stopped)
        && forbidden.isEmpty()
        && inVain.isPresent()) {
      verdict.inVain(inVain.get());
    } else if (!excused) {
      String cause =
          gap.filter(found -> !found.stops())
              .map(found -> " (" + found.sentence() + ")")
              .orElse("");
      verdict.checked(exit.or(() -> missing).map(problem -> problem + cause).or(() -> forbidden));
    } else if (forbidden.isPresent()) {
      verdict.checked(forbidden);
    } else {
      // Only a text under "shows" proves that this is the output which the step means.
      boolean lacksInVain = step.shows().isEmpty() && !step.lacks().isEmpty();
      verdict.excused(exit.orElseThrow(), missing.isPresent() || lacksInVain);
    }
  }

  private Optional<String> whyLacksProvesNothing(
      Action.Command step, String node, CommandClient.Result result, Clients clients) {
    // An expected error is the output that the step means. grep also fails on any other output.
    boolean meansAnError =
        step.refused().isPresent()
            || (step.exit().orElse(0) != 0 && !OutputForm.endsWithGrep(step));
    if (step.lacks().isEmpty() || meansAnError) {
      return Optional.empty();
    }
    // An echo or 2>&1 may hide that the only list is empty.
    CommandClient.Result list =
        clients
            .last
            .filter(only -> clients.count == 1 && ListScope.hasNoRows(step, only.stdout()))
            .orElse(result);
    List<String> nodes = context.cluster().view().names();
    return clients
        .last
        .flatMap(last -> OutputForm.hiddenFailure(step, last))
        .or(() -> OutputForm.whyItProvesNothing(step, list.stdout(), nodes, variables.keySet()))
        .or(() -> ListScope.whyItProvesNothing(context.cluster(), step, node, list));
  }

  private static Optional<String> wrongExit(Action.Command step, CommandClient.Result result) {
    String printed = result.output();
    Optional<String> error = step.refused();
    if (error.isPresent()) {
      String text = error.get();
      if (result.exitCode() == 0) {
        return Optional.of("expected the error \"" + text + "\", but the command succeeded");
      }
      if (!FirstWording.commandPrinted(printed, text)) {
        return Optional.of(
            "expected the error \"%s\", but the output was: %s".formatted(text, brief(printed)));
      }
    }
    int expectedExit = step.exit().orElse(0);
    boolean exitMatters = step.exit().isPresent() || error.isEmpty();
    if (exitMatters && result.exitCode() != expectedExit) {
      return Optional.of(
          "exit code %d instead of %d: %s"
              .formatted(result.exitCode(), expectedExit, brief(printed)));
    }
    return Optional.empty();
  }

  private static String brief(String printed) {
    String text = printed.strip();
    return text.isEmpty() ? "(nothing)" : text;
  }
}
