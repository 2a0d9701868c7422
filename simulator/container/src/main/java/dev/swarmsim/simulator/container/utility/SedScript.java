package dev.swarmsim.simulator.container.utility;

import dev.swarmsim.simulator.base.bounded.GoRegexp;
import dev.swarmsim.simulator.container.shell.ChargedText;
import dev.swarmsim.simulator.container.shell.ProgramCall;
import dev.swarmsim.simulator.container.tool.Escapes;
import dev.swarmsim.simulator.container.tool.PosixRegexp;
import dev.swarmsim.simulator.container.tool.ToolOptions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A script of GNU sed with the commands {@code s d p q a i c} and blocks. An address is a line
 * number, {@code $} or a regular expression; a range may end with {@code +N}.
 */
final class SedScript {
  private static final int MAX_SCRIPT_CHARACTERS = 10_000;

  private static final int MAX_COMMANDS = 50;

  /** The state of one run over a text. */
  private static final class Run {
    private final ChargedText output;
    private final StringBuilder appended = new StringBuilder();

    /** The line in which each open range began, by the position of its command. */
    private final Map<Integer, Integer> ranges = new HashMap<>();

    private String line = "";
    private int number;
    private boolean last;
    private boolean deleted;
    private boolean quits;

    /** Whether the input's last line has no line feed. */
    private boolean unterminated;

    /** Whether such a line was written last. Any further output ends it first. */
    private boolean open;

    Run(ChargedText output) {
      this.output = output;
    }

    void write(String text) {
      output.add(open && !text.isEmpty() ? "\n" : "").add(text);
      open &= text.isEmpty();
    }

    void writeLine() {
      output.add(open ? "\n" : "").add(line);
      open = last && unterminated;
      output.add(open ? "" : "\n");
    }
  }

  private final ProgramCall call;

  private final String text;
  private final boolean extended;
  private final boolean quiet;
  private final List<Consumer<Run>> commands;
  private int at;
  private int count;
  private boolean hasQuit;

  SedScript(ProgramCall call, String text, boolean extended, boolean quiet) {
    this.call = call;
    ToolOptions.require(text.length() <= MAX_SCRIPT_CHARACTERS, "a script of this length");
    this.text = text;
    this.extended = extended;
    this.quiet = quiet;
    this.commands = block();
    require(at == text.length());
  }

  String apply(String input) {
    var run = new Run(call.newText());
    run.unterminated = !input.endsWith("\n");
    List<String> lines = call.lines(input);
    for (int i = 0; i < lines.size() && !run.quits; i++) {
      run.line = lines.get(i);
      run.number++;
      run.last = i + 1 == lines.size();
      run.deleted = false;
      perform(commands, run);
      if (!run.deleted && !quiet) {
        run.writeLine();
      }
      run.write(run.appended.toString());
      run.appended.setLength(0);
    }
    hasQuit |= run.quits;
    return run.output.toString();
  }

  boolean hasQuit() {
    return hasQuit;
  }

  private static void perform(List<Consumer<Run>> block, Run run) {
    for (int i = 0; i < block.size() && !run.deleted && !run.quits; i++) {
      block.get(i).accept(run);
    }
  }

  private void require(boolean supported) {
    ToolOptions.require(
        supported,
        "the script \"%s\", at character %d,".formatted(text, Math.min(at + 1, text.length())));
  }

  private String take(String pattern) {
    Matcher found = Pattern.compile(pattern).matcher(text).region(at, text.length());
    String taken = found.lookingAt() ? found.group() : "";
    at += taken.length();
    return taken;
  }

  private List<Consumer<Run>> block() {
    var block = new ArrayList<Consumer<Run>>();
    for (take("[\\s;]*"); at < text.length() && text.charAt(at) != '}'; take("[\\s;]*")) {
      require(++count <= MAX_COMMANDS);
      int id = at;
      Predicate<Run> selected = selection(id);
      boolean negated = take(" *!? *").contains("!");
      Consumer<Run> command = command(id);
      block.add(run -> {
        if (selected.test(run) != negated) {
          command.accept(run);
        }
      });
      take("[ \\t]*");
      require(at == text.length() || ";\n}".indexOf(text.charAt(at)) >= 0);
    }
    return block;
  }

  private Predicate<Run> selection(int id) {
    Optional<Predicate<Run>> first = address();
    if (first.isEmpty() || take(" *, *").isEmpty()) {
      return first.orElse(_ -> true);
    }
    String number = take("\\+?\\d{1,9}");
    Optional<Predicate<Run>> end = number.isEmpty() ? address() : Optional.empty();
    require(end.isPresent() || !number.isEmpty());
    return run -> {
      if (!run.ranges.containsKey(id) && !first.get().test(run)) {
        return false;
      }
      int began = run.ranges.computeIfAbsent(id, _ -> run.number);
      boolean ends =
          end.isPresent()
              ? run.last || (run.number > began && end.get().test(run))
              : run.number >= Integer.parseInt(number) + (number.startsWith("+") ? began : 0);
      if (ends) {
        run.ranges.remove(id);
      }
      return true;
    };
  }

