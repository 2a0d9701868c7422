package dev.swarmsim.simulator.container.utility;

import dev.swarmsim.simulator.base.bounded.GoRegexp;
import dev.swarmsim.simulator.container.shell.ChargedText;
import dev.swarmsim.simulator.container.shell.FileAccessException;
import dev.swarmsim.simulator.container.shell.ProgramCall;
import dev.swarmsim.simulator.container.tool.Escapes;
import dev.swarmsim.simulator.container.tool.PosixRegexp;
import dev.swarmsim.simulator.container.tool.ToolOptions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The part of {@code awk} that selects lines and prints their fields.
 *
 * <p>A pattern is {@code BEGIN}, {@code END}, or regular expressions and comparisons joined by
 * {@code &&} and {@code ||}. An action has {@code print}, {@code next} and {@code exit}. A value
 * joins fields, strings, whole numbers, {@code NF}, {@code NR} and the variables of {@code -v}.
 * Anything else is unsupported.
 */
final class Awk {

  private static final Pattern TOKEN =
      Pattern.compile(
          "[ \\t]*+(\"(?:\\\\.|[^\"\\\\\\n])*+\"|/(?:\\\\.|[^/\\\\\\n])++/"
              + "|\\$\\(NF *- *\\d\\)|\\$?\\w++|[=!<>]=|!~|&&|\\|\\||[^ \\t])");
  private static final Pattern NUMBER =
      Pattern.compile("[-+]?(\\d++\\.?\\d*+|\\.\\d++)([eE][-+]?\\d++)?");
  private static final String OPERAND = "\".+|\\$?\\w+|\\$\\(.+";
  private static final String WHOLE = "0|[1-9]\\d{0,8}";
  private static final int MAX_PROGRAM_CHARACTERS = 2_000;

  /** A text, which compares as a number if it looks like one and was not written as a string. */
  private record Value(String text, boolean numeric) {
    static Value of(String text) {
      return new Value(text, NUMBER.matcher(text.strip()).matches());
    }

    boolean holds() {
      return numeric ? Double.parseDouble(text) != 0 : !text.isEmpty();
    }

    int compare(Value other) {
      return numeric && other.numeric
          ? (int) Math.signum(Double.parseDouble(text) - Double.parseDouble(other.text))
          : text.compareTo(other.text);
    }
  }

  /** The state of one run over an input. */
  private static final class Run {
    private final ProgramCall call;
    private final ChargedText output;
    private String line = "";
    private List<String> fields = List.of();
    private int number;
    private int status;
    private boolean exited;

    Run(ProgramCall call) {
      this.call = call;
      this.output = call.newText();
    }

    String field(int index) {
      return index == 0 ? line : index <= fields.size() ? fields.get(index - 1) : "";
    }

    /** Performs statements until one returns false, as {@code next} and {@code exit} do. */
    boolean perform(List<Predicate<Run>> statements) {
      for (Predicate<Run> statement : statements) {
        if (!statement.test(this)) {
          return false;
        }
      }
      return true;
    }
  }

  private final Deque<String> tokens = new ArrayDeque<>();
  private final Map<String, String> variables = new TreeMap<>();
  private final List<Predicate<Run>> atBegin = new ArrayList<>();
  private final List<Predicate<Run>> atLine = new ArrayList<>();
  private final List<Predicate<Run>> atEnd = new ArrayList<>();
  private final GoRegexp separator;
  private final boolean atBlanks;

