package dev.swarmsim.simulator.run.terminal;

import dev.swarmsim.simulator.container.EnteredContainer;
import dev.swarmsim.simulator.container.files.FileLayer;
import dev.swarmsim.simulator.container.files.FileStore;
import dev.swarmsim.simulator.container.shell.FileAccessException;
import dev.swarmsim.simulator.container.shell.MachineProgram;
import dev.swarmsim.simulator.container.shell.ProcessContext;
import dev.swarmsim.simulator.container.shell.ProgramCall;
import dev.swarmsim.simulator.container.shell.ProgramRule;
import dev.swarmsim.simulator.container.shell.Script;
import dev.swarmsim.simulator.container.shell.ShellMachine;
import dev.swarmsim.simulator.container.shell.ShellPlace;
import dev.swarmsim.simulator.container.shell.ShellState;
import dev.swarmsim.simulator.container.tool.ContainerNetwork;
import dev.swarmsim.simulator.container.tool.ToolOptions;
import dev.swarmsim.simulator.container.utility.Utilities;
import dev.swarmsim.simulator.engine.ExecPlan;
import dev.swarmsim.simulator.scenario.commandline.ContainerLogin;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * A container that the terminal of a machine has entered, as the shell of one line sees it. Its
 * programs are the utilities that all containers have.
 */
record ContainerShell(TerminalMachine outer, Opened opened) implements ShellMachine {
  /** The time in which the daemon notices that a main process has ended. */
  private static final long EXIT_NANOS = 500_000_000;

  /**
   * The state of the entered container that lasts from one line to the next.
   *
   * @param entered empty for etcd's container, which has only its tools, and no files
   */
  record Opened(ContainerLogin login, Optional<EnteredContainer> entered) {
    boolean isAlive() {
      return entered.map(EnteredContainer::isAlive).orElse(true);
    }

    FileStore files() {
      return entered.isPresent() ? entered.get() : new FileLayer(Map.of());
    }

    ShellPlace place() {
      return entered
          .map(EnteredContainer::place)
          .orElseGet(() ->
              new ShellPlace(
                  new ProcessContext(login.machine(), Map.of(), Map.of(), Utilities.ANY_IMAGE),
                  new ProgramRule(ProgramRule.Role.USER, _ -> false, _ -> false, false, false),
                  false));
    }
  }

  /**
   * Moves the terminal into a container, after a client such as {@code docker exec -it} has ended.
   * The container is on the machine of the login, or else on {@code server}.
   */
  static void enter(ProgramCall call, String server, ContainerLogin login) {
    TerminalMachine from = TerminalMachine.of(call);
    var plan =
        new ExecPlan(
            List.of(login.shell()),
            login.environment(),
            true,
            true,
            true,
            true,
            login.user(),
            false);
    Optional<EnteredContainer> entered =
        from.cluster()
            .containers(login.machine().isEmpty() ? server : login.machine())
            .flatMap(runtime -> runtime.withId(login.containerId()))
            .map(found -> found.lifecycle().enter(plan, login.directory()));
    var opened = new Opened(login, entered);
    ToolOptions.require(
        entered.isPresent() || login.name().startsWith("etcd-"), "a shell in this container");
    if (!opened.isAlive()) {
      throw new FileAccessException("the container " + login.name() + " has ended");
    }
    ProcessContext context = opened.place().context();
    var state = new ShellState(context.variables(), context.directory());
    call.enter(
        new ContainerShell(from, opened),
        () -> from.logins().logIn(state, from.name(), Optional.of(opened)));
    call.note("the terminal is now in " + login.name() + "; exit leaves it");
  }

  @Override
  public Optional<MachineProgram> program(List<String> words) {
    outer.line().usedShell();
    String name = words.getFirst();
    if (opened.entered().isEmpty()) {
      return Optional.<MachineProgram>of(this::runInEtcd)
          .filter(_ -> name.matches("etcd(ctl|utl)?"));
    }
    return Optional.<MachineProgram>of(SystemPrograms::edit).filter(_ -> name.equals("vi"));
  }

  private CompletableFuture<Integer> runInEtcd(ProgramCall call) {
    var words = new ArrayList<String>();
    call.variables()
        .forEach((name, value) -> words.add(name + "=" + DockerCommandLine.quote(value)));
    words.add(call.name());
    call.arguments().forEach(word -> words.add(DockerCommandLine.quote(word)));
    return onMachine(
        call,
        Stream.concat(
                opened.login().exec().stream(), Stream.of("sh", "-c", String.join(" ", words)))
            .toList());
  }

  private CompletableFuture<Integer> onMachine(ProgramCall call, List<String> words) {
    return call.spawn(outer, outer.logins().fresh(), Script.ofWords(words)).status();
  }

  /** Leaving the main shell ends the container, and the client may then remove its pod. */
  @Override
  public Optional<MachineProgram> afterLogOut(int code) {
    return Optional.<MachineProgram>of(call -> end(call, code))
        .filter(_ -> opened.login().isMain());
  }

  private CompletableFuture<Integer> end(ProgramCall call, int code) {

    opened.entered().ifPresent(container -> container.exitMain(code));
    List<String> cleanup = opened.login().cleanup();
    return call.sleep(EXIT_NANOS)
        .thenCompose(_ ->
            cleanup.isEmpty() ? CompletableFuture.completedFuture(0) : onMachine(call, cleanup))
        .thenApply(_ -> code);
  }

  @Override
  public Optional<ShellPlace> container() {
    return Optional.of(opened.place());
  }

  @Override
  public FileStore files() {
    return opened.files();
  }

  @Override
  public ContainerNetwork network() {
    return opened.entered().map(EnteredContainer::network).orElseGet(outer::network);
  }

  @Override
  public Optional<String> obstacle(List<String> words) {
    boolean stands = opened.entered().filter(EnteredContainer::isPaused).isPresent();
    if ((stands || !opened.isAlive()) && !words.getFirst().equals("exit")) {
      return Optional.of(
          "the container %s %s; type exit"
              .formatted(opened.login().name(), opened.isAlive() ? "is paused" : "has ended"));
    }
    return Optional.of(
            "in the container of etcd, only etcdctl, etcdutl and variables are simulated")
        .filter(_ ->
            opened.entered().isEmpty()
                && !words
                    .getFirst()
                    .matches("etcd(ctl|utl)?|alias|clear|echo|exit|export|help|sleep|unset"));
  }

  @Override
  public String name() {
    return outer.name();
  }

  @Override
  public long nowNanos() {
    return outer.nowNanos();
  }

  @Override
  public Runnable after(long delayNanos, Runnable action) {
    return outer.after(delayNanos, action);
  }

  @Override
  public Set<String> programs() {
    return opened.entered().isPresent() ? Set.of("vi") : Set.of("etcdctl", "etcdutl");
  }

  @Override
  public Optional<String> advice(List<String> words) {
    return Optional.empty();
  }

  @Override
  public ShellState login() {
    return outer.login();
  }

  @Override
  public Optional<ShellMachine> logOut() {
    return outer.logOut();
  }
}
