package dev.swarmsim.simulator.cluster.terminal;

import dev.swarmsim.simulator.container.shell.ScriptCommands;
import dev.swarmsim.simulator.container.shell.ShellLine;
import dev.swarmsim.simulator.machine.CommandClient;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tells whether the result of a client depends on something that is not simulated. */
final class ClientLimits {
  /**
   * Finds an error that the real program does not have. It may come from a server or a container,
   * as text. The real image may have a program that a simulated container does not find.
   */
  private static final Pattern ERROR =
      Pattern.compile(
          "swarmsim(?: does not| simulates|'s built-in|'s shell|: (?:the terminal|a command)"
              + " cannot)|has no internet|unsupported shell syntax|executable file not found|^sh:"
              + " .*: not found|unknown command .* for \"(?:etcd|kubeadm)|unknown flag: \\S+; ");

  private static final Pattern SHELL = Pattern.compile("(?:.*/)?(?:ba|a)?sh");

  private static final Pattern SYSTEM_PATH =
      Pattern.compile(
          "(?<![\\w/.:])/(?:etc|proc|sys|(?:usr/(?:local/)?)?(?:s?bin|lib))\\b(?!/\\w*sh\\b)[\\w/.-]*");

  /** Finds a part of a script after which neither output nor exit code shows a missing file. */
  private static final Pattern HIDES_FAILURE = Pattern.compile("(?:\\btest|\\[) +[-!]|2>");

  private ClientLimits() {}

  /**
   * Returns what a command that has ended would have needed, as a sentence.
   *
   * @param staticPods whether etcd has a pod, which reports by itself what it cannot run
   */
  static Optional<String> reachedBy(
      String client, List<String> words, CommandClient.Result result, boolean staticPods) {
    if (result.exitCode() == ShellLine.INTERRUPTED) {
      return Optional.empty();
    }
    boolean kubectl = client.equals("kubectl");
    Optional<String> error = result.exitCode() == 0 ? Optional.empty() : error(result);
    boolean inEtcd =
        staticPods
            && kubectl
            && words.contains("exec")
            && beforeCommand(true, words).stream()
                .anyMatch(word -> word.matches("(pods?/)?etcd-.*"));
    if (inEtcd || !waitsForContainer(kubectl, words)) {
      return error;
    }
    return commandsInContainer(kubectl, words)
        .filter(name -> !name.matches("tar|mount|.*[$&/].*") && !ScriptCommands.isImplemented(name))
        .findFirst()
        .map(name -> "no container runs " + name)
        .or(() -> error)
        .or(() -> missingSystemFile(words, result));
  }

  /** A container lacks the files of its image, so a command that misses one may be wrong. */
  private static Optional<String> missingSystemFile(
      List<String> words, CommandClient.Result result) {
    Matcher path = SYSTEM_PATH.matcher(String.join(" ", words));
    boolean misses =
        result.stderr().contains("No such file")
            || (result.exitCode() != 0 && words.contains("test"))
            || words.stream().anyMatch(word -> HIDES_FAILURE.matcher(word).find());
    return misses && path.find()
        ? Optional.of("a real container may have " + path.group())
        : Optional.empty();
  }

  /** Docker prints the error of an exec that cannot start on standard output. */
  private static Optional<String> error(CommandClient.Result result) {
    return (result.exitCode() == 126 ? result.output() : result.stderr())
        .lines()
        .filter(line -> !line.regionMatches(true, 0, "warning", 0, 7))
        .filter(line -> ERROR.matcher(line).find())
        .findFirst();
  }

  private static boolean waitsForContainer(boolean kubectl, List<String> words) {
    List<String> own = beforeCommand(kubectl, words);
    boolean attached =
        kubectl
            ? own.stream().anyMatch(word -> word.matches("-t?it?|--(stdin|attach)(=true)?"))
            : own.stream().noneMatch(word -> word.matches("-[it]*d[it]*|--detach(=true)?"));
    String verb =
        own.stream().filter(word -> word.matches("create|exec|run|update")).findFirst().orElse("");
    return verb.equals("exec") || (verb.equals("run") && attached);
  }

  /**
   * Returns the names of the commands that a client runs in a container. The script there may hide
   * that one is missing, and a pod assumes that it succeeds.
   */
  private static Stream<String> commandsInContainer(boolean kubectl, List<String> words) {
    List<String> own = beforeCommand(kubectl, words);
    List<String> command =
        words.subList(Math.min(words.size(), own.size() + (kubectl ? 1 : 0)), words.size());
    if (command.isEmpty() || !SHELL.matcher(command.getFirst()).matches()) {
      // Flags are arguments for the program of the image.
      return command.stream().limit(1).filter(name -> !name.startsWith("-"));
    }
    return command.stream()
        .dropWhile(word -> !word.matches("-\\w*c"))
        .skip(1)
        .limit(1)
        .filter(script -> ShellLine.problem(script).isEmpty())
        .flatMap(script -> ScriptCommands.withSubstitutions(ShellLine.read(script)))
        .map(List::getFirst);
  }

  /** Docker has no mark before the command, but reports a missing one unless a shell runs it. */
  private static List<String> beforeCommand(boolean kubectl, List<String> words) {
    return words.stream()
        .takeWhile(word -> kubectl ? !word.equals("--") : !SHELL.matcher(word).matches())
        .toList();
  }
}
