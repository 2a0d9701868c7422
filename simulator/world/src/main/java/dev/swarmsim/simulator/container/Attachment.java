package dev.swarmsim.simulator.container;

import dev.swarmsim.simulator.container.shell.Input;
import dev.swarmsim.simulator.container.shell.Printed;
import dev.swarmsim.simulator.container.shell.Shell;
import dev.swarmsim.simulator.engine.ExecReader;
import java.util.List;
import java.util.Optional;

/**
 * A client attached to a container's main process ({@code docker attach}). It receives all later
 * output and can write to standard input. It may attach before the container starts.
 */
final class Attachment implements LineTaker {
  private final Processes processes;
  private final Ground ground;
  private final ExecReader reader;
  private final Alarm alarm;
  private long printed;
  private boolean over;

  Attachment(Processes processes, Ground ground, ExecReader reader) {
    this.processes = processes;
    this.ground = ground;
    this.reader = reader;
    this.alarm = new Alarm(ground);
    this.printed = processes.walk().map(Shell::printedCount).orElse(0L);
  }

  /** Resets the output position when the process starts or restarts. */
  void begin() {
    printed = 0;
    step();
  }

  /** Forwards new output to the client and schedules the next read. */
  void step() {
    Optional<Shell> shell = over ? Optional.empty() : processes.walk();
    if (shell.isEmpty()) {
      return;
    }
    for (Printed piece : shell.get().printedAfter(printed)) {
      reader.printed(piece.text(), piece.error());
    }
    printed = shell.get().printedCount();
    long next = shell.get().ended() ? Long.MAX_VALUE : shell.get().wakesNanos();
    if (next == Long.MAX_VALUE) {
      alarm.cancel();
    } else {
      alarm.after(next - processes.ageNanos(), this::step);
    }
  }

  @Override
  public void lines(List<String> texts) {
    processes.send(Input.lines(ground.nowNanos(), texts));
  }

  @Override
  public void interrupt() {
    processes.interrupt();
  }

  @Override
  public void endInput() {
    processes.send(List.of(new Input.End(ground.nowNanos())));
  }

  @Override
  public boolean over() {
    return over;
  }

  /** Forwards the remaining output and the exit code. */
  void end(int code) {
    step();
    alarm.cancel();
    over = true;
    reader.ended(code);
  }
}
