package dev.swarmsim.server.classroom;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.regex.Pattern;

/**
 * Writes a class's results as CSV (RFC 4180): a row for each student, and for each question the
 * first guess and whether it was right.
 */
final class ResultsCsv {
  /** Without it, Excel reads the file in the system's code page. */
  private static final String BYTE_ORDER_MARK = "\uFEFF";

  /**
   * What a spreadsheet may read as a formula, number, date or truth value: anything that does not
   * begin with a letter, and a word before digits, as in {@code May 5}.
   */
  private static final Pattern NOT_TEXT =
      Pattern.compile("(?is)\\P{L}.*|\\p{L}{3,}[\\s./-]*\\d[\\d\\s,./:-]*|true|false");

  /**
   * A spreadsheet that splits at semicolons or tabs would begin a cell here, despite the quotes.
   */
  private static final Pattern INNER_FORMULA = Pattern.compile("(?<=[;\t\r\n])(?=[\\s\"]*[=+@-])");

  private ResultsCsv() {}

  /**
   * @param names by seat
   * @param results ordered by question
   */
  static String of(SortedMap<Integer, String> names, List<Guesses.Result> results) {
    var steps = new LinkedHashMap<String, Question>();
    var bySeat = new HashMap<Integer, Map<String, Guesses.Result>>();
    for (Guesses.Result result : results) {
      steps.putIfAbsent(result.question().stepKey(), result.question());
      bySeat
          .computeIfAbsent(result.seat(), _ -> new HashMap<>())
          .put(result.question().stepKey(), result);
    }
    var csv = new StringBuilder(BYTE_ORDER_MARK).append(line(header(steps.values())));
    names.forEach((seat, name) ->
        csv.append(line(row(seat, name, steps.keySet(), bySeat.getOrDefault(seat, Map.of())))));
    return csv.toString();
  }

  private static List<String> header(Collection<Question> steps) {
    var cells = new ArrayList<>(List.of("seat", "name", "guesses", "right"));
    for (Question question : steps) {
      long earlier =
          steps.stream()
              .filter(other ->
                  other.lesson().equals(question.lesson())
                      && other.round() > 0
                      && other.round() < question.round())
              .map(Question::round)
              .distinct()
              .count();
      String again = earlier == 0 ? "" : " (round " + (earlier + 1) + ")";
      String step =
          question.lesson()
              + (question.round() == 0 ? " (own pick)" : again)
              + " step "
              + question.step();
      cells.add(text(step + ": " + question.title()));
      cells.add(text(step + " right"));
    }
    return cells;
  }

  private static List<String> row(
      int seat, String name, Set<String> steps, Map<String, Guesses.Result> own) {
    long right = own.values().stream().filter(result -> result.right().orElse(false)).count();
    var cells =
        new ArrayList<>(
            List.of(
                Integer.toString(seat),
                text(name),
                Integer.toString(own.size()),
                Long.toString(right)));
    for (String step : steps) {
      Optional<Guesses.Result> result = Optional.ofNullable(own.get(step));
      cells.add(text(result.map(ResultsCsv::guess).orElse("")));
      cells.add(result.flatMap(Guesses.Result::right).map(is -> is ? "1" : "0").orElse(""));
    }
    return cells;
  }

  private static String guess(Guesses.Result result) {
    String choice = result.question().choice();
    return choice.isEmpty() ? result.text() : choice + ": " + result.text();
  }

  /** Returns a cell that stays text in a spreadsheet. */
  static String text(String text) {
    String inert =
        (NOT_TEXT.matcher(text).matches() ? "'" : "") + INNER_FORMULA.matcher(text).replaceAll("'");
    return text.isEmpty() ? "" : '"' + inert.replace("\"", "\"\"") + '"';
  }

  private static String line(List<String> cells) {
    return String.join(",", cells) + "\r\n";
  }
}
