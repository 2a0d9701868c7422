package dev.swarmsim.simulator.container;

import dev.swarmsim.simulator.container.shell.FileChange;
import dev.swarmsim.simulator.container.shell.Input;
import dev.swarmsim.simulator.container.shell.Printed;
import dev.swarmsim.simulator.container.shell.Script;
import dev.swarmsim.simulator.container.shell.Shell;
import dev.swarmsim.simulator.engine.ExecPlan;
import dev.swarmsim.simulator.engine.ExecReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/**
 * A process started by {@code docker exec}. Its script is evaluated again from the start whenever
 * it can progress: when a sleep ends or input arrives.
 */
public final class ExecProcess implements LineTaker {
  private final Processes others;
  private final Ground ground;
  private final ExecPlan plan;
  private final ExecReader reader;
  private final Alarm alarm;
  private final Script script;
  private final long startedAtNanos;
  private final Map<String, String> found;
  private final List<Input.Piece> typed = new ArrayList<>();
  private List<FileChange> changes = List.of();
  private long printed;
  private OptionalInt exitCode = OptionalInt.empty();

  /** Creates a process whose start time is now. The first {@link #step} runs it. */
  ExecProcess(Processes others, Ground ground, ExecPlan plan, ExecReader reader) {
    this.others = others;
    this.ground = ground;
    this.plan = plan;
    this.reader = reader;
    this.alarm = new Alarm(ground);
    this.script = Script.ofWords(plan.command());
    this.startedAtNanos = ground.nowNanos();
    this.found = others.files();
    if (!plan.input()) {
      typed.add(new Input.End(0));
    }
  }

  /** Returns the exit code; empty while the process runs. */
  public OptionalInt exitCode() {
    return exitCode;
  }

  /** Returns the file changes that this process has made, oldest first. */
  List<FileChange> changes() {
    return changes;
  }

  @Override
  public void lines(List<String> texts) {
    take(Input.lines(ageNanos(), texts));
  }

  @Override
  public void interrupt() {
    take(List.of(new Input.Interrupt(ageNanos())));
  }

  @Override
  public boolean over() {
    return exitCode.isPresent();
  }

  @Override
  public void endInput() {
    take(List.of(new Input.End(ageNanos())));
  }

  private void take(List<Input.Piece> pieces) {
    boolean over = !typed.isEmpty() && typed.getLast() instanceof Input.End;
    if (!over) {
      typed.addAll(pieces);
      step();
    }
  }

  private long ageNanos() {
    return ground.nowNanos() - startedAtNanos;
  }

  /** Evaluates the script up to the current time and forwards new output. */
  void step() {
    if (exitCode.isPresent() || !others.goOn()) {
      return;
    }
    var around =
        Interior.entered(
            others.container(),
            plan.environment(),
            found,
            startedAtNanos,
            others.changesBesides(this, startedAtNanos),
            new Input(plan.terminal(), typed));
    var shell = Shell.walk(script, around, ageNanos(), Long.MAX_VALUE);
    for (Printed piece : shell.printedAfter(printed)) {
      reader.printed(piece.text(), piece.error());
    }
    printed = shell.printedCount();
    boolean changed = shell.changes().size() > changes.size();
    changes = shell.changes();
    if (shell.ended()) {
      end(shell.status());
    } else {
      wakeAt(shell.wakesNanos());
    }
    if (changed) {
      others.filesChanged();
    }
  }

  private void wakeAt(long afterNanos) {
    if (afterNanos == Long.MAX_VALUE) {
      alarm.cancel();
    } else {
      alarm.after(afterNanos - ageNanos(), this::step);
    }
  }

  /** Ends the process because its script finished or its container exited. */
  void end(int code) {
    if (exitCode.isEmpty()) {
      exitCode = OptionalInt.of(code);
      alarm.cancel();
      reader.ended(code);
    }
  }
}
