package dev.swarmsim.simulator.run.terminal;

import dev.swarmsim.simulator.container.files.FileChange;
import dev.swarmsim.simulator.container.host.ListeningPort;
import dev.swarmsim.simulator.container.shell.ProgramCall;
import dev.swarmsim.simulator.container.shell.Script;
import dev.swarmsim.simulator.container.shell.ShellState;
import dev.swarmsim.simulator.container.tool.ToolOptions;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The programs that need to know their machine: sudo, su, ss and the editors. */
final class SystemPrograms {
  private SystemPrograms() {}

  /** The user is root already, so sudo only starts a command without the user's variables. */
  static CompletableFuture<Integer> sudo(ProgramCall call) {
    var options = ToolOptions.beforeCommand(call.arguments(), "E,preserve-env H i,login s,shell");
    TerminalMachine machine = TerminalMachine.of(call);
    List<String> words = options.operands();
    if (words.isEmpty()
        || words.equals(List.of("bash"))
        || String.join(" ", words).matches("su( -)?( root)?")) {
      ToolOptions.require(!call.arguments().isEmpty(), "a call without a command");
      return logIn(call, options.has("E"), options.has("i") || words.contains("-"));
    }
    if (call.endsTypedLine()
        && String.join(" ", words)
            .matches("(?s)(docker|kubectl) (.* )?(exec|run) (.* )?-t?it?( .*)?")) {
      // Only a command of the terminal's own shell can move the terminal into a container.
      return CompletableFuture.completedFuture(call.become(words));
    }
    boolean assigns = DockerCommandLine.isAssignment(words.getFirst());
    Script command =
        Script.ofWords(assigns ? Stream.concat(Stream.of("env"), words.stream()).toList() : words);
    return call.spawn(machine, state(call, options.has("E"), options.has("i")), command).status();
  }

  /** Runs {@code docker-compose} as {@code docker compose}. */
  static CompletableFuture<Integer> compose(ProgramCall call) {
    var words = Stream.concat(Stream.of("docker", "compose"), call.arguments().stream()).toList();
    return call.spawn(Script.ofWords(words)).status();
  }

  static CompletableFuture<Integer> su(ProgramCall call) {
    String words = String.join(" ", call.arguments());
    ToolOptions.require(words.matches("-?|(- )?root"), "another user than root, or a command,");
    return logIn(call, !words.startsWith("-"), words.startsWith("-"));
  }

  private static ShellState state(ProgramCall call, boolean keepsVariables, boolean goesHome) {
    return TerminalMachine.of(call)
        .logins()
        .fresh(
            keepsVariables ? call.variables() : Map.of(),
            goesHome ? ShellLogins.HOME : call.files().resolve("."));
  }

  private static CompletableFuture<Integer> logIn(
      ProgramCall call, boolean keepsVariables, boolean goesHome) {
    return RemotePrograms.logIn(
        call, TerminalMachine.of(call), state(call, keepsVariables, goesHome));
  }

  /** Opens a file in the editor of the page, which imitates neither vi nor nano. */
  static CompletableFuture<Integer> edit(ProgramCall call) {
    String path = new ToolOptions(call.arguments(), "").operands(1, 1).getFirst();
    String text = call.files().isTaken(path) ? ProgramCall.requireText(call.read(path)) : "";
    call.files().requireParent(path);
    return TerminalMachine.of(call)
        .line()
        .edit(path, text)
        .thenApply(saved -> {
          saved.ifPresent(content -> call.files().write(FileChange.Kind.WRITE, path, content));
          return 0;
        });
  }

  /**
   * Runs {@code ss} for listening TCP ports: those of the daemons, and those that Docker publishes.
   */
  static int sockets(ProgramCall call) {
    ToolOptions options =
        call.options("t,tcp u,udp l,listening a,all n,numeric p,processes H,no-header");
    options.operands(0, 0);
    ToolOptions.require(options.has("l") || options.has("a"), "a list of connections");
    ToolOptions.require(options.has("t") || !options.has("u"), "UDP");
    TerminalMachine machine = TerminalMachine.of(call);
    var ports = new ArrayList<>(machine.cluster().listeners(machine.name()));
    machine
        .cluster()
        .containers(machine.name())
        .ifPresent(runtime -> ports.addAll(runtime.proxyPorts()));
    ports.sort(Comparator.comparingInt(ListeningPort::number));
    // Unless only TCP is asked for, a first column has the protocol.
    boolean named = !options.has("t") || options.has("u");
    String row = "%s%-6s %-6s %-6s %21s %17s %s";
    if (!options.has("H")) {
      call.print(
          row.formatted(
                  named ? "Netid " : "",
                  "State",
                  "Recv-Q",
                  "Send-Q",
                  "Local Address:Port",
                  "Peer Address:Port",
                  "Process")
              + "\n");
    }
    for (ListeningPort port : ports) {
      // Linux keeps only 15 characters of a name.
      String process = options.has("p") ? "users:((\"%.15s\"))".formatted(port.process()) : "";
      String peer = port.address().equals("*") ? "*:*" : "0.0.0.0:*";
      call.print(
          row.formatted(
                      named ? "tcp   " : "",
                      "LISTEN",
                      0,
                      4096,
                      port.address() + ":" + port.number(),
                      peer,
                      process)
                  .stripTrailing()
              + "\n");
    }
    call.note(
        "ss shows only the listening TCP ports of the cluster's daemons and of docker-proxy, by"
            + " their numbers");
    return 0;
  }
}
