package dev.swarmsim.simulator.container.shell;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The command {@code printf}, with {@code %s}, {@code %d}, widths and the usual escapes. */
final class PrintfCommand {
  private static final Pattern PIECE =
      Pattern.compile("%([-0]?)([0-9]{0,3})([sd%])|\\\\([nrt\\\\])|[^%\\\\]+");

  private PrintfCommand() {}

  /**
   * Returns the output; empty if the format has anything else. The format repeats for more values.
   */
  static Optional<String> format(List<String> words, UnaryOperator<String> counted) {
    if (words.isEmpty()) {
      return Optional.empty();
    }
    var values = new ArrayDeque<>(words.subList(1, words.size()));
    var text = new StringBuilder();
    int before;
    do {
      before = values.size();
      Matcher piece = PIECE.matcher(words.getFirst());
      for (int at = 0; at < words.getFirst().length(); at = piece.end()) {
        Optional<String> expanded =
            piece.find(at) && piece.start() == at ? expand(piece, values) : Optional.empty();
        if (expanded.isEmpty()) {
          return expanded;
        }
        text.append(counted.apply(expanded.get()));
      }
    } while (!values.isEmpty() && values.size() < before);
    return Optional.of(text.toString());
  }

  private static Optional<String> expand(Matcher piece, Deque<String> values) {
    if (piece.group(3) == null || piece.group(3).equals("%")) {
      return Optional.of(piece.group().replace("%%", "%").translateEscapes());
    }
    boolean number = piece.group(3).equals("d");
    String value = values.isEmpty() ? (number ? "0" : "") : values.poll();
    if (number && !value.matches("0|[1-9][0-9]*")) {
      return Optional.empty();
    }
    int width = piece.group(2).isEmpty() ? 0 : Integer.parseInt(piece.group(2));
    String padding =
        (number && piece.group(1).equals("0") ? "0" : " ")
            .repeat(Math.max(0, width - value.length()));
    return Optional.of(piece.group(1).equals("-") ? value + padding : padding + value);
  }
}
