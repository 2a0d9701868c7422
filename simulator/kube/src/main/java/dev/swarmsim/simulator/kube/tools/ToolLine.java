package dev.swarmsim.simulator.kube.tools;

import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import dev.swarmsim.simulator.text.Suggestions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A parsed command line. Flags may stand anywhere, as with Go's cobra.
 *
 * @param flags the last value of each, or all of a list, joined by commas; {@code true} or {@code
 *     false} for a switch
 */
record ToolLine(ToolCommand command, List<String> operands, SortedMap<String, String> flags) {
  private static final Map<String, String> SHORT = Map.of("w", "write-out", "f", "force", "v", "v");

  /** Parses a line without the name of its program, or throws a {@link ToolException}. */
  static ToolLine parse(String program, String line) {
    List<ToolCommand> commands =
        ToolCommand.ALL.stream().filter(one -> one.nameWords().getFirst().equals(program)).toList();
    var words = new ArrayList<>(List.of(program));
    var flags = new TreeMap<String, String>();
    for (var rest = new ArrayDeque<>(split(line)); !rest.isEmpty(); ) {
      String word = rest.remove();
      if (word.matches("-h|--help") || (word.equals("help") && words.size() == 1)) {
        List<ToolCommand> meant =
            commands.stream().filter(one -> fits(one.nameWords(), words)).toList();
        return new ToolLine(
            ToolCommand.help(meant.isEmpty() ? commands : meant), List.of(), new TreeMap<>());
      } else if (word.length() > 1 && word.startsWith("-")) {
        if (words.size() > 1 && commands.stream().noneMatch(one -> fits(one.nameWords(), words))) {
          // The missing command is the cause, and not its flag.
          break;
        }
        readFlag(word, rest, commands, flags);
      } else {
        words.add(word);
      }
    }
    ToolCommand command = find(commands, words);
    for (String flag : flags.keySet()) {
      if (!command.hasSwitch(flag) && !command.takesValue(flag)) {
        throw unknownFlag(flag, List.of(command));
      }
    }
    return new ToolLine(
        command, List.copyOf(words.subList(command.nameWords().size(), words.size())), flags);
  }

  /** Returns whether one list of words begins with the other. */
  private static boolean fits(List<String> name, List<String> words) {
    int common = Math.min(name.size(), words.size());
    return name.subList(0, common).equals(words.subList(0, common));
  }

  private static List<String> split(String line) {
    try {
      return DockerCommandLine.parse(line);
    } catch (IllegalArgumentException malformed) {
      throw new ToolException(malformed.getMessage());
    }
  }

  private static void readFlag(
      String word, Deque<String> rest, List<ToolCommand> commands, Map<String, String> flags) {
    String written = word.startsWith("--") ? word.substring(2) : word.substring(1);
    String letter = written.isEmpty() ? "" : written.substring(0, 1);
    if (!word.startsWith("--")
        && SHORT.containsKey(letter)
        && !commands.getFirst().name().equals("etcd")) {
      String value = written.substring(1).replaceFirst("^=", "");
      written = SHORT.get(letter) + (value.isEmpty() ? "" : "=" + value);
    }
    String[] pair = written.split("=", 2);
    String name = pair[0];
    if (commands.stream().anyMatch(command -> command.takesValue(name))) {
      if (pair.length == 1 && rest.isEmpty()) {
        throw new ToolException("flag needs an argument: --" + name);
      }
      String value = pair.length == 2 ? pair[1] : rest.remove();
      if (commands.stream().anyMatch(command -> command.takesList(name))) {
        flags.merge(name, value, ToolLine::appended);
      } else {
        flags.put(name, value);
      }
    } else if (commands.stream().anyMatch(command -> command.hasSwitch(name))) {
      flags.put(name, Boolean.toString(pair.length == 1 || truth(name, pair[1])));
    } else {
      throw unknownFlag(name, commands);
    }
  }

  /** As in pflag's {@code StringSlice}, an empty value has no element. */
  private static String appended(String list, String more) {
    return list.isEmpty() || more.isEmpty() ? list + more : list + "," + more;
  }

  private static boolean truth(String flag, String value) {
    if (!value.matches("[01tfTF]|true|True|TRUE|false|False|FALSE")) {
      throw new ToolException(
          "invalid argument \"%s\" for \"--%s\" flag: use true or false".formatted(value, flag));
    }
    return value.matches("[1tT].*");
  }

  private static ToolException unknownFlag(String flag, List<ToolCommand> commands) {
    List<String> known =
        commands.stream()
            .flatMap(one -> one.flags().stream())
            .map(one -> "--" + one.replaceFirst("=.*", ""))
            .distinct()
            .toList();
    String hint =
        Suggestions.nearest("--" + flag, known)
            .map(meant -> "did you mean " + meant + "?")
            .orElse(
                known.isEmpty()
                    ? "it takes none"
                    : "swarmsim simulates " + String.join(", ", known));
    return new ToolException("unknown flag: --%s; %s".formatted(flag, hint));
  }

  private static ToolCommand find(List<ToolCommand> commands, List<String> words) {
    for (ToolCommand command : commands) {
      List<String> name = command.nameWords();
      if (words.size() >= name.size() && words.subList(0, name.size()).equals(name)) {
        return command;
      }
    }
    String program = words.getFirst();
    List<String> known =
        commands.stream().map(one -> one.name().substring(program.length() + 1)).toList();
    String given = String.join(" ", words.subList(1, Math.min(3, words.size())));
    String hint =
        given.matches("compact(ion)?( .*)?")
            ? "write the word compact alone, which drops all revisions but the newest"
            : Suggestions.nearest(given, known)
                .map(meant -> "did you mean \"" + meant + "\"?")
                .orElse("swarmsim simulates " + String.join(", ", known));
    throw new ToolException(
        "unknown command \"%s\" for \"%s\"; %s".formatted(given, program, hint));
  }

  boolean isOn(String flag) {
    return text(flag, "false").equals("true");
  }

  String text(String flag, String missing) {
    return flags.getOrDefault(flag, missing);
  }

  /** Parses the value of a flag that is a whole number from 0, with at most 15 digits. */
  static long wholeNumber(String flag, String text) {
    if (!text.matches("[0-9]{1,15}")) {
      throw new ToolException(
          "invalid argument \"%s\" for \"--%s\" flag: use a whole number of at most 15 digits"
              .formatted(text, flag));
    }
    return Long.parseLong(text);
  }

  /** Returns the only operand, or throws the given error. */
  String operand(String error) {
    if (operands.size() != 1) {
      throw new ToolException(error, ToolException.BAD_ARGUMENTS);
    }
    return operands.getFirst();
  }

  /** Throws if the line has an operand. */
  void requireNoOperand() {
    if (!operands.isEmpty()) {
      throw new ToolException(
          "%s takes no argument, not \"%s\"".formatted(command.name(), operands.getFirst()),
          ToolException.BAD_ARGUMENTS);
    }
  }

  /** Returns the given flags that have no effect in the simulation. */
  List<String> unused() {
    return flags.keySet().stream()
        .filter(flag -> command.unused().contains(flag) || command.unused().contains(flag + "="))
        .map(flag -> "--" + flag)
        .toList();
  }
}
