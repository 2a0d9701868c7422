package dev.swarmsim.simulator.container.tool;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * {@code grep} for fixed strings and simple patterns: {@code . * ^ $}, escaped characters and
 * alternatives. Matching does not backtrack, so no pattern can stall a world.
 */
final class Grep {
  private static final int ANY = -1;

  private record Atom(int character, boolean repeated) {}

  private final List<Atom> atoms = new ArrayList<>();

  private Grep(String pattern, boolean fixed, boolean extended) {
    boolean atStart = !fixed && pattern.startsWith("^");
    boolean atEnd = !fixed && pattern.endsWith("$") && !pattern.endsWith("\\$");
    if (!atStart) {
      atoms.add(new Atom(ANY, true));
    }
    int end = pattern.length() - (atEnd ? 1 : 0);
    for (int i = atStart ? 1 : 0; i < end; i++) {
      char next = pattern.charAt(i);
      if (fixed) {
        atoms.add(new Atom(next, false));
      } else if (next == '\\') {
        ToolOptions.require(++i < end && ".*[]^$/-\\".indexOf(pattern.charAt(i)) >= 0, pattern);
        atoms.add(new Atom(pattern.charAt(i), false));
      } else if (next == '*' && i > (atStart ? 1 : 0)) {
        atoms.add(new Atom(atoms.removeLast().character(), true));
      } else {
        ToolOptions.require((extended ? "[(){+?" : "[").indexOf(next) < 0, pattern);
        atoms.add(new Atom(next == '.' ? ANY : next, false));
      }
    }
    if (!atEnd) {
      atoms.add(new Atom(ANY, true));
    }
  }

  static TextFilter parse(List<String> words) {
    var options = new ToolOptions(words, "c E F i q v");
    UnaryOperator<String> fold = text -> options.has("i") ? text.toLowerCase(Locale.ROOT) : text;
    String or = options.has("E") ? "|" : "\\|";
    List<Grep> alternatives =
        Stream.of(
                options
                    .operands(1, 2)
                    .getFirst()
                    .split(options.has("F") ? "\n" : Pattern.quote(or), -1))
            .map(pattern -> new Grep(fold.apply(pattern), options.has("F"), options.has("E")))
            .toList();
    Predicate<String> selected =
        line ->
            alternatives.stream().anyMatch(grep -> grep.matches(fold.apply(line)))
                != options.has("v");
    return new TextFilter(
        options.operands().stream().skip(1).findFirst(),
        text -> {
          List<String> found = text.lines().filter(selected).toList();
          String output = options.has("c") ? found.size() + "\n" : TextFilters.joined(found);
          return new TextFilter.Output(options.has("q") ? "" : output, found.isEmpty() ? 1 : 0);
        });
  }

  private boolean matches(String line) {
    // reached[i]: the atoms so far can match the first i characters.
    var reached = new boolean[line.length() + 1];
    reached[0] = true;
    for (Atom atom : atoms) {
      boolean[] next = atom.repeated() ? reached : new boolean[reached.length];
      for (int i = 0; i < line.length(); i++) {
        next[i + 1] |=
            reached[i] && (atom.character() == ANY || atom.character() == line.charAt(i));
      }
      reached = next;
    }
    return reached[line.length()];
  }
}
