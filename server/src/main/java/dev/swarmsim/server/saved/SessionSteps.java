package dev.swarmsim.server.saved;

import dev.swarmsim.server.observed.ClientCommand;
import dev.swarmsim.server.observed.SecretValues;
import dev.swarmsim.simulator.base.text.VirtualTimes;
import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.run.stage.StageCommands;
import dev.swarmsim.simulator.run.terminal.ClusterTerminal;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.LinkFault;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns the input of a session into the steps and files of a valid scenario. */
final class SessionSteps {
  private static final Pattern ID = Pattern.compile("[a-z][a-z0-9-]{0,62}");

  /** A clause of plain words. Ids, addresses and times are different with another seed. */
  private static final Pattern ERROR_CLAUSE =
      Pattern.compile("(?<=: |= )[A-Za-z]++(?: [a-z]++){2,12}(?=\\.|$)");

  private static final long[] GRAINS_NANOS = {1_000_000_000, 100_000_000, 10_000_000};
  private static final long MAX_SHIFT_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** How much of an idle end is kept. */
  private static final long IDLE_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final StageHistory history;
  private final ScenarioSpec setup;
  private final ScenarioReader reader;
  private final Optional<SecretValues> secrets;
  private final Omissions omissions;
  private final StepLines lines;
  private final Set<String> ids = new TreeSet<>();
  private final List<SessionInput> kept = new ArrayList<>();

  SessionSteps(
      StageHistory history,
      ScenarioSpec setup,
      ScenarioReader reader,
      Optional<SecretValues> secrets,
      Omissions omissions) {
    this.history = history;
    this.setup = setup;
    this.reader = reader;
    this.secrets = secrets;
    this.omissions = omissions;
    this.lines = new StepLines(omissions);

    history.inputs.sort(Comparator.comparingLong(input -> input.step.atNanos()));
    for (SessionInput input : history.inputs) {
      if (input.line.isPresent() && !keepsFromTerminal(input)) {
        continue;
      }
      switch (input.step.action()) {
        case Action.Command command -> addCommand(input, command);
        case Fault fault -> keep(input, neededId(input.step), fault, false);
        case Action.Shuffle shuffle -> keep(input, Optional.empty(), shuffle, false);
        default -> omissions.add(query(input.step.action()));
      }
    }
    if (problem().isPresent()) {
      keepValidSteps();
    }
  }

  static String query(Action action) {
    return "the query \"" + action + "\"";
  }

  /** A plain line is saved as its one command or fault, and any other line as it was typed. */
  private boolean keepsFromTerminal(SessionInput input) {
    boolean isLine = input.step.action() instanceof Action.Command command && command.isShell();
    if (input.line.orElseThrow().isPlain()) {
      return !isLine;
    } else if (!isLine && input.step.action() instanceof Action.Command command) {
      noteFilesAndSecrets(input, command);
    }
    return isLine;
  }

  /** Finds the secrets of a command, which {@link RepeatedValues} then hides in its line. */
  private void noteFilesAndSecrets(SessionInput input, Action.Command command) {
    var files = new TreeMap<>(input.fromShell);
    files.putAll(input.files);
    String standardInput = files.remove("-");
    String line =
        command.command()
            + (standardInput == null ? "" : " <<< " + DockerCommandLine.quote(standardInput));
    var typed = new ClientCommand(line, files, List.of());
    ClientCommand shown = secrets.isPresent() ? secrets.get().hide(typed) : typed;
    shown.omissions().forEach(omissions::add);
    input.files.keySet().forEach(path -> lines.addFile(path, shown.files().getOrDefault(path, "")));
  }

  private void keep(SessionInput input, Optional<String> id, Action action, boolean mayFail) {
    input.step = new Step(id, input.step.atNanos(), action, input.step.forNanos(), 0, mayFail);
    kept.add(input);
  }

  /** An id is kept if a later step heals it, or if it seeds the fault's random stream. */
  private Optional<String> neededId(Step step) {
    var heal = new LinkFault.Heal(step.id());
    boolean needed =
        step.action() instanceof LinkFault.Clog
            || step.action() instanceof LinkFault.Swizzle
            || history.inputs.stream().anyMatch(other -> other.step.action().equals(heal));
    return step.id().filter(id -> needed && ID.matcher(id).matches() && ids.add(id));
  }

