package dev.swarmsim.simulator.container;

import dev.swarmsim.simulator.container.shell.Printed;
import dev.swarmsim.simulator.container.shell.Shell;
import dev.swarmsim.simulator.container.shell.StandardInput;
import dev.swarmsim.simulator.engine.ExecReader;
import java.util.List;
import java.util.Optional;

/**
 * A client attached to a container's main process ({@code docker attach}). It receives all later
 * output and can write to standard input. It may attach before the container starts.
 */
final class Attachment implements ProcessStdin {
  private final Processes processes;
  private final ContainerHost host;
  private final ExecReader reader;
  private final OneShotTimer timer;
  private long printed;
  private boolean over;

  Attachment(Processes processes, ContainerHost host, ExecReader reader) {
    this.processes = processes;
    this.host = host;
    this.reader = reader;
    this.timer = new OneShotTimer(host);
    this.printed = processes.evaluate().map(Shell::printedCount).orElse(0L);
  }

  /** Resets the output position when the process starts or restarts. */
  void begin() {
    printed = 0;
    step();
  }

  /** Forwards new output to the client and schedules the next read. */
  void step() {
    Optional<Shell> shell = over || !reader.wantsOutput() ? Optional.empty() : processes.evaluate();
    if (shell.isEmpty()) {
      return;
    }
    for (Printed piece : shell.get().printedAfter(printed)) {
      reader.printed(piece.text(), piece.error());
    }
    printed = shell.get().printedCount();
    long next = shell.get().ended() ? Long.MAX_VALUE : shell.get().wakesNanos();
    if (next == Long.MAX_VALUE) {
      timer.cancel();
    } else {
      timer.after(next - processes.ageNanos(), this::step);
    }
  }

  @Override
  public void lines(List<String> texts) {
    processes.send(StandardInput.lines(host.nowNanos(), texts));
  }

  @Override
  public void interrupt() {
    processes.interrupt();
  }

  @Override
  public void endInput() {
    processes.send(List.of(new StandardInput.End(host.nowNanos())));
  }

  @Override
  public boolean exited() {
    return over;
  }

  /** Forwards the remaining output and the exit code. */
  void end(int code) {
    step();
    timer.cancel();
    over = true;
    processes.gap().or(processes.undone()::ofLog).ifPresent(reader::lacked);
    reader.ended(code);
  }
}
