package dev.swarmsim.simulator.container;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.simulator.container.shell.FileChange;
import dev.swarmsim.simulator.container.shell.Shell;
import dev.swarmsim.simulator.container.shell.StandardInput;
import dev.swarmsim.simulator.engine.ChangedFile;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.ExecPlan;
import dev.swarmsim.simulator.engine.ExecReader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The main process and the exec processes of one container. They share the container's files, which
 * persist after they exit.
 */
final class Processes {
  private final ContainerHost host;
  private final Supplier<Optional<Container>> container;
  private final Runnable onInputChanged;
  private final Runnable interrupted;
  private final List<ExecProcess> execs = new ArrayList<>();
  private final List<Attachment> attached = new ArrayList<>();
  private final List<StandardInput.Piece> sent = new ArrayList<>();
  private final TreeMap<String, String> files = new TreeMap<>();

  /** Files added when the container was created. */
  private final TreeMap<String, String> initialFiles = new TreeMap<>();

  /** Time of SIGTERM, relative to the start of the main process. */
  private long sigtermNanos = Long.MAX_VALUE;

  private Optional<Map<String, String>> filesAtExit = Optional.empty();

  /**
   * Creates the process table of a container.
   *
   * @param container supplies the container's current state
   * @param onInputChanged called when input or another process's file change may affect the main
   *     process
   * @param interrupted called on Ctrl-C if the main process is not an interactive shell or {@code
   *     cat}
   */
  Processes(
      ContainerHost host,
      Supplier<Optional<Container>> container,
      Runnable onInputChanged,
      Runnable interrupted) {
    this.host = host;
    this.container = container;
    this.onInputChanged = onInputChanged;
    this.interrupted = interrupted;
  }

  /** Puts files into the container before it starts. */
  void put(Map<String, String> more) {
    files.putAll(more);
    initialFiles.putAll(more);
  }

  /** Returns the files changed since the container was created. */
  List<ChangedFile> changedFiles() {
    Container now = container();
    return now.startedAtNanos() == 0
        ? List.of()
        : FileDiff.between(ProcessContexts.files(now, initialFiles), files());
  }

  /** Returns the model of the main process, given the input and file changes so far. */
  CommandModel commandModel() {
    Container now = container();
    ContainerSpec spec = now.task().getSpec().getContainer();
    // With a terminal, reads block even if standard input is not open.
    StandardInput input =
        spec.getOpenStdin() || spec.getTty()
            ? new StandardInput(spec.getTty(), sent).since(now.startedAtNanos())
            : StandardInput.NONE;
    boolean fullySimulated = CommandModel.isInteractive(spec);
    return CommandModel.of(
            spec, ProcessContexts.of(now, files, changesOfExecs(null), input, fullySimulated))
        .withSigterm(sigtermNanos);
  }

  /** Sends SIGTERM to the main process. */
  void sendSigterm() {
    sigtermNanos = ageNanos();
  }

  Container container() {
    return container.get().orElseThrow();
  }

  /**
   * Evaluates the main process up to now; empty if it is not running or its command is unsupported.
   */
  Optional<Shell> evaluate() {
    return running() ? commandModel().evaluate(ageNanos()) : Optional.empty();
  }

  /** Returns the command lines of the main process and of the child that it waits for. */
  List<String> commands() {
    List<String> words = CommandModel.words(container().task().getSpec().getContainer());
    String own = words.isEmpty() ? container().command() : String.join(" ", words);
    var commands = new ArrayList<String>(List.of(own));
    evaluate().flatMap(Shell::child).filter(child -> !child.equals(own)).ifPresent(commands::add);
    return commands;
  }

  /** Returns how long the main process has been running, or ran until it exited. */
  long ageNanos() {
    Container now = container();
    long until = now.endedAtNanos() == 0 ? host.nowNanos() : now.endedAtNanos();
    return until - now.startedAtNanos();
  }

  /** Returns the current file contents by path. */
  Map<String, String> files() {
    return commandModel().files(ageNanos());
  }

  private List<FileChange> changesOfExecs(ExecProcess besides) {
    return execs.stream()
        .filter(process -> process != besides)
        .flatMap(process -> process.changes().stream())
        .sorted(Comparator.comparingLong(FileChange::atNanos))
        .toList();
  }

  /** Returns the file changes of all other processes since the given time. */
  List<FileChange> changesBesides(ExecProcess process, long sinceNanos) {
    var changes = new ArrayList<>(commandModel().changes(ageNanos()));
    changes.addAll(changesOfExecs(process));
    changes.removeIf(change -> change.atNanos() < sinceNanos);
    changes.sort(Comparator.comparingLong(FileChange::atNanos));
    return changes;
  }

  /** Returns whether the container is running and not paused. */
  boolean running() {
    return container.get().filter(now -> now.state() == Container.State.RUNNING).isPresent();
  }

  /** Starts an exec process. */
  ExecProcess exec(ExecPlan plan, ExecReader reader) {
    execs.removeIf(process -> process.exitCode().isPresent() && process.changes().isEmpty());
    var process = new ExecProcess(this, host, plan, reader);
    execs.add(process);
    process.step();
    return process;
  }

  void filesChanged() {
    onInputChanged.run();
  }

  /** Attaches a client to the main process. */
  ProcessStdin attach(ExecReader reader) {
    var attachment = new Attachment(this, host, reader);
    attached.add(attachment);
    return attachment;
  }

  /** Sends Ctrl-C to the main process. */
  void interrupt() {
    if (CommandModel.isInteractive(container().task().getSpec().getContainer())) {
      send(List.of(new StandardInput.Interrupt(host.nowNanos())));
    } else {
      interrupted.run();
    }
  }

  /** Sends input to the main process. The timestamps are absolute virtual times. */
  void send(List<StandardInput.Piece> pieces) {
    boolean over = !sent.isEmpty() && sent.getLast() instanceof StandardInput.End;
    if (!over) {
      sent.addAll(pieces);
      List.copyOf(attached).forEach(Attachment::step);
      onInputChanged.run();
    }
  }

  /** Resumes all processes after a pause. */
  void resume() {
    List.copyOf(attached).forEach(Attachment::step);
    List.copyOf(execs).forEach(ExecProcess::step);
  }

  /** Starts the main process, with the files of its previous run if this is a restart. */
  void begin() {
    execs.clear();
    sigtermNanos = Long.MAX_VALUE;
    filesAtExit.ifPresent(
        last -> {
          sent.clear();
          files.clear();
          files.putAll(last);
        });
    filesAtExit = Optional.empty();
    List.copyOf(attached).forEach(Attachment::begin);
  }

  /**
   * Ends the main process and kills all exec processes.
   *
   * @param code exit code of the main process
   */
  void end(int code) {
    if (container().isOwn()) {
      // Only standalone containers can restart.
      filesAtExit = Optional.of(files());
    }
    List.copyOf(execs).forEach(process -> process.end(ContainerLifecycle.KILLED));
    List.copyOf(attached).forEach(attachment -> attachment.end(code));
    attached.clear();
  }
}
