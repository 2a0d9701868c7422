package dev.swarmsim.simulator.container.tool;

import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Parses a tool's arguments as {@code getopt_long} does. */
public final class ToolOptions {
  private final Map<String, List<String>> values = new TreeMap<>();
  private final List<String> operands = new ArrayList<>();
  private final List<String> known;
  private final Consumer<String> onOption;

  /**
   * Parses arguments.
   *
   * @param table the options, as in {@code "s,silent o,output="}; {@code =} marks one with a value.
   *     An option is read by its first name
   */
  public ToolOptions(List<String> arguments, String table) {
    this(arguments, table, false, _ -> {});
  }

  /** Like the constructor, for a program whose first operand begins another command. */
  public static ToolOptions beforeCommand(List<String> arguments, String table) {
    return new ToolOptions(arguments, table, true, _ -> {});
  }

  /** Rewrites a first word such as {@code -5} as the option that it abbreviates. */
  public static List<String> withNumberAs(String option, List<String> arguments) {
    var words = new ArrayList<>(arguments);
    if (!words.isEmpty() && words.getFirst().matches("-[0-9]+")) {
      words.set(0, option + words.getFirst().substring(1));
    }
    return words;
  }

  /**
   * Parses arguments.
   *
   * @param endsAtOperand whether the first operand begins another command
   * @param onOption receives each option as it is spelled, and may throw to reject it
   */
  public ToolOptions(
      List<String> arguments, String table, boolean endsAtOperand, Consumer<String> onOption) {
    this.onOption = onOption;
    known = List.of(table.split(" ", -1));
    var rest = new ArrayDeque<>(arguments);
    while (!rest.isEmpty()) {
      String word = rest.remove();
      if (word.equals("--")) {
        operands.addAll(rest);
        rest.clear();
      } else if (word.startsWith("--")) {
        String[] parts = word.substring(2).split("=", 2);
        take(parts[0], parts.length == 2 ? parts[1] : "", rest);
      } else if (word.startsWith("-") && word.length() > 1) {
        int at = 1;
        while (at < word.length()
            && !take(word.substring(at, at + 1), word.substring(at + 1), rest)) {
          at++;
        }
      } else {
        operands.add(word);
        if (endsAtOperand) {
          operands.addAll(rest);
          rest.clear();
        }
      }
    }
  }

  /** Records an option and returns whether it has a value. */
  private boolean take(String name, String attached, Deque<String> rest) {
    String written =
        spelled(name) + (name.length() > 1 && !attached.isEmpty() ? "=" + attached : "");
    onOption.accept(written);
    for (String option : known) {
      List<String> names = List.of(option.replace("=", "").split(",", -1));
      if (names.contains(name)) {
        boolean hasValue = option.endsWith("=");
        String value = hasValue && attached.isEmpty() ? rest.poll() : attached;
        require(value != null, spelled(name) + " without a value");
        values.computeIfAbsent(names.getFirst(), _ -> new ArrayList<>()).add(value);
        return hasValue;
      }
    }
    throw UnsupportedArgumentsException.ofOption(written);
  }

  private static String spelled(String name) {
    return (name.length() == 1 ? "-" : "--") + name;
  }

  /** Throws an {@link UnsupportedArgumentsException} that names the argument. */
  public static void require(boolean supported, String argument) {
    if (!supported) {
      throw new UnsupportedArgumentsException(argument);
    }
  }

  public static int count(String text) {
    require(text.matches("[0-9]{1,9}"), "the number " + text);
    return Integer.parseInt(text);
  }

  public boolean has(String name) {
    return values.containsKey(name);
  }

  public List<String> all(String name) {
    return values.getOrDefault(name, List.of());
  }

  public Optional<String> text(String name) {
    return Optional.ofNullable(values.get(name)).map(List::getLast);
  }

  /** Reads a number of seconds; empty if it is absent or zero. */
  public Optional<Long> nanos(String name) {
    return text(name)
        .map(seconds -> {
          require(seconds.matches("[0-9]{1,6}(\\.[0-9]+)?|\\.[0-9]+"), seconds);
          return new BigDecimal(seconds).movePointRight(9).longValue();
        })
        .filter(nanos -> nanos > 0);
  }

  public List<String> operands() {
    return operands;
  }

  public List<String> operands(int min, int max) {
    require(operands.size() >= min, "a call with too few arguments");
    require(
        operands.size() <= max, "the argument " + (operands.isEmpty() ? "" : operands.getLast()));
    return operands;
  }
}
