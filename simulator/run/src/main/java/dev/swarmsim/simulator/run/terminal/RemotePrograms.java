package dev.swarmsim.simulator.run.terminal;

import dev.swarmsim.simulator.container.shell.FileAccessException;
import dev.swarmsim.simulator.container.shell.FileTree;
import dev.swarmsim.simulator.container.shell.ProgramCall;
import dev.swarmsim.simulator.container.shell.Script;
import dev.swarmsim.simulator.container.shell.ShellLine;
import dev.swarmsim.simulator.container.shell.ShellState;
import dev.swarmsim.simulator.container.tool.ToolOptions;
import dev.swarmsim.simulator.container.utility.Copy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** {@code ssh} and {@code scp} between the machines. They need no key, and every user is root. */
final class RemotePrograms {
  static final long CONNECT_TIMEOUT_NANOS = 10_000_000_000L;

  private static final int SSH_FAILED = 255;
  private static final Pattern REMOTE_PATH = Pattern.compile("([^/:]+):(.*)");

  /** The options that only concern keys, prompts and terminals. */
  private static final String HARMLESS = "i= o= q t T A ";

  private RemotePrograms() {}

  static CompletableFuture<Integer> ssh(ProgramCall call) {
    var options = ToolOptions.beforeCommand(call.arguments(), HARMLESS + "l= n");
    List<String> words = options.operands(1, Integer.MAX_VALUE);
    String command = String.join(" ", words.subList(1, words.size()));
    return connect(
        call,
        options,
        words.getFirst(),
        (remote, state) -> {
          if (command.isEmpty()) {
            return logIn(call, remote, state);
          }
          // Like the real ssh, it takes all input, even if the command reads none.
          String input = call.hasInput() && !options.has("n") ? call.input() : "";
          Script script = ShellLine.read(command);
          return (call.hasInput()
                  ? call.spawn(remote, state, script, input)
                  : call.spawn(remote, state, script))
              .status();
        });
  }

  /** Opens a shell on a machine, which reads the call's input or else the terminal. */
  static CompletableFuture<Integer> logIn(
      ProgramCall call, TerminalMachine target, ShellState state) {
    if (call.hasInput()) {
      return call.spawn(target, state, ShellLine.read(call.input())).status();
    }
    String from = call.machine().name();
    call.enter(target, () -> target.logins().logIn(state, from, Optional.empty()));
    return CompletableFuture.completedFuture(0);
  }

  private static CompletableFuture<Integer> connect(
      ProgramCall call,
      ToolOptions options,
      String destination,
      BiFunction<TerminalMachine, ShellState, CompletableFuture<Integer>> work) {
    for (String option : options.all("o")) {
      ToolOptions.require(
          option.matches("(?i)(StrictHostKeyChecking|UserKnownHostsFile|BatchMode|LogLevel)[= ].*"),
          "-o " + option);
    }
    TerminalMachine local = TerminalMachine.of(call);
    local.line().usedShell();
    String host = destination.substring(destination.indexOf('@') + 1);
    String user =
        options
            .text("l")
            .orElse(
                destination.contains("@")
                    ? destination.substring(0, destination.indexOf('@'))
                    : "root");
    Optional<TerminalMachine> found = local.find(host);
    if (found.isEmpty()) {
      List<String> names = local.cluster().infrastructure().names();
      throw new IllegalArgumentException(
          "%s is no machine of this cluster, which has %s%s"
              .formatted(
                  host,
                  String.join(", ", names.subList(0, Math.min(9, names.size()))),
                  names.size() > 9 ? " and more" : ""));
    }
    TerminalMachine remote = found.get();
    if (!local.reaches(remote)) {
      return call.sleep(CONNECT_TIMEOUT_NANOS)
          .thenApply(_ -> {
            call.printError(timedOut(host) + "\n");
            return SSH_FAILED;
          });
    }
    return work.apply(remote, shellOf(user, remote, call));
  }

  static String timedOut(String host) {
    return "ssh: connect to host %s port 22: Connection timed out".formatted(host);
  }

  /** Runbooks name the home directory of a user, so each user gets one. */
  private static ShellState shellOf(String user, TerminalMachine remote, ProgramCall call) {
    if (user.equals("root")) {
      return remote.logins().fresh();
    }
    ToolOptions.require(user.matches("\\w[\\w.-]*"), "the user \"%s\"".formatted(user));
    String home = "/home/" + user;
    ShellState state =
        remote.logins().fresh(Map.of("HOME", home, "LOGNAME", user, "USER", user), home);
    FileTree files = call.filesOf(remote, state);
    if (!files.exists(home)) {
      files.makeDirectory(home);
      call.note(
          "%s is root on %s, with the home directory %s".formatted(user, remote.name(), home));
    }
    return state;
  }

  static CompletableFuture<Integer> scp(ProgramCall call) {
    var options = new ToolOptions(call.arguments(), HARMLESS + "r p");
    List<String> operands = options.operands(2, Integer.MAX_VALUE);
    List<String> sources = operands.subList(0, operands.size() - 1);
    List<String> hosts =
        operands.stream()
            .map(RemotePrograms::host)
            .distinct()
            .filter(host -> !host.isEmpty())
            .toList();
    ToolOptions.require(hosts.size() == 1, "a copy that does not name exactly one other machine");
    TerminalMachine local = TerminalMachine.of(call);
    return connect(
        call,
        options,
        hosts.getFirst(),
        (remote, state) -> {
          FileTree far = call.filesOf(remote, state);
          Function<String, FileTree> files =
              operand -> host(operand).isEmpty() ? call.files() : far;
          FileTree to = files.apply(operands.getLast());
          String target = path(operands.getLast());
          if (sources.size() > 1 && !to.isDirectory(target)) {
            throw new FileAccessException(target + ": Not a directory");
          }
          return Programs.withState(
              List.of(local, remote),
              () -> {
                for (String source : sources) {
                  ToolOptions.require(
                      host(source).isEmpty() || !source.matches(".*[*?{].*"),
                      "a pattern on the other machine");
                  SortedMap<String, String> entries =
                      Copy.read(files.apply(source), path(source), options.has("r"));
                  Copy.write(to, Copy.destination(to, path(source), target), entries);
                }
                return CompletableFuture.completedFuture(0);
              });
        });
  }

  private static String host(String operand) {
    Matcher remote = REMOTE_PATH.matcher(operand);
    return remote.matches() ? remote.group(1) : "";
  }

  private static String path(String operand) {
    Matcher remote = REMOTE_PATH.matcher(operand);
    return remote.matches() ? remote.group(2).replaceFirst("^(~(?=/|$)|$)", ".") : operand;
  }
}
