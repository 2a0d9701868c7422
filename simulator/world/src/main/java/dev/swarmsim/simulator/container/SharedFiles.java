package dev.swarmsim.simulator.container;

import dev.swarmsim.simulator.container.files.FileChange;
import dev.swarmsim.simulator.container.files.MountTable;
import dev.swarmsim.simulator.container.shell.Shell;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Connects a running container to the volumes and binds that it shares with other containers.
 *
 * <p>A main process is normally evaluated on demand. One that shares files runs in step with
 * virtual time instead, so that reads and writes of all containers interleave correctly.
 */
final class SharedFiles {
  private final Processes processes;
  private final ContainerHost host;
  private final MountTable mounts;
  private final OneShotTimer timer;
  private final Runnable onExit;
  private final Consumer<FileChange> watcher = this::onHostChange;
  private Optional<Shell> main = Optional.empty();

  /** Number of the main process's changes that have been written to the machine. */
  private int written;

  /** Mounts the files. {@code onExit} is called when the main process has finished. */
  SharedFiles(Processes processes, ContainerHost host, MountTable mounts, Runnable onExit) {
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
    if (main.isEmpty() || !main.get().resume(processes.ageNanos())) {
      main = processes.evaluate();
    }
    timer.cancel();
    main.ifPresent(this::stepped);
  }

  private void stepped(Shell shell) {
    List<FileChange> changes = shell.changesAfter(written);
    written += changes.size();
    changes.forEach(this::write);
    if (shell.wakesNanos() != Long.MAX_VALUE) {
      timer.after(shell.wakesNanos() - processes.ageNanos(), this::step);
    } else if (shell.ended()) {
      onExit.run();
    }
  }

  /** Evaluates the main process again after input, a signal or a pause. */
  void reevaluate() {
    main = Optional.empty();
    step();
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