  private Awk(ToolOptions options) {
    String between = options.text("F").orElse(" ").replace("\\t", "\t");
    ToolOptions.require(!between.isEmpty() && !between.contains("\\"), "the separator " + between);
    atBlanks = between.equals(" ");
    separator =
        between.length() == 1
            ? PosixRegexp.compile(atBlanks ? "[ \\t]+" : GoRegexp.quote(between), between)
            : PosixRegexp.compile(between, false, true);
    for (String assignment : options.all("v")) {
      // Names of two or more capitals may be awk's own, such as OFS.
      ToolOptions.require(assignment.matches("(?![A-Z]{2,}=)[A-Za-z_]\\w*=[^\\\\]*"), assignment);
      String[] parts = assignment.split("=", 2);
      variables.put(parts[0], parts[1]);
    }
    String program = options.operands().getFirst();
    ToolOptions.require(program.length() <= MAX_PROGRAM_CHARACTERS, program);
    TOKEN
        .matcher(program.replace("\\\n", " "))
        .results()
        .forEach(token -> tokens.add(token.group(1)));
    while (!tokens.isEmpty()) {
      if (!accept("[;\n]")) {
        readRule();
      }
    }
  }

  static int run(ProgramCall call) {
    ToolOptions options = call.options("F= v=");
    List<String> files = options.operands(1, Integer.MAX_VALUE).stream().skip(1).toList();
    files.forEach(name -> ToolOptions.require(!name.matches("\\w+=.*"), "the assignment " + name));
    return new Awk(options).run(call, files.isEmpty() ? List.of("-") : files);
  }

  private int run(ProgramCall call, List<String> files) {
    var run = new Run(call);
    run.perform(atBegin);
    // With only BEGIN, awk reads no input.
    for (String file : atLine.isEmpty() && atEnd.isEmpty() ? List.<String>of() : files) {
      if (run.exited) {
        break;
      }

      String content;
      try {
        content = call.read(file);
      } catch (FileAccessException denied) {
        call.print(run.output.toString());
        // Debian's awk is mawk.
        boolean directory = Operands.isDirectory(call, file);
        call.fail(
            call.wording(
                    directory ? "read error (%2$s)" : "cannot open %s (%s)",
                    directory ? "cmd. line:1: %2$s" : "%s: %s")
                .formatted(file, denied.reason()));
        return call.isGnu() ? 2 : 1;
      }
      for (var lines = call.lines(content).iterator(); lines.hasNext() && !run.exited; ) {
        run.line = lines.next();
        run.fields = split(run.line, call);
        run.number++;
        run.perform(atLine);
      }
    }
    run.perform(atEnd);
    call.print(run.output.toString());
    return run.status;
  }

  private List<String> split(String line, ProgramCall call) {
    String text = atBlanks ? line.strip() : line;
    ChargedText marked = call.newText();
    var from = new AtomicInteger();
    separator.forEachMatch(
        text,
        match -> {
          int length = match.groups().getFirst().length();
          if (length > 0) {
            marked.line(text.substring(from.getAndSet(match.start() + length), match.start()));
          }
          return true;
        });
    return text.isEmpty()
        ? List.of()
        : call.split(marked.add(text.substring(from.get())).toString(), '\n');
  }

  private boolean sees(String pattern) {
    return !tokens.isEmpty() && tokens.element().matches(pattern);
  }

  private boolean accept(String pattern) {
    return sees(pattern) && tokens.poll() != null;
  }

  private String expect(String pattern) {
    require(sees(pattern));
    return tokens.remove();
  }

  private void require(boolean supported) {
    ToolOptions.require(
        supported,
        tokens.isEmpty() ? "an unfinished program" : "\"" + tokens.element() + "\" here");
  }

  private void readRule() {
    if (sees("BEGIN|END")) {
      (tokens.remove().equals("END") ? atEnd : atBegin).addAll(action());
      return;
    }
    Predicate<Run> pattern = sees("\\{") ? _ -> true : condition();
    require(tokens.isEmpty() || sees("[{;\n]"));
    List<Predicate<Run>> action = sees("\\{") ? action() : List.of(printing(List.of()));
    atLine.add(run -> !pattern.test(run) || run.perform(action));
  }

  private List<Predicate<Run>> action() {
    expect("\\{");
    var statements = new ArrayList<Predicate<Run>>();
    while (!accept("}")) {
      if (!accept("[;\n]")) {
        statements.add(statement());
        require(sees("[};\n]"));
      }
    }
    return statements;
  }