  private void addCommand(SessionInput input, Action.Command command) {
    String subject =
        "the " + command.program() + " command at " + VirtualTimes.clock(input.step.atNanos());
    if (reader.dialects().validate(command.program(), command.command()).isPresent()) {
      // Its text is not shown, because passwords cannot be found reliably in a mistyped line.
      omissions.add(subject + ", which is not valid");
      return;
    }
    var typed = new ClientCommand(command.command(), input.files, List.of());
    if (command.isShell()) {
      secrets.ifPresent(values -> values.findInScript(command.command()));
    }
    ClientCommand shown =
        secrets.isPresent() && !command.isShell() ? secrets.get().hide(typed) : typed;
    if (secrets.isPresent() && input.masked.isPresent()) {
      // The whole command was needed too, to find its passwords wherever they are repeated.
      shown = secrets.get().hide(input.masked.get());
    }
    shown.omissions().forEach(omissions::add);
    if (shown.line().isEmpty()) {
      return;
    }

    boolean interrupted =
        input.durationNanos
            == (command.isShell()
                ? ClusterTerminal.TIMEOUT_NANOS
                : StageCommands.TYPED_TIMEOUT_NANOS);
    if (interrupted) {
      omissions.add(
          "the interruption of "
              + subject
              + " after "
              + (command.isShell() ? "20" : "two")
              + " minutes");
    }
    Optional<CommandClient.Result> failure =
        input.result.filter(result -> result.exitCode() != 0 && !interrupted);
    // An error may quote a secret of its command.
    Optional<String> error =
        shown.omissions().isEmpty() && !command.isShell()
            ? failure.flatMap(SessionSteps::errorClause)
            : Optional.empty();
    Optional<Integer> exit =
        error.isEmpty() ? failure.map(CommandClient.Result::exitCode) : Optional.empty();
    var action =
        new Action.Command(
            command.program(),
            command.on(),
            command.isShell() ? shown.line() : lines.of(shown),
            List.of(),
            List.of(),
            error,
            exit,
            Optional.empty());
    keep(input, Optional.empty(), action, interrupted || input.result.isEmpty());
  }

  private static Optional<String> errorClause(CommandClient.Result result) {
    Matcher clause = ERROR_CLAUSE.matcher(result.stderr().lines().findFirst().orElse(""));
    return clause.find() ? Optional.of(clause.group()) : Optional.empty();
  }

  /** A file is stricter than a session: a fault must name a service that some step creates. */
  private void keepValidSteps() {
    List<SessionInput> all = List.copyOf(kept);
    kept.clear();
    for (SessionInput input : all) {
      kept.add(input);
      Optional<String> problem = problem();
      if (problem.isPresent()) {
        kept.removeLast();
        omissions.add(
            "the step at "
                + VirtualTimes.clock(input.step.atNanos())
                + ", because "
                + problem.get());
      }
    }
  }

  private Optional<String> problem() {
    ScenarioSpec draft = setup.but().steps(kept.stream().map(input -> input.step).toList()).build();
    return ScenarioWriter.problem(draft.but().endsNanos(draft.standardEndNanos()).build(), reader);
  }

  /** Returns the scenario with ever more exact times. Each ends when the session does. */
  Set<ScenarioSpec> roundings() {
    var roundings = new LinkedHashSet<ScenarioSpec>();
    for (long grainNanos : GRAINS_NANOS) {
      rounded(grainNanos, _ -> false).ifPresent(roundings::add);
      // The time at which a process starts seeds its random timeouts.
      rounded(
              grainNanos,
              step ->
                  step.action() instanceof NodeFault.Restart
                      || (step.action() instanceof NodeFault && step.forNanos().isPresent()))
          .ifPresent(roundings::add);
    }
    roundings.add(exact());
    return roundings;
  }

  /** Returns the scenario with the times of the session. */
  ScenarioSpec exact() {
    return rounded(1, _ -> true).orElseThrow();
  }

  /**
   * Rounds the times. A command that had ended before the next step still has the time for that.
   *
   * @return empty if a step would move too far, or past an exact one
   */
  private Optional<ScenarioSpec> rounded(long grainNanos, Predicate<Step> staysExact) {
    var steps = new ArrayList<Step>();
    long previousNanos = history.startNanos();
    for (int i = 0; i < kept.size(); i++) {
      Step step = kept.get(i).step;
      long earliestNanos = previousNanos;
      if (i > 0
          && kept.get(i - 1).step.atNanos() + kept.get(i - 1).durationNanos <= step.atNanos()) {
        earliestNanos += kept.get(i - 1).durationNanos;
      }
      long atNanos =
          staysExact.test(step)
              ? step.atNanos()
              : roundUp(Math.max(earliestNanos, step.atNanos() - grainNanos / 2), grainNanos);
      if (atNanos < previousNanos || atNanos - step.atNanos() > MAX_SHIFT_NANOS) {
        return Optional.empty();
      }
      steps.add(step.at(atNanos));
      previousNanos = atNanos;
    }

    long lastNanos =
        Math.max(previousNanos, Math.min(history.nowNanos(), history.activeNanos() + IDLE_NANOS));
    return Optional.of(
        setup
            .but()
            .files(lines.files())
            .steps(steps)
            .endsNanos(roundUp(lastNanos, grainNanos))
            .build());
  }

  private static long roundUp(long nanos, long grainNanos) {
    return Math.ceilDiv(nanos, grainNanos) * grainNanos;
  }
}
