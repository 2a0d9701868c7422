package dev.swarmsim.simulator.container;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.base.time.WorldPart;
import dev.swarmsim.simulator.container.files.FileChange;
import dev.swarmsim.simulator.container.files.FileLayer;
import dev.swarmsim.simulator.container.files.HostFiles;
import dev.swarmsim.simulator.container.files.MountTable;
import dev.swarmsim.simulator.container.shell.NetworkAccess;
import dev.swarmsim.simulator.container.shell.ProcessContext;
import dev.swarmsim.simulator.container.shell.ProgramRule;
import dev.swarmsim.simulator.container.shell.Shell;
import dev.swarmsim.simulator.container.shell.StandardInput;
import dev.swarmsim.simulator.container.shell.SystemView;
import dev.swarmsim.simulator.container.tool.NetworkTools;
import dev.swarmsim.simulator.engine.ChangedFile;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.ExecPlan;
import dev.swarmsim.simulator.engine.ExecReader;
import dev.swarmsim.simulator.engine.ImageDefaults;
import dev.swarmsim.simulator.scenario.Behaviour;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The main process and the exec processes of one container. They share the container's files, which
 * persist after they exit.
 */
final class Processes {
  private final ContainerHost host;
  private final Supplier<Optional<Container>> container;
  private final Behaviour behaviour;
  private final Runnable onInputChanged;
  private final Runnable interrupted;
  private final List<ExecProcess> execs = new ArrayList<>();
  private final List<Attachment> attached = new ArrayList<>();
  private final List<StandardInput.Piece> sent = new ArrayList<>();
  private final TreeMap<String, String> files = new TreeMap<>();

  /** Changes by exec processes and other containers since the start, oldest first. */
  private final List<FileChange> foreignChanges = new ArrayList<>();

  /** Present while a container with volumes, binds or network tools runs. */
  private Optional<SteppedProcess> stepped = Optional.empty();

  private final NetworkLog network;
  private final UndoneWork undone;
  private int execCount;

  /** See {@link #assumption()}; for a process that is not stepped, or has ended. */
  private Optional<String> assumption = Optional.empty();

