package dev.swarmsim.simulator.kube.tools;

import dev.swarmsim.simulator.base.text.Suggestions;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A parsed command line. Flags may stand anywhere, as with Go's cobra.
 *
 * @param flags the last value of each, or all of a list, joined by commas; {@code true} or {@code
 *     false} for a switch
 */
record ToolLine(ToolCommand command, List<String> operands, SortedMap<String, String> flags) {
  /** Begins the line after a real error that suggests a correction. */
  static final String HINT = "\nswarmsim: ";

  private static final Map<String, String> SHORT = Map.of("w", "write-out", "f", "force", "v", "v");

  /** Parses a line without the name of its program, or throws a {@link ToolException}. */
  static ToolLine parse(String program, String line) {
    List<ToolCommand> commands =
        ToolCommand.ALL.stream().filter(one -> one.nameWords().getFirst().equals(program)).toList();
    var words = new ArrayList<>(List.of(program));
    var flags = new TreeMap<String, String>();
    var spellings = new TreeMap<String, String>();
    for (var rest = new ArrayDeque<>(split(line)); !rest.isEmpty(); ) {
      String word = rest.remove();
      if (word.matches("-h|--help") || (word.equals("help") && words.size() == 1)) {
        List<ToolCommand> meant =
            commands.stream().filter(one -> fits(one.nameWords(), words)).toList();
        return new ToolLine(
            ToolCommand.help(meant.isEmpty() ? commands : meant), List.of(), new TreeMap<>());
      } else if (word.length() > 1 && word.startsWith("-")) {
        // A group of etcd's tools reads flags even after an unknown command.
        List<String> name = program.equals("kubeadm") ? words : words.stream().limit(2).toList();
        if (commands.stream().noneMatch(one -> fits(one.nameWords(), name))) {
          // The missing command is the cause, and not its flag.
          break;
        }
        spellings.put(readFlag(word, rest, commands, flags), word);
      } else {
        words.add(word);
      }
    }
    ToolCommand command = find(commands, words, spellings);
    for (String flag : flags.keySet()) {
      if (!command.hasFlag(flag)) {
        throw unknownFlag(flag, spellings.get(flag), command);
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

  /** Returns the name of the flag; a dash and its letter for an unknown shorthand. */
  private static String readFlag(
      String word, Deque<String> rest, List<ToolCommand> commands, Map<String, String> flags) {
    String written = word.startsWith("--") ? word.substring(2) : word.substring(1);
    String letter = written.isEmpty() ? "" : written.substring(0, 1);
    if (!word.startsWith("--") && !commands.getFirst().name().equals("etcd")) {
      String value = written.substring(1).replaceFirst("^=", "");
      written = SHORT.getOrDefault(letter, "-" + letter) + (value.isEmpty() ? "" : "=" + value);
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
      // As cobra does, take the next word for its value. The command decides on the error.
      flags.put(name, "");
      if (pair.length == 1
          && !RealTools.isSwitch(name)
          && !rest.isEmpty()
          && !rest.element().startsWith("-")) {
        rest.remove();
      }
    }
    return name;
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

  /** Returns a gap for a real flag, and otherwise the real program's error. */
  private static ToolException unknownFlag(String flag, String word, ToolCommand command) {
    List<String> known =
        command.flags().stream().map(one -> "--" + one.replaceFirst("=.*", "")).toList();
    if (RealTools.hasFlag(command, flag)) {
      return ToolException.lacking(
          "swarmsim does not simulate the flag %s of %s; it has %s"
              .formatted(
                  word.split("=", 2)[0],
                  command.name(),
                  known.isEmpty() ? "none" : String.join(", ", known)));
    }
    String hint = hint("--" + flag, known);
    if (command.name().equals("etcd")) {
      return new ToolException("flag provided but not defined: -" + flag + hint, 2);
    }
    return new ToolException(
        word.startsWith("--")
            ? "unknown flag: --" + flag + hint
            : "unknown shorthand flag: '%s' in %s".formatted(word.substring(1, 2), word));
  }

  private static String hint(String given, List<String> known) {
    return Suggestions.nearest(given, known)
        .map(meant -> HINT + "did you mean " + meant + "?")
        .orElse("");
  }

  private static ToolCommand find(
      List<ToolCommand> commands, List<String> words, Map<String, String> spellings) {
    Optional<String> real = RealTools.command(words);
    if (real.isPresent()) {
      throw unsimulated(real.get());
    }
    for (ToolCommand command : commands) {
      if (words.size() >= command.nameWords().size() && fits(command.nameWords(), words)) {
        return command;
      }
    }
    int valid = words.size();
    while (!beginsAny(commands, String.join(" ", words.subList(0, valid)) + " ")) {
      valid--;
    }
    String group = String.join(" ", words.subList(0, valid));
    String word = valid < words.size() ? words.get(valid) : "";
    boolean ofEtcd = !words.getFirst().equals("kubeadm");
    // A group of kubeadm may be a command too, and etcd's tools take abbreviations.
    if (ofEtcd ? !word.isEmpty() && beginsAny(commands, group + " " + word) : word.isEmpty()) {
      throw unsimulated(String.join(" ", words));
    }
    String hint =
        hint(
            String.join(" ", words.subList(0, Math.min(3, words.size()))),
            commands.stream().map(ToolCommand::name).toList());
    // Within a group, etcd's tools print its help and succeed, if all its commands have the flags.
    boolean printsHelp = ofEtcd && (valid > 1 || word.isEmpty());
    for (ToolCommand command : commands) {
      for (String flag : spellings.keySet()) {
        boolean invented = !command.hasFlag(flag) && !RealTools.hasFlag(command, flag);
        if (printsHelp && invented && command.name().startsWith(group + " ")) {
          throw unknownFlag(flag, spellings.get(flag), command);
        }
      }
    }
    throw new ToolException(
        "unknown command \"%s\" for \"%s\"%s".formatted(word, group, hint), printsHelp ? 0 : 1);
  }

  private static boolean beginsAny(List<ToolCommand> commands, String start) {
    return commands.stream().anyMatch(command -> command.name().startsWith(start));
  }

  private static ToolException unsimulated(String command) {
    String advice =
        command.matches("etcdctl compact(ion)?")
            ? "write the word compact alone, which drops all revisions but the newest"
            : command.split(" ", 2)[0] + " --help lists what it has";
    return ToolException.lacking("swarmsim does not simulate " + command + "; " + advice);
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
