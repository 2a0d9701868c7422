package dev.swarmsim.cli.testing.answers;

import dev.swarmsim.cli.input.ScenarioLink;
import dev.swarmsim.cli.testing.answers.AnswerFiles.HandedIn;
import dev.swarmsim.cli.testing.answers.AnswerFiles.Heading;
import dev.swarmsim.simulator.base.text.Prose;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the links and the students' names in one text: a list, a table, or pasted mail. */
final class AnswerText {
  /** A link with its address, which ends at a separator of a table or at a quote. */
  private static final Pattern LINK =
      Pattern.compile(
          "(?i)(?<![^\\s,;\"'<>()\\[\\]|])[^\\s,;\"'<>()\\[\\]|]*?(?:"
              + ScenarioLink.START.pattern().replace("^", "(?<![\\w&?-])")
              + ")"
              + ScenarioLink.REST.pattern());

  /** The continuation of a link that a mail program has wrapped, perhaps in a quoted reply. */
  private static final Pattern CONTINUED =
      Pattern.compile("[>\\s]*+(" + ScenarioLink.REST.pattern() + ")\\W*");

  private static final Pattern SENDER = Pattern.compile("(?i)from: *+([^<]*+)(.*)");

  /**
   * A cell that can make its row the heading of a table. Unlike "Student 3", an address or "no
   * answer", it says nothing about one student.
   */
  private static final Pattern NAME_CELL = Pattern.compile("(?i)[^\\d@]*(name|student)s?");

  /** The like for the column of the links. Elsewhere it may be a surname. */
  private static final Pattern LINK_CELL =
      Pattern.compile("(?i)((your|the|answer) )*(link|url|answer)s?");

  private static final Pattern NAME_HEADING = Pattern.compile("(?i).*(name|student).*");
  private static final int MAX_WRAPPED_LINES = 2_000;

  /**
   * A line, with its continuation lines: those of a quoted cell or of a wrapped link.
   *
   * @param rest its text without the links
   */
  private record Row(int number, String text, String rest, List<String> links) {}

  private final String file;
  private final List<String> lines;
  private final List<Row> rows = new ArrayList<>();

  AnswerText(String file, String text) {
    this.file = file;
    // The source of a mail has "=3D" for each "=", and ends the parts of a long line with "=".
    boolean isQuotedPrintable = text.replaceAll("=\\R", "").contains("#v=3D");
    this.lines =
        (isQuotedPrintable ? text.replaceAll("=\\R", "").replace("=3D", "=") : text)
            .lines()
            .toList();
    for (int index = 0; index < lines.size(); ) {
      index = readRow(index);
    }
  }

  /** Reads the row that starts at a line, and returns the index of the next row's first line. */
  private int readRow(int first) {
    int next = endOfQuotes(first);
    String text = String.join(" ", lines.subList(first, next));
    String rest = text;
    var links = new ArrayList<String>();
    // An HTML file has each link twice: as the target, and as its text.
    for (String link : LINK.matcher(rest).results().map(MatchResult::group).distinct().toList()) {
      List<String> parts = wrapped(link, lines.subList(next, lines.size()));
      next += parts.size() - 1;
      links.add(String.join("", parts));
      rest = rest.replace(link, " ");
    }
    if (!links.isEmpty() || !plain(rest).isEmpty()) {
      rows.add(new Row(first + 1, text, rest, links));
    }
    return next;
  }

  /**
   * Returns the index of the line after a row whose quoted cell may have line breaks. A row has
   * links in one line at most, so that a stray quote cannot swallow another student's link.
   */
  private int endOfQuotes(int first) {
    long quotes = 0;
    int withLinks = 0;
    for (int end = first; end < Math.min(lines.size(), first + MAX_WRAPPED_LINES); end++) {
      quotes += lines.get(end).chars().filter(sign -> sign == '"').count();
      withLinks += LINK.matcher(lines.get(end)).find() ? 1 : 0;
      if (withLinks > 1 || !lines.get(first).matches("(?s)(.*[,;\t])?\".*")) {
        break;
      } else if (quotes % 2 == 0) {
        return end + 1;
      }
    }
    return first + 1;
  }

  /** Returns a link and the following lines that complete it, or only the link if none do. */
  private static List<String> wrapped(String link, List<String> following) {
    var parts = new ArrayList<>(List.of(link));
    while (scenarioOf(String.join("", parts)).isEmpty()) {
      boolean hasMore = parts.size() <= Math.min(following.size(), MAX_WRAPPED_LINES);
      Matcher next = CONTINUED.matcher(hasMore ? following.get(parts.size() - 1) : "");
      if (!next.matches() || next.group(1).isEmpty()) {
        return List.of(link);
      }
      parts.add(next.group(1));
    }
    return List.copyOf(parts);
  }

  private static Optional<String> scenarioOf(String link) {
    try {
      return Optional.of(ScenarioLink.read(link).scenario());
    } catch (IllegalArgumentException damaged) {
      return Optional.empty();
    }
  }

  /**
   * Returns a row for each student of a list or table, or for each sender of mail.
   *
   * @param headings receives each line that is taken as a title or as the headings of a table
   */
  List<HandedIn> ofClass(Consumer<Heading> headings) {
    if (rows.stream().allMatch(row -> row.links().isEmpty())) {
      return List.of();
    }
    return rows.stream().anyMatch(row -> SENDER.matcher(row.rest()).matches())
        ? mails()
        : table(headings);
  }

  /** Returns the links of a text that one student has sent. */
  List<HandedIn> ofStudent(String name) {
    return sentBy(name, 1, rows);
  }