  /** Set when the container is created. */
  private ImageProgram program;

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
      Behaviour behaviour,
      Supplier<Optional<Container>> container,
      Runnable onInputChanged,
      Runnable interrupted) {
    this.host = host;
    this.behaviour = behaviour;
    this.container = container;
    this.onInputChanged = onInputChanged;
    this.interrupted = interrupted;
    this.network = new NetworkLog(this, host, false);
    this.undone = new UndoneWork(this, host, behaviour);
  }

  /** Sets the image of the new container, and its secrets and configs. */
  void created(ImageProgram runs, Map<String, String> payloads) {
    program = runs;
    files.putAll(runs.image().files());
    files.putAll(payloads);
    initialFiles.putAll(payloads);
  }

  ImageProgram program() {
    return program;
  }

  /** Returns the secrets, configs and generated files such as {@code /etc/hosts}. */
  Map<String, String> injectedFiles() {
    return ProcessContexts.files(container(), initialFiles);
  }

  /** Returns the files of a container that is not running. */
  Map<String, String> restingFiles() {
    return container().state() == Container.State.CREATED
        ? ProcessContexts.files(container(), files)
        : filesAtExit.orElseGet(this::files);
  }

  void restingFiles(Map<String, String> changed) {
    if (container().state() == Container.State.CREATED) {
      files.clear();
      files.putAll(changed);
      // Unchanged generated files are generated again, with the addresses of the start.
      ProcessContexts.files(container(), Map.of()).forEach(files::remove);
    } else {
      filesAtExit = Optional.of(changed);
    }
  }

  private Map<String, String> currentFiles() {
    return container().state().alive() ? files() : restingFiles();
  }

  /** Returns the files changed since the container was created. */
  List<ChangedFile> changedFiles() {
    var before = new TreeMap<>(program.image().files());
    before.putAll(injectedFiles());
    return FileDiff.between(before, currentFiles(), mounts());
  }

  long writtenBytes() {
    List<ChangedFile> changed = changedFiles();
    Map<String, String> files = changed.isEmpty() ? Map.of() : currentFiles();
    MountTable mounts = mounts();
    return changed.stream()
        .map(ChangedFile::path)
        .filter(path -> !mounts.isMounted(path))
        .mapToLong(path -> FileContent.sizeBytes(files.getOrDefault(path, "")))
        .sum();
  }

  private MountTable mounts() {
    return ProcessContexts.mounts(container());
  }

  /** Returns the exit of the main process, as far as it is known. */
  Optional<CommandModel.End> exit() {
    return stepped.isPresent() ? stepped.get().exit() : command().flatMap(CommandModel::end);
  }

  /** Returns a warning if the command of the new container cannot be simulated. */
  Optional<String> warning() {
    Container now = container();
    ContainerSpec spec = now.task().getSpec().getContainer();
    ProcessContext context =
        ProcessContexts.of(
            now,
            mounts().mountOver(files, host.files()),
            List.of(),
            StandardInput.NONE,
            new ContainerSystem(this, now.startedAtNanos(), true));
    ProgramRule asServer = ProgramRules.ofMain(ProgramRule.Role.SERVER, spec, program, behaviour);
    return UnsupportedCommands.warning(
        now, behaviour, CommandModel.of(spec, context, asServer).with(network.recorded()));
  }

  /** Returns the model of the main process, given the input and file changes so far. */
  CommandModel commandModel() {
    return commandModel(network.recorded());
  }

  /** Returns that model only if there is a command to evaluate, because its context is costly. */
  private Optional<CommandModel> command() {
    Container now = container();
    ProgramRule.Role role = ProgramRules.role(now, program, behaviour);
    return CommandModel.evaluatedWords(now.task().getSpec().getContainer(), role).isEmpty()
        ? Optional.empty()
        : Optional.of(commandModel());
  }

  private CommandModel commandModel(NetworkAccess access) {
    Container now = container();
    ContainerSpec spec = now.task().getSpec().getContainer();
    // With a terminal, reads block even if standard input is not open.
    StandardInput input =
        spec.getOpenStdin() || spec.getTty()
            ? new StandardInput(spec.getTty(), sent).since(now.startedAtNanos())
            : StandardInput.NONE;
    ProgramRule.Role role = ProgramRules.role(now, program, behaviour);
    return CommandModel.of(
            spec,
            ProcessContexts.of(
                now,
                files,
                foreignChanges,
                input,
                new ContainerSystem(this, now.startedAtNanos(), true)),
            ProgramRules.ofMain(role, spec, program, behaviour))
        .with(access)
        .withSigterm(sigtermNanos);
  }

  /** Returns what the main process needs and the model lacks. */
  Optional<String> assumption() {
    if (!behaviour.exits().isEmpty()) {
      return Optional.empty();
    }
    return stepped.isPresent() ? stepped.get().assumption() : assumption;
  }

  /** Returns what a main process has needed, and did not get or only got by assumption. */
  Optional<Gap> gap() {
    if (!behaviour.exits().isEmpty() || container().startedAtNanos() == 0 || assumesServer()) {
      return Optional.empty();
    }
    return main()
        .flatMap(shell ->
            shell
                .gap()
                .or(() ->
                    shell.assumption().map(unknown -> new Gap(unknown + " is not simulated"))));
  }

  UndoneWork undone() {
    return undone;
  }

  HostFiles hostFiles() {
    return host.files();
  }

  boolean isWatched() {
    return !attached.isEmpty();
  }

  /** Like {@link #evaluate}, also after the end, and without taking a step. */
  Optional<Shell> main() {
    return command().flatMap(model -> model.evaluate(ageNanos()));
  }

  /** Returns whether the main process counts as a server from its first unknown command on. */
  boolean assumesServer() {
    return ProgramRules.role(container(), program, behaviour) == ProgramRule.Role.SERVER;
  }

  /** Sends SIGTERM to the main process. */
  void sendSigterm() {
    sigtermNanos = ageNanos();
    host.changes().report(WorldPart.CONTAINERS);
    stepped.ifPresent(SteppedProcess::reevaluate);
  }

  /** Returns the container with the command that is simulated for it. */
  Container container() {
    return program.model(container.get().orElseThrow());
  }

  /** Returns the container as its image configures it. */
  Container configured() {
    Container now = container.get().orElseThrow();
    Task.Builder task = now.task().toBuilder();
    task.getSpecBuilder().setContainer(program.configured());
    return now.with(task.build());
  }

  /**
   * Evaluates the main process up to now; empty if it is not running or its command is unsupported.
   */
  Optional<Shell> evaluate() {
    if (!running()) {
      return Optional.empty();
    }
    return stepped.isPresent() ? stepped.get().current() : main();
  }

  /** Evaluates the main process up to now, and performs its network steps that are due. */
  Optional<Shell> evaluateFromStart() {
    return commandModel(network.live()).evaluate(ageNanos());
  }

  /**
   * Returns the age at which the main process acts without an event; {@code Long.MAX_VALUE} for
   * never. A process that is stepped has an event for each of its actions.
   */
  long wakesNanos() {
    return stepped.isPresent()
        ? Long.MAX_VALUE
        : evaluate().map(Shell::wakesNanos).orElse(Long.MAX_VALUE);
  }

  /** Returns what is left of the longest sleep of a stepped process; 0 or less for any other. */
  long sleepsForNanos() {
    return stepped.map(process -> process.longestSleepEndsNanos() - ageNanos()).orElse(0L);
  }

  boolean runsServer() {
    if (stepped.isPresent()) {
      return stepped.get().unknown();
    }
    Optional<Shell> shell = evaluate();
    if (shell.isPresent() && shell.get().wakesNanos() != Long.MAX_VALUE) {
      // No event marks the end of its sleep.
      host.changes().expireAt(host.nowNanos() + shell.get().wakesNanos() - ageNanos());
    }
    return shell.map(Shell::unknown).orElse(true);
  }

  /** Returns the command lines of the main process and of the child that it waits for. */
  List<String> commands() {
    String own = mainCommand();
    var commands = new ArrayList<String>(List.of(own));
    evaluate().flatMap(Shell::child).filter(child -> !child.equals(own)).ifPresent(commands::add);
    return commands;
  }

  private String mainCommand() {
    List<String> words = CommandModel.words(container().task().getSpec().getContainer());
    return words.isEmpty()
        ? ImageDefaults.apply(container.get().orElseThrow(), program.image()).command()
        : String.join(" ", words);
  }

  /** Returns how long the main process has been running, or ran until it exited. */
  long ageNanos() {
    Container now = container.get().orElseThrow();
    long until = now.endedAtNanos() == 0 ? host.nowNanos() : now.endedAtNanos();
    return until - now.startedAtNanos();
  }

  /** Returns the current file contents by path. */
  Map<String, String> files() {
    return commandModel().files(ageNanos());
  }

  /** Returns whether an exec process or another container has deleted a file up to a time. */
  boolean wasDeleted(String path, long untilNanos) {
    return foreignChanges.stream()
        .filter(change -> change.atNanos() <= untilNanos + 1)
        .anyMatch(change -> change.kind() == FileChange.Kind.DELETE && change.path().equals(path));
  }

  /** Returns the time of a file for a process that has started at a time. */
  long modifiedNanos(String path, long startedNanos, boolean isMain) {
    Optional<String> onHost = mounts().toHost(path);
    if (onHost.isPresent()) {
      return host.files().store().modifiedNanos(onHost.get()).orElse(0);
    }
    var times = new FileLayer(program.image().files());
    Stream.concat(foreignChanges.stream(), isMain ? Stream.empty() : mainChanges().stream())
        .filter(change -> change.atNanos() <= startedNanos + 1)
        .sorted(Comparator.comparingLong(FileChange::atNanos))
        .forEach(times::apply);
    return times
        .modifiedNanos(path)
        .orElse(
            injectedFiles().containsKey(path)
                ? container().createdAtNanos()
                : program.image().createdAtNanos());
  }

  /** Returns the processes, as the main process or as another one sees them. */
  List<SystemView.Running> table(boolean forMain) {
    var table = new ArrayList<SystemView.Running>();
    List<String> commands = forMain ? List.of(mainCommand()) : commands();
    boolean init = container().task().getSpec().getContainer().getInit();
    if (init) {
      table.add(new SystemView.Running(1, "/sbin/docker-init -- " + commands.getFirst()));
    }
    table.add(
        new SystemView.Running(
            init ? ProcessContexts.FIRST_CHILD_PID - 1 : 1, commands.getFirst()));
    commands.stream()
        .skip(1)
        .forEach(
            child -> table.add(new SystemView.Running(ProcessContexts.FIRST_CHILD_PID, child)));
    execs.stream()
        .filter(process -> !process.exited())
        .forEach(process -> table.add(process.row()));
    return table;
  }

  /** Returns whether the main process has reached a program that is not simulated, such as apk. */
  boolean mayHaveInstalledPackages() {
    return evaluate().filter(main -> main.unknown() || main.assumption().isPresent()).isPresent();
  }

  /** Returns the file changes of the main process, oldest first. */
  List<FileChange> mainChanges() {
    return commandModel().changes(ageNanos());
  }

  /** Passes a change by another container to all processes. */
  void receive(FileChange change) {
    deliver(change, execs);
  }

  private void deliver(FileChange change, List<ExecProcess> readers) {
    foreignChanges.add(stepped.isPresent() ? stepped.get().deliver(change) : change);
    host.changes().report(WorldPart.CONTAINERS);
    readers.forEach(process -> process.fileChanged(change));
  }

  /** Returns whether the container is running and not paused. */
  boolean running() {
    return container.get().filter(now -> now.state() == Container.State.RUNNING).isPresent();
  }

  /** Starts an exec process. */
  ExecProcess exec(ExecPlan plan, String directory, ExecReader reader, ProgramRule.Role role) {
    execs.removeIf(ExecProcess::exited);
    stepped.ifPresent(SteppedProcess::step);
    execCount++;
    var process =
        new ExecProcess(
            this, host, plan, directory, reader, ProcessContexts.FIRST_CHILD_PID + execCount, role);
    execs.add(process);
    process.step();
    return process;
  }

  /** Passes the new changes of an exec process to the other processes and the machine. */
  void filesChanged(ExecProcess author, List<FileChange> changes) {
    publish(changes, execs.stream().filter(process -> process != author).toList());
  }

  /** Passes changes by the daemon or by the container's server to all processes and the machine. */
  void filesChanged(List<FileChange> changes) {
    publish(changes, execs);
  }

  private void publish(List<FileChange> changes, List<ExecProcess> readers) {
    for (FileChange change : changes) {
      deliver(change, readers);
      stepped.ifPresent(mounted -> mounted.write(change));
    }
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
      host.changes().report(WorldPart.CONTAINERS);
      stepped.ifPresent(SteppedProcess::reevaluate);
      List.copyOf(attached).forEach(Attachment::step);
      onInputChanged.run();
    }
  }

  /** Resumes all processes after a pause. */
  void resume() {
    stepped.ifPresent(SteppedProcess::reevaluate);
    List.copyOf(attached).forEach(Attachment::step);
    List.copyOf(execs).forEach(ExecProcess::step);
  }

  /**
   * Starts the main process, with the files of its previous run if this is a restart.
   *
   * @param foreign whether its program is for another processor
   */
  void begin(boolean foreign) {
    if (container.get().orElseThrow().isOwn()) {
      // Links and shared networks change the spec at each start.
      program = new ImageProgram(program.image(), container.get().orElseThrow());
    }
    if (foreign) {
      program.failToExecute();
    }
    execs.clear();
    foreignChanges.clear();
    network.clear();
    sigtermNanos = Long.MAX_VALUE;
    filesAtExit.ifPresent(last -> {
      sent.clear();
      files.clear();
      files.putAll(last);
      // The daemon writes the hosts file again.
      files.remove("/etc/hosts");
    });
    filesAtExit = Optional.empty();
    mount();
    List.copyOf(attached).forEach(Attachment::begin);
  }

  /** Returns {@code /etc/hosts}: the daemon's, unless a file is mounted over it, as in a pod. */
  String hostsFile() {
    String generated = ProcessContexts.hosts(container());
    boolean mounted =
        container().task().getSpec().getContainer().getMountsList().stream()
            .anyMatch(mount -> mount.getTarget().equals("/etc/hosts"));
    return mounted ? files.getOrDefault("/etc/hosts", generated) : generated;
  }

  private void mount() {
    MountTable mounts = mounts();
    if (mounts.sharesFiles()) {
      undone.markFilesOfImage(mounts);
    }
    Map<String, String> mounted = mounts.mountOver(files, host.files());
    files.clear();
    files.putAll(mounted);
    // Secrets and configs are mounted last.
    files.putAll(initialFiles);
    if (behaviour.exits().isEmpty() || !program.image().isPublic()) {
      program.checkUnderInit(files);
    }
    if (mounts.sharesFiles() || mayUseNetwork()) {
      stepped = Optional.of(new SteppedProcess(this, host, mounts, onInputChanged));
      stepped.get().step();
    } else {
      assumption =
          command().flatMap(model -> model.evaluate(Long.MAX_VALUE)).flatMap(Shell::assumption);
    }
  }

  private boolean mayUseNetwork() {
    ContainerSpec spec = container().task().getSpec().getContainer();
    List<String> words = CommandModel.words(spec);
    if (words.isEmpty() || spec.getOpenStdin()) {
      return spec.getOpenStdin();
    }
    Stream<String> scripts =
        files.entrySet().stream()
            .filter(file -> file.getKey().endsWith(".sh") || file.getValue().startsWith("#!"))
            .map(Map.Entry::getValue);
    return Stream.concat(words.stream(), scripts).anyMatch(NetworkTools::appearIn);
  }

  /**
   * Ends the main process and kills all exec processes.
   *
   * @param code exit code of the main process
   */
  void end(int code) {
    stepped.ifPresent(SteppedProcess::close);
    assumption = assumption();
    stepped = Optional.empty();
    if (container().isOwn()) {
      // Only standalone containers can restart.
      filesAtExit = Optional.of(files());
      undone.mainEnded();
    }
    List.copyOf(execs).forEach(process -> process.end(ContainerLifecycle.KILLED));
    detach(code);
  }

  /** Ends the streams of all attached clients. */
  void detach(int code) {
    List.copyOf(attached).forEach(attachment -> attachment.end(code));
    attached.clear();
  }
}
