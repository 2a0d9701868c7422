package dev.swarmsim.simulator.run.terminal;

import dev.swarmsim.simulator.container.shell.ProgramCall;
import dev.swarmsim.simulator.container.shell.Script;
import dev.swarmsim.simulator.container.tool.ToolOptions;
import dev.swarmsim.simulator.run.explain.NoSuchSubjectException;
import dev.swarmsim.simulator.run.explainer.Explainer;
import dev.swarmsim.simulator.scenario.FaultCatalogue;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import dev.swarmsim.simulator.scenario.read.ScenarioCatalogue;
import dev.swarmsim.simulator.scenario.write.TypedStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** The faults and {@code explain} as programs, and the commands that switch a machine off. */
final class FaultPrograms {
  private static final String REBOOT_TIME = "30s";

  private FaultPrograms() {}

  static List<String> names(OrchestratorProfile orchestrator) {
    return ScenarioCatalogue.actions().stream()
        .filter(entry -> FaultCatalogue.named(entry.name()).isPresent())
        .filter(entry -> entry.needs().map(orchestrator::has).orElse(true))
        .map(ScenarioCatalogue.ActionEntry::name)
        .toList();
  }

  /** Returns whether a command is a fault. Some faults begin with the name of a client. */
  static boolean isFault(List<String> words) {
    String name = words.getFirst();
    String line = String.join(" ", words);
    if (ScenarioCatalogue.isTool(name) || name.equals("docker")) {
      return line.matches(
          "etcdctl (compact|defrag|disarm)( --on\\b.*)?|docker kill [\\w-]+\\.\\d+");
    }
    return FaultCatalogue.named(name.toLowerCase(Locale.ROOT)).isPresent();
  }

  static CompletableFuture<Integer> fault(ProgramCall call) {
    var words = new ArrayList<>(call.arguments());
    if (!call.name().equals("fault")) {
      words.addFirst(call.name());
    }
    TerminalMachine machine = TerminalMachine.of(call);
    boolean isYaml = words.size() == 1 && words.getFirst().startsWith("{");
    String line =
        isYaml
            ? words.getFirst()
            : words.stream().map(DockerCommandLine::quote).collect(Collectors.joining(" "));
    try {
      String yaml =
          TypedStep.yaml(line, machine.cluster().infrastructure().names(), machine.name());
      return call.turn().thenApply(_ -> inject(call, yaml));
    } catch (IllegalArgumentException malformed) {
      call.printError("error: " + malformed.getMessage() + "\n");
      return CompletableFuture.completedFuture(1);
    }
  }

  /** Applies a fault in scenario syntax, and returns the exit code. */
  static int inject(ProgramCall call, String yaml) {
    TerminalMachine machine = TerminalMachine.of(call);
    // etcdctl and shutdown are names of faults and of real commands.
    var words = new ArrayList<>(List.of(call.name()));
    words.addAll(call.arguments());
    boolean byName =
        (call.name().equals("fault") || isFault(words))
            && !call.name().matches("docker|etcdctl")
            && !isPowerCommand(words);
    Optional<String> error = machine.terminal().inject(machine.line(), yaml, byName);
    error.ifPresent(text -> call.printError(text + "\n"));
    return error.isPresent() ? 1 : 0;
  }

  static int explain(ProgramCall call) {
    Optional<String> refusal = TerminalMachine.of(call).terminal().rules().refusalToExplain();
    if (refusal.isPresent()) {
      return call.fail(refusal.get());
    }
    if (call.arguments().isEmpty()) {
      return call.fail("say what to explain, as in: explain quorum");
    }
    try {
      Explainer explainer = TerminalMachine.of(call).terminal().context().explainer();
      explainer.of(String.join(" ", call.arguments())).forEach(line -> call.print(line + "\n"));
      return 0;
    } catch (NoSuchSubjectException unknown) {
      return call.fail(unknown.getMessage());
    }
  }

  /** Runs what the manual writes for a served cluster, such as {@code swarmsim fault crash m2}. */
  static CompletableFuture<Integer> swarmsim(ProgramCall call) {
    List<String> words =
        call.arguments().stream()
            .dropWhile("live"::equals)
            .takeWhile(word -> !word.equals("--control"))
            .toList();
    if (words.isEmpty() || !words.getFirst().matches("fault|explain|docker|kubectl")) {
      throw new IllegalArgumentException(
          "this terminal has only its commands fault, explain, docker and kubectl");
    }
    return call.spawn(Script.ofWords(words)).status();
  }

  /** Returns whether a command is Linux's {@code shutdown}, and not the fault of that name. */
  static boolean isPowerCommand(List<String> words) {
    return String.join(" ", words).matches("shutdown( -[hPr])? (now|0)");
  }

  static int power(ProgramCall call) {
    if (!call.name().equals("shutdown")) {
      new ToolOptions(call.arguments(), "").operands(0, 0);
    }
    boolean reboots = call.name().equals("reboot") || call.arguments().contains("-r");
    return inject(
        call,
        "{shutdown: %s%s}"
            .formatted(call.machine().name(), reboots ? ", for: " + REBOOT_TIME : ""));
  }
}
