package dev.swarmsim.simulator.run.steps;

import dev.swarmsim.simulator.base.text.Suggestions;
import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.scenario.Action;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Finds commands whose output format could never show a text under {@code lacks}, whatever the
 * cluster does. For example, {@code docker ps} without {@code -a} never shows "Exited".
 */
final class OutputForm {
  /** Shell syntax that hides a command's exit code: a pipe, or a final {@code true}. */
  private static final Pattern HIDES_EXIT =
      Pattern.compile("(?<!\\|)\\|(?!\\|)|(\\|\\||;) *true\\s*$");

  private static final Pattern LAST_GREP = Pattern.compile("(?<!\\|)\\|\\s*e?grep [^;&\n]*$");

  private static final Pattern VARIABLE = Pattern.compile("\\$\\{?(\\w+)");

  /** Lists of anything but nodes and events. */
  private static final Pattern TABLE =
      Pattern.compile(
          "(?<!\\S)(get (?!no\\b|ev)\\w+|(docker|container|service|stack) (ls|ps|services))\\b"
              + "(?!.*(yaml|json)(?!\\w))");

  private static final Pattern NODE = Pattern.compile("(?i)\\bnodes?(name)?\\b|nodename");

  /** The options with which a table of pods shows more than names, states and nodes. */
  static final String OTHER_FORMAT =
      " (-o|--output)[ =]?+(?!wide|name)| -L|--label-columns|--template";

  private static final List<String> STATES =
      List.of("Running", "Pending", "Terminating", "Completed", "CrashLoopBackOff", "Shutdown");

  /** What follows a key of JSON or YAML that has a plain value, as in {@code "Running": false}. */
  private static final String PLAIN_VALUE = "(\": *+|: ++)[^{]";

  /** Commands that print sentences, such as "0 unavailable", beside their columns. */
  private static final Pattern PRINTS_SENTENCES =
      Pattern.compile("kubectl .*\\b(describe|events?)\\b");

  /** The texts that name a container which does not run. */
  private static final String STOPPED = "(?i)(.* )?(exit(ed)?|created|dead)( .*)?";

  /** A form of a command, the texts that it cannot print, and the remedy. */
  private record Gap(Pattern command, Pattern texts, String remedy) {
    Gap(String command, String texts, String remedy) {
      this(Pattern.compile(command), Pattern.compile(texts), remedy);
    }
  }

  private static final List<Gap> GAPS =
      List.of(
          // Volumes have no ids, and a later docker may turn ids into names.
          new Gap(
              "\\bdocker (\\w+ )?(?<!volume )(ls|list|ps|services)(?= )[^|;&)\\n]*"
                  + " (-a?qa?|--quiet)(?!\\S)(?![^`]*(docker |\\$))",
              "(?![0-9a-z]{10,}$).*",
              "it prints only ids; remove -q"),
          new Gap(
              "^(shell )?docker (container )?(ps|ls)"
                  + "(?![^|]*( -\\w*[anl]|--all|--la|status=)|.*docker)",
              STOPPED,
              "it lists only running containers; add -a"),
          new Gap(
              "^(shell )?docker (container )?(ps|ls)(?!.*(--format|docker))",
              "(?i)running",
              "its table calls that state \"Up\""),
          new Gap(
              "^shell (docker (\\w+ )?(ls|ps|services)|kubectl get) [^;&>\\n]*(?<!2)>>? *[^\\s&;]+("
                  + " 2>\\S+)?$",
              ".*",
              "it writes the list to a file; remove the >"),
          new Gap(
              "docker (?!.*status=exited).*status=running", STOPPED, "it filters that state out"),
          new Gap(
              "kubectl get pvc(?!\\S)(?!.*kubectl)", "Released", "only a volume has that state"),
          new Gap(
              "kubectl get (deploy\\w*|rs|replicasets?|sts|statefulsets?|ds|daemonsets?)(?!\\S)"
                  + "(?!.*("
                  + OTHER_FORMAT
                  + "|kubectl))",
              "Running|Pending|Terminating|Completed|Evicted|Error|OOMKilled|\\w+BackOff|ErrImagePull",
              "its table has no states; list the pods"),
          new Gap(
              "(kubectl get|(service|stack|node) ps) (?!.*("
                  + OTHER_FORMAT
                  + "|--format)).*\\| *grep"
                  + " ['\"]?(running|pending|terminating|completed|shutdown)['\"]?(?!\\S| -i)",
              ".*",
              "grep looks for a state in small letters; begin it with a capital"),
          new Gap(
              "kubectl get [^|;]*(-o[ =]?|--output[ =])name(?!\\S)(?![^`]*(kubectl |\\$))",
              "[A-Z].*",
              "it prints only names"),
          new Gap(
              "^(shell )?kubectl get (po|pods?)\\b(?!.*(" + OTHER_FORMAT + "|kubectl))",
              "[a-z][\\w./-]*:.*|v?\\d+\\.\\d+(\\.\\d+)?",
              "its table has no images; use -o yaml"),
          new Gap(
              "^(shell )?kubectl get deploy\\w*\\b(?!.*( -o|--output|--template|kubectl))",
              "[a-z][\\w./-]*:.*",
              "its table has no images; add -o wide"),
          new Gap(
              "^(shell )?kubectl get (po|pods?)\\b(?!.*(" + OTHER_FORMAT + "|--show-l|kubectl))",
              "[a-z][\\w./-]*=.*",
              "its table has no labels; add --show-labels"));

