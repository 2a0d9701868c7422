package dev.swarmsim.simulator.run.terminal;

import dev.swarmsim.simulator.container.shell.ProgramCall;
import dev.swarmsim.simulator.container.tool.ToolOptions;
import dev.swarmsim.simulator.machine.NodeSoftware;
import dev.swarmsim.simulator.machine.UnconfiguredService;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** {@code systemctl} and {@code service}, implemented with the faults stop, kill and restart. */
final class Systemctl {
  private static final int INACTIVE = 3;
  private static final int NO_UNIT = 4;
  private static final int NOT_INSTALLED = 5;
  private static final long POLL_NANOS = 100_000_000;
  private static final long START_NANOS = 1_000_000_000;
  private static final String ENGINE = "Engine";
  private static final String VERBS = "start|stop|restart|status";

  private enum State {
    RUNNING("active", "(running)"),
    FAILING("activating", "(auto-restart) (Result: exit-code)"),
    DEAD("inactive", "(dead)");

    private final String word;
    private final String detail;

    State(String word, String detail) {
      this.word = word;
      this.detail = detail;
    }
  }

  private final ProgramCall call;
  private final TerminalMachine machine;
  private final NodeSoftware software;
  private final List<String> programs;

  private Systemctl(ProgramCall call) {
    this.call = call;
    this.machine = TerminalMachine.of(call);
    this.software = machine.cluster().infrastructure().node(machine.name());
    this.programs = software.services();
  }

  /**
   * Returns whether a line is Linux's {@code service}, and not {@code docker service} with {@code
   * docker} left out.
   */
  static boolean isServiceCommand(List<String> words) {
    return words.size() == 3 && words.getLast().matches(VERBS);
  }

  static CompletableFuture<Integer> service(ProgramCall call) {
    return new Systemctl(call).run(call.arguments().getLast(), call.arguments().subList(0, 1));
  }

  static CompletableFuture<Integer> run(ProgramCall call) {
    List<String> words =
        new ToolOptions(call.arguments(), "no-pager l,full now").operands(1, Integer.MAX_VALUE);
    if (words.equals(List.of("daemon-reload"))) {
      // No unit file can have changed, since their directories cannot be written.
      return CompletableFuture.completedFuture(0);
    }
    ToolOptions.require(
        words.getFirst().matches(VERBS + "|is-active|is-enabled|enable"), words.getFirst());
    ToolOptions.require(words.size() > 1, "a call without a unit");
    boolean starts = words.getFirst().equals("enable") && call.arguments().contains("--now");
    return new Systemctl(call)
        .run(starts ? "start" : words.getFirst(), words.subList(1, words.size()));
  }

  private CompletableFuture<Integer> run(String verb, List<String> units) {
    // Docker's socket only starts the daemon on demand, which is not simulated.
    List<String> names =
        units.stream()
            .map(unit -> unit.replaceFirst("\\.service$|(?<=^docker)\\.socket$", ""))
            .distinct()
            .toList();
    ToolOptions.require(
        !units.equals(List.of("docker.socket")) || verb.equals("stop"), "docker.socket alone");
    CompletableFuture<Integer> status = call.turn().thenApply(_ -> 0);
    for (String name : units.equals(List.of("docker.socket")) ? List.<String>of() : names) {
      status =
          status.thenCompose(before -> run(verb, name).thenApply(code -> Math.max(before, code)));
    }
    return status;
  }