  private Predicate<Run> statement() {
    if (accept("next")) {
      return _ -> false;
    } else if (accept("exit")) {
      Optional<Integer> code =
          sees(WHOLE) ? Optional.of(Integer.valueOf(tokens.remove())) : Optional.empty();
      return run -> {
        run.exited = true;
        run.status = code.orElse(run.status);
        return false;
      };
    }
    expect("print");
    var values = new ArrayList<Function<Run, Value>>();
    if (!sees("[};\n]")) {
      do {
        values.add(value());
      } while (accept(","));
    }
    return printing(values);
  }

  private static Predicate<Run> printing(List<Function<Run, Value>> values) {
    return run -> {
      run.output.line(values.isEmpty() ? run.line : joined(values, " ", run));
      return true;
    };
  }

  private static String joined(List<Function<Run, Value>> values, String between, Run run) {
    ChargedText text = run.call.newText();
    for (int i = 0; i < values.size(); i++) {
      text.add(i == 0 ? "" : between).add(values.get(i).apply(run).text());
    }
    return text.toString();
  }

  private Predicate<Run> condition() {
    Predicate<Run> all = test();
    while (accept("&&")) {
      all = all.and(test());
    }
    return accept("\\|\\|") ? all.or(condition()) : all;
  }

  private Predicate<Run> test() {
    if (sees("!|/.+")) {
      return matching(run -> Value.of(run.line), accept("!"));
    }
    Function<Run, Value> left = value();
    if (sees("!?~")) {
      return matching(left, tokens.remove().equals("!~"));
    } else if (!sees("[=!]=|[<>]=?")) {
      return run -> left.apply(run).holds();
    }
    IntPredicate holds =
        switch (tokens.remove()) {
          case "==" -> order -> order == 0;
          case "!=" -> order -> order != 0;
          case "<" -> order -> order < 0;
          case "<=" -> order -> order <= 0;
          case ">" -> order -> order > 0;
          default -> order -> order >= 0;
        };
    Function<Run, Value> right = value();
    return run -> holds.test(left.apply(run).compare(right.apply(run)));
  }

  private Predicate<Run> matching(Function<Run, Value> value, boolean negated) {
    Predicate<String> matches = PosixRegexp.compile(unquoted(expect("/.+")), false, true)::occursIn;
    return run -> matches.test(value.apply(run).text()) != negated;
  }

  private static String unquoted(String token) {
    return token.substring(1, token.length() - 1);
  }

  private Function<Run, Value> value() {
    var parts = new ArrayList<Function<Run, Value>>();
    do {
      parts.add(operand(expect(OPERAND)));
    } while (sees(OPERAND));
    return parts.size() == 1 ? parts.getFirst() : run -> new Value(joined(parts, "", run), false);
  }

  private Function<Run, Value> operand(String token) {
    if (token.startsWith("\"")) {
      var text = new Value(Escapes.translate(unquoted(token), true), false);
      return _ -> text;
    } else if (token.startsWith("$(")) {
      int back = token.charAt(token.length() - 2) - '0';
      return run -> {
        ToolOptions.require(back <= run.fields.size(), token + " in a shorter line");
        return Value.of(run.field(run.fields.size() - back));
      };
    } else if (token.equals("$NF")) {
      return run -> Value.of(run.field(run.fields.size()));
    } else if (token.startsWith("$")) {
      int index = ToolOptions.count(token.substring(1));
      return run -> Value.of(run.field(index));
    } else if (token.matches("N[FR]")) {
      return run -> Value.of(Integer.toString(token.equals("NR") ? run.number : run.fields.size()));
    }
    ToolOptions.require(token.matches(WHOLE) || variables.containsKey(token), token);
    Value constant = Value.of(variables.getOrDefault(token, token));
    return _ -> constant;
  }
}