  private Optional<Predicate<Run>> address() {
    String token = take("[1-9]\\d{0,8}|[$/]");
    if (token.equals("/")) {
      GoRegexp pattern = regexp(delimited('/'), '/', !take("I").isEmpty());
      return Optional.of(run -> pattern.occursIn(run.line));
    } else if (token.equals("$")) {
      return Optional.of(run -> run.last);
    }
    return token.isEmpty()
        ? Optional.empty()
        : Optional.of(run -> run.number == Integer.parseInt(token));
  }

  private Consumer<Run> command(int id) {
    String letter = take("[sdpqaic{]");
    require(!letter.isEmpty());
    String lines = letter.matches("[aic]") ? lines() : "";
    return switch (letter) {
      case "s" -> substitution();
      case "d" -> run -> run.deleted = true;
      // BusyBox ends the line even if the input does not.
      case "p" -> call.isGnu() ? Run::writeLine : run -> run.write(run.line + "\n");
      case "q" -> run -> run.quits = true;
      case "a" -> run -> run.appended.append(lines);
      case "i" -> run -> run.write(lines);
      case "c" ->
          run -> {
            run.write(run.ranges.containsKey(id) ? "" : lines);
            run.deleted = true;
          };
      default -> {
        List<Consumer<Run>> block = block();
        require(!take("}").isEmpty());
        yield run -> perform(block, run);
      }
    };
  }

  /** Reads the text of {@code a}, {@code i} or {@code c}. A backslash keeps its leading blanks. */
  private String lines() {
    take("[ \\t]*(\\\\\n?)?");
    var lines = new StringBuilder();
    for (; at < text.length() && text.charAt(at) != '\n'; at++) {
      boolean escaped = text.charAt(at) == '\\' && at + 1 < text.length();
      lines.append(escaped ? unescaped(text.charAt(++at)) : text.charAt(at));
    }
    require(!lines.isEmpty());
    return lines.append('\n').toString();
  }

  private char unescaped(char letter) {
    require(!Character.isLetter(letter) || letter == 'n' || letter == 't');
    return letter == 'n' ? '\n' : letter == 't' ? '\t' : letter;
  }

  private String delimited(char delimiter) {
    int start = at;
    while (at < text.length() && text.charAt(at) != delimiter) {
      at += text.charAt(at) == '\\' ? 2 : 1;
    }
    require(at < text.length());
    return text.substring(start, at++);
  }

  private GoRegexp regexp(String pattern, char delimiter, boolean ignoresCase) {
    require(!pattern.isEmpty());
    String plain =
        Pattern.compile("\\\\.")
            .matcher(pattern)
            .replaceAll(escape -> {
              char letter = escape.group().charAt(1);
              boolean replaced = letter == delimiter || "ntr".indexOf(letter) >= 0;
              String meaning =
                  letter == delimiter
                      ? "" + letter
                      : Escapes.translate(replaced ? escape.group() : "", false);
              return Matcher.quoteReplacement(replaced ? meaning : escape.group());
            });
    return PosixRegexp.compile(plain, ignoresCase, extended);
  }

  private Consumer<Run> substitution() {
    require(at < text.length());
    char delimiter = text.charAt(at++);
    String expression = delimited(delimiter);
    String written = delimited(delimiter);
    String flags = take("[gpiI]*([1-9]\\d{0,3})?[gpiI]*");
    GoRegexp pattern = regexp(expression, delimiter, flags.matches(".*[iI].*"));
    List<Function<List<String>, String>> replacement = replacement(written, pattern.groupCount());
    int first = flags.matches(".*\\d.*") ? Integer.parseInt(flags.replaceAll("\\D", "")) - 1 : 0;
    return run -> {
      ChargedText line = call.newText();
      var from = new AtomicInteger();
      var seen = new AtomicInteger();
      pattern.forEachMatch(
          run.line,
          match -> {
            if (seen.getAndIncrement() < first) {
              return true;
            }
            line.add(
                run.line.substring(
                    from.getAndSet(match.start() + match.groups().getFirst().length()),
                    match.start()));
            replacement.forEach(part -> line.add(part.apply(match.groups())));
            return flags.contains("g");
          });
      if (seen.get() > first) {
        run.line = line.add(run.line.substring(from.get())).toString();
        if (flags.contains("p")) {
          run.writeLine();
        }
      }
    };
  }

  private List<Function<List<String>, String>> replacement(String written, int groups) {
    var parts = new ArrayList<Function<List<String>, String>>();
    for (int i = 0; i < written.length(); i++) {
      boolean escaped = written.charAt(i) == '\\';
      char next = written.charAt(escaped ? ++i : i);
      if (escaped ? Character.isDigit(next) : next == '&') {
        int group = escaped ? next - '0' : 0;
        require(group <= groups);
        parts.add(match -> match.get(group));
      } else {
        String literal = String.valueOf(escaped ? unescaped(next) : next);
        parts.add(_ -> literal);
      }
    }
    return parts;
  }
}
