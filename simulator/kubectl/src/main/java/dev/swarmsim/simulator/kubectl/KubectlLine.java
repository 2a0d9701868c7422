package dev.swarmsim.simulator.kubectl;

import dev.swarmsim.simulator.base.text.GoDuration;
import dev.swarmsim.simulator.base.text.Suggestions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A command line, split into its command, flags, arguments and standard input. */
final class KubectlLine {
  private static final String GLOBAL_FLAGS =
      "namespace,n= context= kubeconfig= server,s= request-timeout= as= as-group= replayed= help,h";

  private final Map<String, List<String>> flags = new TreeMap<>();
  private final List<String> arguments = new ArrayList<>();
  private final Deque<String> rest;
  private final String stdin;
  private KubectlTable.Entry command = KubectlTable.HELP;

  private KubectlLine(List<String> words, String stdin) {
    this.stdin = stdin;
    this.rest = new ArrayDeque<>(words);
  }

  /** Parses the words after {@code kubectl}, or throws a {@link KubectlException}. */
  static KubectlLine parse(List<String> words) {
    boolean hasInput = words.size() >= 2 && words.get(words.size() - 2).equals("<<<");
    return hasInput ? parse(words.subList(0, words.size() - 2), words.getLast()) : parse(words, "");
  }

  /** Parses words among which {@code <<<} has no special meaning. */
  static KubectlLine parse(List<String> words, String stdin) {
    var line = new KubectlLine(words, stdin);
    while (!line.rest.isEmpty()) {
      String word = line.rest.remove();
      if (word.equals("--")) {
        break;
      } else if (word.startsWith("-") && word.length() > 1) {
        line.readFlag(word);
      } else if (line.arguments.isEmpty() && KubectlTable.takesSubcommand(line.command)) {
        line.command = KubectlTable.subcommand(line.command, word);
      } else {
        line.arguments.add(word);
      }
    }
    if (!line.rest.isEmpty() && !line.accepts("--")) {
      line.arguments.addAll(line.rest);
    }
    return line;
  }

  private Stream<String> declared() {
    return Stream.of((GLOBAL_FLAGS + " " + command.flags()).split(" +", -1))
        .filter(flag -> !flag.isEmpty());
  }

  private static List<String> names(String declared) {
    return List.of(declared.replace("=", "").split(",", -1));
  }

  private boolean accepts(String name) {
    return declared().anyMatch(flag -> names(flag).contains(name));
  }

  private void readFlag(String word) {
    boolean isLong = word.startsWith("--");
    String name = isLong ? word.substring(2).split("=", 2)[0] : word.substring(1, 2);
    String written = (isLong ? "--" : "-") + name;
    String tail = word.substring(written.length());
    String flag =
        declared()
            .filter(one -> names(one).indexOf(name) == (isLong ? 0 : 1))
            .findFirst()
            .orElseThrow(() -> isReal(written) ? unknown(written) : invented(written, word));
    String value;
    if (tail.startsWith("=")) {
      value = tail.substring(1);
    } else if (!flag.endsWith("=")) {
      value = "true";
      if (!tail.isEmpty()) {
        rest.push("-" + tail);
      }
    } else if (tail.isEmpty() && rest.isEmpty()) {
      throw misused(
          "flag needs an argument: " + (isLong ? written : "'%s' in %s".formatted(name, written)));
    } else {
      value = tail.isEmpty() ? rest.remove() : tail;
    }
    flags.computeIfAbsent(names(flag).getFirst(), _ -> new ArrayList<>()).add(value);
  }

  /** Before the name of a command is complete, the real kubectl takes the flags of any. */
  private boolean isReal(String flag) {
    if (!KubectlTable.takesSubcommand(command)) {
      return RealKubectl.hasFlag(command.name(), flag);
    }
    return RealKubectl.hasFlag("*", flag)
        || KubectlTable.allFlags()
            .anyMatch(one -> names(one).contains(flag.replaceFirst("^--?", "")));
  }