  private OutputForm() {}

  /**
   * Returns why the output could not have had a text under {@code lacks}; empty if it could.
   *
   * @param variables the names under which earlier steps have saved their output
   */
  static Optional<String> whyItProvesNothing(
      Action.Command step, String printed, Collection<String> nodes, Set<String> variables) {
    String line = step.program() + " " + step.command().strip();
    boolean omitsNodes =
        TABLE.matcher(line).find()
            && !ListScope.hasNoRows(step, printed)
            && !NODE.matcher(line + " " + printed).find()
            && nodes.stream().noneMatch(printed::contains);
    for (String text : step.lacks()) {
      Optional<String> reason =
          GAPS.stream()
              .filter(gap -> gap.command.matcher(line).find() && gap.texts.matcher(text).matches())
              .findFirst()
              .map(Gap::remedy);
      reason = reason.or(() -> mistypedState(line)).or(() -> spelledOtherwise(line, text, printed));
      if (VARIABLE.matcher(text).results().anyMatch(one -> variables.contains(one.group(1)))) {
        reason = Optional.of("only a command replaces a variable; use grep in a shell step");
      } else if (omitsNodes && nodes.contains(text)) {
        reason = reason.or(() -> Optional.of("its list has no column of nodes"));
      }
      if (reason.isPresent()) {
        return reason.map(why -> "it could not show \"%s\", since %s".formatted(text, why));
      }
    }
    return Optional.empty();
  }

  private static Optional<String> mistypedState(String line) {
    return KnownNames.grepped(line)
        .filter(word -> STATES.stream().noneMatch(state -> state.contains(word)))
        .filter(word -> Character.isUpperCase(word.charAt(0)))
        // "Pulling" and "Warning" are close enough to a state to get a suggestion, but are not
        // typos. So the first two letters must match too.
        .flatMap(word ->
            Suggestions.nearest(word, STATES)
                .filter(state -> state.startsWith(word.substring(0, Math.min(2, word.length()))))
                .stream())
        .findFirst()
        .map("grep looks for no state that exists; did you mean: "::concat);
  }

  /**
   * Finds a text that the output has in another case, or without its spaces. It skips what names no
   * state: a heading such as READY, a key with a plain value, and a word inside a sentence.
   */
  private static Optional<String> spelledOtherwise(String command, String text, String printed) {
    String words = Pattern.quote(text).replace(" ", "\\E ?\\Q");
    String start = PRINTS_SENTENCES.matcher(command).find() ? "(?<![\\w-]|\\S )" : "(?<![\\w-])";
    var spelling = Pattern.compile("(?i)" + start + words + "(?![\\w-]|" + PLAIN_VALUE + ")");
    return printed
        .lines()
        .filter(line -> line.chars().anyMatch(Character::isLowerCase))
        .flatMap(line -> spelling.matcher(line).results())
        .map(MatchResult::group)
        .filter(found -> !found.equals(text.strip()))
        .findFirst()
        .map("it spells that \"%s\""::formatted);
  }

  static boolean endsWithGrep(Action.Command step) {
    return LAST_GREP.matcher(step.command().strip()).find();
  }

  /** Returns the error of a client in a shell's line, if the line hides its exit code. */
  static Optional<String> hiddenFailure(Action.Command step, CommandClient.Result client) {
    boolean hidden =
        step.shows().isEmpty()
            && client.exitCode() != 0
            && HIDES_EXIT.matcher(step.command()).find();
    return hidden
        ? client.stderr().strip().lines().findFirst().map("a command in it has failed: "::concat)
        : Optional.empty();
  }
}
