package dev.swarmsim.simulator.container;

import dev.swarmsim.simulator.base.time.WorldPart;
import dev.swarmsim.simulator.container.files.FileChange;
import dev.swarmsim.simulator.container.files.MountTable;
import dev.swarmsim.simulator.container.shell.Shell;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A main process that runs in step with virtual time, because it shares files or uses the network.
 *
 * <p>Other main processes are evaluated on demand. Here reads, writes and connections must
 * interleave correctly with those of other containers and with faults.
 */
final class SteppedProcess {
  private final Processes processes;
  private final ContainerHost host;
  private final MountTable mounts;
  private final OneShotTimer timer;
  private final Runnable onExit;
  private final Consumer<FileChange> watcher = this::onHostChange;
  private Optional<Shell> main = Optional.empty();

  /** Number of the main process's changes that have been written to the machine. */
  private int written;

  /** Whether a step is in progress. A process that connects to itself must not start another. */
  private boolean stepping;

  private long longestSleepNanos;
  private long longestSleepEndsNanos;

  /** Mounts the files. {@code onExit} is called when the main process has finished. */
  SteppedProcess(Processes processes, ContainerHost host, MountTable mounts, Runnable onExit) {
    this.processes = processes;
    this.host = host;
    this.mounts = mounts;
    this.onExit = onExit;
    this.timer = new OneShotTimer(host);
    host.files().watch(watcher);
  }

  /** Runs the main process up to now and schedules its next step. */
  void step() {
    if (!processes.running()) {
      return;
    }
    stepping = true;
    if (main.isEmpty() || !main.get().resume(processes.ageNanos())) {
      main = processes.evaluateFromStart();
    }
    stepping = false;
    host.changes().report(WorldPart.CONTAINERS);
    timer.cancel();
    if (mounts.sharesFiles()) {
      processes.undone().mainStepped(main, processes.isWatched());
    }
    main.ifPresent(this::stepped);
  }

  /** Returns the state of the process, after a step that is due now. */
  Optional<Shell> current() {
    if (!stepping && main.filter(shell -> shell.wakesNanos() <= processes.ageNanos()).isPresent()) {
      step();
    }
    return main;
  }

  /** Returns whether the script has reached an unsupported command, or cannot be parsed. */
  boolean unknown() {
    return !stepping && main.map(Shell::unknown).orElse(true);
  }

  Optional<String> assumption() {
    return main.flatMap(Shell::assumption);
  }

  private void stepped(Shell shell) {
    List<FileChange> changes = shell.changesAfter(written);
    written += changes.size();
    changes.forEach(this::write);
    processes.undone().wrote(shell, changes);
    if (shell.wakesNanos() != Long.MAX_VALUE) {
      long sleepNanos = shell.wakesNanos() - processes.ageNanos();
      if (sleepNanos > longestSleepNanos) {
        longestSleepNanos = sleepNanos;
        longestSleepEndsNanos = shell.wakesNanos();
      }
      timer.after(sleepNanos, this::step);
    } else if (shell.ended()) {
      onExit.run();
    }
  }

  /** Evaluates the main process again after input, a signal or a pause. */
  void reevaluate() {
    main = Optional.empty();
    step();
  }

  /** Returns the age at which its longest sleep so far ends, or has ended. */
  long longestSleepEndsNanos() {
    return longestSleepEndsNanos;
  }

  /** Returns the exit of the main process once it has finished. */
  Optional<CommandModel.End> exit() {
    return main.filter(Shell::ended)
        .map(shell -> new CommandModel.End(shell.nanos(), shell.status()));
  }

  /** Writes a change to the machine if its path is shared. */
  void write(FileChange change) {
    mounts
        .toHost(change.path())
        .ifPresent(path -> host.files().apply(change.withPath(path), watcher));
  }

  /**
   * Passes another process's change to the main process, and returns it with the time from which
   * that can read it.
   */
  FileChange deliver(FileChange change) {
    main.ifPresent(shell -> shell.apply(change));
    long changedAfterNanos = change.atNanos() - processes.container().startedAtNanos();
    return main.filter(shell -> shell.nanos() == changedAfterNanos).isPresent()
        ? change.justAfter()
        : change;
  }

  private void onHostChange(FileChange change) {
    for (String path : mounts.toContainer(change.path())) {
      // A process that was paused writes late, which must not change what this one has read.
      processes.receive(new FileChange(host.nowNanos(), change.kind(), path, change.text()));
    }
  }

  /** Writes the last changes and unmounts the files. */
  void close() {
    step();
    timer.cancel();
    host.files().unwatch(watcher);
  }
}