  /** Returns the error for a flag that only the real kubectl has. */
  KubectlException unknown(String flag) {
    return KubectlException.needsServe(
        "the flag %s for `%s`".formatted(flag, ("kubectl " + command.name()).strip()));
  }

  /** Returns the real kubectl's error for a flag that it does not have either. */
  private KubectlException invented(String flag, String word) {
    if (!flag.startsWith("--")) {
      return misused("unknown shorthand flag: '%s' in %s".formatted(flag.substring(1), word));
    }
    return new KubectlException(
        misused("unknown flag: " + flag).getMessage()
            + Suggestions.nearest(
                    flag, declared().map(one -> "--" + names(one).getFirst()).toList())
                .filter(near -> flag.matches("--.{4,}") && !near.equals("--replayed"))
                .map(near -> "\nswarmsim: did you mean " + near + "?")
                .orElse(""));
  }

  private KubectlException misused(String message) {
    return new KubectlException(
        "%s\nSee '%s --help' for usage.".formatted(message, ("kubectl " + command.name()).strip()));
  }

  KubectlTable.Entry command() {
    return command;
  }

  List<String> arguments() {
    return arguments;
  }

  /** Returns the words after {@code --}. */
  List<String> trailing() {
    return List.copyOf(rest);
  }

  String stdin() {
    return stdin;
  }

  boolean has(String flag) {
    return flags.containsKey(flag);
  }

  /** Replaces the value of a flag with a form that means the same. */
  void normalize(String flag, String value) {
    flags.put(flag, List.of(value));
  }

  /** Returns the value of each use of a flag. */
  List<String> all(String flag) {
    return flags.getOrDefault(flag, List.of());
  }

  /** Returns the values of a flag that also takes several with commas. */
  List<String> items(String flag) {
    return all(flag).stream().flatMap(value -> Stream.of(value.split(",", -1))).toList();
  }

  String text(String flag, String missing) {
    return has(flag) ? all(flag).getLast() : missing;
  }

  String text(String flag) {
    return text(flag, "");
  }

  String required(String flag) {
    if (!has(flag)) {
      throw new KubectlException("required flag(s) \"" + flag + "\" not set");
    }
    return text(flag);
  }

  boolean flag(String flag, boolean missing) {
    return parsed(flag, "1|0|[tTfF]|true|false|True|False|TRUE|FALSE", "strconv.ParseBool")
        .map(value -> value.matches("[1tT].*"))
        .orElse(missing);
  }

  boolean flag(String flag) {
    return flag(flag, false);
  }

  Optional<Long> number(String flag) {
    return parsed(flag, "[-+]?\\d{1,18}", "strconv.ParseInt").map(Long::valueOf);
  }

  private Optional<String> parsed(String flag, String pattern, String parser) {
    String value = text(flag);
    if (has(flag) && !value.matches(pattern)) {
      throw invalid(flag, "%s: parsing \"%s\": invalid syntax".formatted(parser, value));
    }
    return Optional.of(value).filter(_ -> has(flag));
  }

  /** Returns a duration; 0 if the flag is missing. */
  long nanos(String flag) {
    String value = text(flag, "0");
    return GoDuration.parse(
            flag.equals("request-timeout") && value.matches("\\d+") ? value + "s" : value)
        .orElseThrow(() ->
            invalid(
                flag,
                "time: %s duration \"%s\""
                    .formatted(value.matches("\\d+") ? "missing unit in" : "invalid", value)));
  }

  private KubectlException invalid(String flag, String problem) {
    return misused(
        "invalid argument \"%s\" for \"--%s\" flag: %s".formatted(text(flag), flag, problem));
  }

  void requireArguments(int count) {
    if (arguments.size() != count) {
      throw KubectlException.usage(
          "expected %d arguments, got %s".formatted(count, arguments), command.name());
    }
  }

  /** Returns the only argument, which names a new object. */
  String name() {
    if (arguments.size() != 1) {
      throw KubectlException.usage(
          "exactly one NAME is required, got " + arguments.size(), command.name());
    }
    return arguments.getFirst();
  }
}
