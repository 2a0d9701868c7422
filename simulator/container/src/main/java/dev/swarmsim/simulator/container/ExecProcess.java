package dev.swarmsim.simulator.container;

import dev.swarmsim.simulator.container.files.FileChange;
import dev.swarmsim.simulator.container.shell.Printed;
import dev.swarmsim.simulator.container.shell.ProgramRule;
import dev.swarmsim.simulator.container.shell.Script;
import dev.swarmsim.simulator.container.shell.Shell;
import dev.swarmsim.simulator.container.shell.StandardInput;
import dev.swarmsim.simulator.container.shell.SystemView;
import dev.swarmsim.simulator.engine.ExecPlan;
import dev.swarmsim.simulator.engine.ExecReader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * A process started by {@code docker exec}. Its script continues when a wait ends, and is evaluated
 * again from the start after input or file changes of other processes.
 */
public final class ExecProcess implements ProcessStdin {
  private final Processes processes;
  private final ContainerHost host;
  private final ExecPlan plan;

  /** The working directory; empty for that of the container. */
  private final String directory;

  private final ExecReader reader;
  private final OneShotTimer timer;
  private final Script script;
  private final long startedAtNanos;
  private final Map<String, String> initialFiles;
  private final List<StandardInput.Piece> input = new ArrayList<>();
  private final int pid;
  private final ProgramRule programRule;

  /** Number of the main process's changes that {@link #initialFiles} includes. */
  private final int initialMainChanges;

  /** Changes by other exec processes and other containers. */
  private final List<FileChange> received = new ArrayList<>();

  private final NetworkLog network;
  private Optional<Shell> suspended = Optional.empty();
  private int knownChanges;
  private long steppedAtNanos;
  private int written;
  private long printed;
  private OptionalInt exitCode = OptionalInt.empty();

  /** Creates a process whose start time is now. The first {@link #step} runs it. */
  ExecProcess(
      Processes processes,
      ContainerHost host,
      ExecPlan plan,
      String directory,
      ExecReader reader,
      int pid,
      ProgramRule.Role role) {
    this.directory = directory;
    this.pid = pid;
    this.initialMainChanges = processes.mainChanges().size();
    this.processes = processes;
    this.host = host;
    this.plan = plan;
    this.network = new NetworkLog(processes, host, role == ProgramRule.Role.PROBE);
    this.reader = reader;
    this.timer = new OneShotTimer(host);
    this.script = Script.ofWords(plan.command());
    this.startedAtNanos = host.nowNanos();
    this.initialFiles = processes.files();
    this.programRule = ProgramRules.ofExec(role, processes, initialFiles);
    // With a terminal, reads block even if standard input is not attached.
    if (!plan.input() && !plan.terminal()) {
      input.add(new StandardInput.End(0));
    }
  }

  /** Returns the exit code; empty while the process runs. */
  public OptionalInt exitCode() {
    return exitCode;
  }

  /** Returns its row in the table of processes. */
  SystemView.Running row() {
    return new SystemView.Running(pid, String.join(" ", plan.command()));
  }

  /** Records a change by another exec process or another container. */
  void fileChanged(FileChange change) {
    if (!exited()) {
      received.add(change.atNanos() == steppedAtNanos ? change.justAfter() : change);
    }
  }

  private List<FileChange> foreignChanges() {
    return Stream.concat(
            processes.mainChanges().stream().skip(initialMainChanges), received.stream())
        .sorted(Comparator.comparingLong(FileChange::atNanos))
        .toList();
  }

  @Override
  public void lines(List<String> texts) {
    receive(StandardInput.lines(ageNanos(), texts));
  }

  @Override
  public void interrupt() {
    receive(List.of(new StandardInput.Interrupt(ageNanos())));
  }

  @Override
  public boolean exited() {
    return exitCode.isPresent();
  }

  @Override
  public void endInput() {
    receive(List.of(new StandardInput.End(ageNanos())));
  }

  private void receive(List<StandardInput.Piece> pieces) {
    boolean over = !input.isEmpty() && input.getLast() instanceof StandardInput.End;
    if (!over) {
      input.addAll(pieces);
      suspended = Optional.empty();
      step();
    }
  }

  private long ageNanos() {
    return host.nowNanos() - startedAtNanos;
  }

  /** Evaluates the script up to the current time and forwards new output. */
  void step() {
    if (exitCode.isPresent() || !processes.running()) {
      return;
    }
    steppedAtNanos = host.nowNanos();
    Shell shell = evaluate();
    suspended = Optional.of(shell);
    for (Printed piece : shell.printedAfter(printed)) {
      reader.printed(piece.text(), piece.error());
    }
    printed = shell.printedCount();
    List<FileChange> changes = shell.changesAfter(written);
    written += changes.size();
    if (!changes.isEmpty()) {
      processes.filesChanged(this, changes);
      processes.undone().wrote(shell, changes);
    }
    if (shell.ended()) {
      shell.gap().or(shell::omission).ifPresent(reader::lacked);
      shell.gap().filter(_ -> !reader.wantsOutput()).ifPresent(processes.undone()::detachedStopped);
      end(shell.status());
    } else {
      wakeAt(shell.wakesNanos());
    }
  }

  private Shell evaluate() {
    List<FileChange> changes = foreignChanges();
    if (changes.size() == knownChanges
        && suspended.isPresent()
        && suspended.get().resume(ageNanos())) {
      return suspended.get();
    }
    knownChanges = changes.size();
    var context =
        ProcessContexts.ofExec(
            processes.configured(),
            plan,
            directory,
            initialFiles,
            startedAtNanos,
            changes,
            new StandardInput(plan.terminal(), input),
            pid,
            new ContainerSystem(processes, startedAtNanos, false));
    return Shell.evaluate(script, context, network.live(), ageNanos(), Long.MAX_VALUE, programRule);
  }

  /** Returns what a probe or a hook needed and the model lacks. */
  public Optional<String> assumption() {
    return suspended.flatMap(Shell::assumption);
  }

  private void wakeAt(long afterNanos) {
    if (afterNanos == Long.MAX_VALUE) {
      timer.cancel();
    } else {
      timer.after(afterNanos - ageNanos(), this::step);
    }
  }

  /** Ends the process because its script finished or its container exited. */
  void end(int code) {
    if (exitCode.isEmpty()) {
      exitCode = OptionalInt.of(code);
      timer.cancel();
      reader.ended(code);
    }
  }
}