  private List<HandedIn> mails() {
    var found = new ArrayList<HandedIn>();
    for (int from = 0, to = 1; from < rows.size(); from = to++) {
      while (to < rows.size() && !SENDER.matcher(rows.get(to).rest()).matches()) {
        to++;
      }
      List<Row> mail = rows.subList(from, to);
      Matcher sender = SENDER.matcher(mail.getFirst().rest());
      if (sender.matches()) {
        String name = sender.group(sender.group(1).isBlank() ? 2 : 1);
        found.addAll(sentBy(plain(name), mail.getFirst().number(), mail));
      } else if (mail.stream().anyMatch(row -> !row.links().isEmpty())) {
        found.addAll(sentBy("", mail.getFirst().number(), mail));
      }
    }
    return found;
  }

  /**
   * Returns one sender's answers. A reply often quotes the link of the exercise itself, so a link
   * without an answer counts only if there is no other.
   */
  private List<HandedIn> sentBy(String name, int firstLine, List<Row> text) {
    var answers = new ArrayList<HandedIn>();
    var quoted = new ArrayList<HandedIn>();
    for (Row row : text) {
      for (String link : row.links()) {
        boolean hasNoAnswer =
            link.contains("&name=")
                || scenarioOf(link).filter(scenario -> !scenario.contains("  answer:")).isPresent();
        (hasNoAnswer ? quoted : answers).add(handedIn(row, name, link));
      }
    }
    quoted.add(HandedIn.unreadable(file + ":" + firstLine, name, "it has no link as plain text"));
    return answers.isEmpty() ? quoted.subList(0, 1) : answers;
  }

  private List<HandedIn> table(Consumer<Heading> headings) {
    List<Row> above = rows.stream().takeWhile(row -> row.links().isEmpty()).toList();
    Optional<Row> heading =
        above.stream()
            .filter(row -> headings(row) > 0)
            .max(Comparator.comparingLong(this::headings));
    int first = heading.map(rows::indexOf).orElse(-1) + 1;
    for (Row row : rows.subList(0, first)) {
      headings.accept(new Heading(file + ":" + row.number(), plain(row.rest())));
    }

    var found = new ArrayList<HandedIn>();
    for (Row row : rows.subList(first, rows.size())) {
      String name = heading.flatMap(cells -> nameIn(row, cells.rest())).orElse(plain(row.rest()));
      row.links().forEach(link -> found.add(handedIn(row, name, link)));
      if (row.links().isEmpty()) {
        found.add(HandedIn.unreadable(file + ":" + row.number(), name, "this line has no link"));
      }
    }
    return found;
  }

  /**
   * Counts the cells of a row that can only be headings. A student's row has none: it is empty in
   * the column of the links, or has the same words as the rows with links, such as a role.
   */
  private long headings(Row row) {
    char separator = separatorOf(row.rest());
    List<String> cells = cells(row.rest(), separator);
    List<List<String>> answered =
        rows.stream()
            .filter(other -> !other.links().isEmpty())
            .map(other -> cells(other.text(), separator))
            .toList();

    boolean headsLinks = false;
    long count = 0;
    for (int i = 0; i < cells.size(); i++) {
      String cell = plain(cells.get(i));
      List<String> column = column(answered, i);
      boolean hasLinks = column.stream().anyMatch(below -> LINK.matcher(below).find());
      boolean recurs = column.stream().anyMatch(below -> plain(below).equalsIgnoreCase(cell));
      headsLinks |= hasLinks && !cell.isEmpty();
      if (!recurs
          && (NAME_CELL.matcher(cell).matches()
              || (hasLinks && LINK_CELL.matcher(cell).matches()))) {
        count++;
      }
    }
    return headsLinks ? count : 0;
  }

  private static List<String> column(List<List<String>> table, int index) {
    return table.stream().filter(row -> index < row.size()).map(row -> row.get(index)).toList();
  }

  private static char separatorOf(String heading) {
    return heading.contains("\t") ? '\t' : heading.contains(";") ? ';' : ',';
  }

  /** Joins the cells under headings such as "First name" and "Surname". */
  private static Optional<String> nameIn(Row row, String heading) {
    char separator = separatorOf(heading);
    List<String> headings = cells(heading, separator);
    List<String> cells = cells(row.rest(), separator);
    var name = new StringBuilder();
    for (int i = 0; i < cells.size() && cells.size() == headings.size() && cells.size() > 1; i++) {
      name.append(NAME_HEADING.matcher(headings.get(i)).matches() ? " " + cells.get(i) : "");
    }
    return Optional.of(Prose.oneLine(name.toString())).filter(found -> !found.isEmpty());
  }

  private static List<String> cells(String row, char separator) {
    var cells = new ArrayList<String>();
    var cell = new StringBuilder();
    boolean quoted = false;
    for (int i = 0; i <= row.length(); i++) {
      if (i == row.length() || (row.charAt(i) == separator && !quoted)) {
        cells.add(cell.toString());
        cell.setLength(0);
      } else if (row.charAt(i) == '"') {
        quoted = !quoted;
      } else {
        cell.append(row.charAt(i));
      }
    }
    return cells;
  }

  private HandedIn handedIn(Row row, String name, String link) {
    return new HandedIn(file + ":" + row.number(), name, () -> ScenarioLink.read(link));
  }

  private static String plain(String cells) {
    return Prose.oneLine(cells.replaceAll("[\",;|<>()\\[\\]]", " "))
        .replaceAll("^[\\p{Punct} ]++|(?<![.:\\s-])[.:\\s-]++$", "");
  }
}