  private CompletableFuture<Integer> run(String verb, String unit) {
    Optional<UnconfiguredService> unconfigured = software.unconfiguredService();
    boolean hasContainerd = programs.size() > 1 || unconfigured.isPresent();
    String program =
        unit.equals("docker") || (unit.equals("containerd") && hasContainerd) ? ENGINE : unit;
    if (unconfigured.filter(service -> service.name().equals(unit)).isPresent()) {
      return CompletableFuture.completedFuture(runUnconfigured(verb, unconfigured.get()));
    } else if (!programs.contains(program) && software.programs().contains(program)) {
      return CompletableFuture.completedFuture(notFound(verb, unit));
    } else if (!programs.contains(program) || unit.equals(ENGINE)) {
      var known = new ArrayList<>(programs);
      known.replaceAll(name -> name.replace(ENGINE, "docker"));
      unconfigured.ifPresent(service -> known.add(service.name()));
      throw new IllegalArgumentException(
          "the unit %s is not simulated; %s has %s"
              .formatted(unit, machine.name(), String.join(", ", known)));
    }
    boolean active = machine.hardware().process(program).isPresent();
    if (!verb.matches("start|stop|restart")) {
      boolean failing = machine.system().filter(own -> own.keepsFailing(program)).isPresent();
      State state = active ? State.RUNNING : State.DEAD;
      return CompletableFuture.completedFuture(report(verb, unit, failing ? State.FAILING : state));
    }
    CompletableFuture<Integer> stopped =
        active && !verb.equals("start")
            ? stop(unit, program)
            : CompletableFuture.completedFuture(0);
    return verb.equals("stop") || (active && verb.equals("start"))
        ? stopped
        : stopped.thenCompose(_ -> start(program));
  }

  /** A start succeeds, since systemd does not wait for the program to read its files. */
  private int runUnconfigured(String verb, UnconfiguredService service) {
    if (!verb.matches("start|stop|restart")) {
      return report(verb, service.name(), service.isStarted() ? State.FAILING : State.DEAD);
    }
    machine.line().usedShell();
    if (!verb.equals("start")) {
      service.stop();
    }
    if (!verb.equals("stop")) {
      service.start();
    }
    return 0;
  }

  /** Runs a verb that changes nothing, and returns its exit code. */
  private int report(String verb, String unit, State state) {
    if (verb.contains("enable")) {
      // Each unit starts with its machine, and none can be disabled.
      call.print(verb.equals("enable") ? "" : "enabled\n");
      return 0;
    }
    call.print(
        verb.equals("status")
            ? "%s %s.service\n     Active: %s %s\n"
                .formatted(state == State.DEAD ? "○" : "●", unit, state.word, state.detail)
            : state.word + "\n");
    return state == State.RUNNING ? 0 : INACTIVE;
  }

  /** Reports a program that is not a systemd service, because a kubelet runs it. */
  private int notFound(String verb, String unit) {
    boolean asks = verb.matches("status|is-.*");
    call.printError(
        asks
            ? "Unit %s.service could not be found.\n".formatted(unit)
            : "Failed to %1$s %2$s.service: Unit %2$s.service not found.\n".formatted(verb, unit));
    call.note(
        machine
            .cluster()
            .infrastructure()
            .withAdvice(unit + " is a static pod", "see crictl ps, and /etc/kubernetes/manifests"));
    return asks ? NO_UNIT : NOT_INSTALLED;
  }

  /** Like systemd, returns only when the daemon has had the time to read its state. */
  private CompletableFuture<Integer> start(String program) {
    int code = inject("restart", program);
    return call.sleep(START_NANOS).thenApply(_ -> code);
  }

  /**
   * Stops a unit. The only service of a machine stops in an orderly way. If a machine has several
   * services, a single one can only be killed.
   */
  private CompletableFuture<Integer> stop(String unit, String program) {
    if (programs.size() > 1) {
      if (unit.equals("docker")) {
        call.note("the containers keep running, as with Docker's live-restore");
      }
      return CompletableFuture.completedFuture(inject("kill", program));
    }
    int code = inject("stop", program);
    var stopped = new CompletableFuture<Integer>();
    awaitContainers(() -> stopped.complete(code));
    return stopped;
  }

  private void awaitContainers(Runnable then) {
    var _ =
        call.sleep(POLL_NANOS)
            .thenRun(() -> {
              if (machine.hardware().hasProcess()
                  || !machine.cluster().view().faults().power().isStopping(machine.name())) {
                then.run();
              } else {
                awaitContainers(then);
              }
            });
  }

  private int inject(String fault, String program) {
    machine.line().usedShell();
    return FaultPrograms.inject(
        call,
        "{%s: %s%s}"
            .formatted(fault, machine.name(), programs.size() > 1 ? ", process: " + program : ""));
  }
}
