package dev.swarmsim.simulator.cluster.terminal;

import dev.swarmsim.simulator.container.files.FileChange;
import dev.swarmsim.simulator.container.shell.FileAccessException;
import dev.swarmsim.simulator.container.shell.ProgramCall;
import dev.swarmsim.simulator.container.shell.Script;
import dev.swarmsim.simulator.container.shell.ShellState;
import dev.swarmsim.simulator.container.tool.ToolOptions;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The programs that need to know their machine: sudo, su, hostname and the editors. */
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
    boolean assigns = DockerCommandLine.isAssignment(words.getFirst());
    Script command =
        Script.ofWords(assigns ? Stream.concat(Stream.of("env"), words.stream()).toList() : words);
    return call.spawn(machine, state(call, options.has("E"), options.has("i")), command).status();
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

  static int hostname(ProgramCall call) {
    var options = new ToolOptions(call.arguments(), "s,short f,fqdn i,ip-address I");
    options.operands(0, 0);
    String name = call.machine().name();
    boolean address = options.has("i") || options.has("I");
    call.print(
        (address ? call.machine().network().resolve(name).getFirst() : name)
            + (options.has("I") ? " \n" : "\n"));
    return 0;
  }

  /** Opens a file in the editor of the page, which imitates neither vi nor nano. */
  static CompletableFuture<Integer> edit(ProgramCall call) {
    String path = new ToolOptions(call.arguments(), "").operands(1, 1).getFirst();
    String text = call.files().exists(path) ? ProgramCall.requireText(call.read(path)) : "";
    if (!call.files().isDirectory(path + "/..")) {
      throw new FileAccessException(path + ": its directory does not exist");
    }
    return TerminalMachine.of(call)
        .line()
        .edit(path, text)
        .thenApply(saved -> {
          saved.ifPresent(content -> call.files().write(FileChange.Kind.WRITE, path, content));
          return 0;
        });
  }
}
