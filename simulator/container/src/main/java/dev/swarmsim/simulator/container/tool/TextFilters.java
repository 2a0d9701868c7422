package dev.swarmsim.simulator.container.tool;

import dev.swarmsim.simulator.archive.FileContent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The table of text filters, with their common options. Each reads files or standard input. */
public final class TextFilters {
  private static final Map<String, Function<List<String>, TextFilter>> ALL =
      Map.of(
          "awk", Awk::parse,
          "cut", TextFilters::cut,
          "grep", Grep::parse,
          "head", words -> end(words, true),
          "tail", words -> end(words, false),
          "sort", Sort::parse,
          "uniq", TextFilters::uniq,
          "wc", TextFilters::wc);

  /** The width of the columns of {@code wc} if the size of its input is not known in advance. */
  private static final int WIDTH_FOR_PIPES = 7;

  private TextFilters() {}

  public static boolean has(String name) {
    return ALL.containsKey(name);
  }

  public static Set<String> names() {
    return new TreeSet<>(ALL.keySet());
  }

  /** Parses the arguments of a filter, or throws {@link UnsupportedArgumentsException}. */
  public static TextFilter parse(String name, List<String> arguments) {
    return ALL.get(name).apply(arguments);
  }

  private static TextFilter end(List<String> words, boolean head) {
    var options =
        new ToolOptions(ToolOptions.withNumberAs("-n", words), "n,lines= c,bytes= q,quiet");
    String amount = options.text("c").or(() -> options.text("n")).orElse("10");
    // With this sign, the number counts from the other end.
    boolean fromOtherEnd = amount.startsWith(head ? "-" : "+");
    int count = ToolOptions.count(amount.replaceFirst("^[-+]", ""));
    Function<TextFilter.Input, String> part =
        input -> {
          String text = input.text();
          ToolOptions.require(
              !options.has("c") || FileContent.sizeBytes(text) == text.length(),
              "-c with other text than ASCII");
          List<String> lines = input.lines();
          int size = options.has("c") ? text.length() : lines.size();
          int cut = head == fromOtherEnd ? size - count : head ? count : count - 1;
          cut = Math.max(0, Math.min(size, cut));
          int at =
              options.has("c")
                  ? cut
                  : lines.subList(0, cut).stream().mapToInt(String::length).sum() + cut;
          at = Math.min(at, text.length());
          return head ? text.substring(0, at) : text.substring(at);
        };
    boolean named = options.operands().size() > 1 && !options.has("q");
    return new TextFilter(
        options.operands(),
        1,
        inputs ->
            new TextFilter.Output(
                inputs.stream()
                    .map(input ->
                        (named
                                ? "==> "
                                    + input.name().replaceFirst("^-$", "standard input")
                                    + " <==\n"
                                : "")
                            + part.apply(input))
                    .collect(Collectors.joining(named ? "\n" : "")),
                0));
  }

  private static TextFilter uniq(List<String> words) {
    var options = new ToolOptions(words, "c,count d u");
    return TextFilter.ofLines(
        options.operands(0, 1),
        1,
        lines -> {
          var unique = new ArrayList<String>();
          int first = 0;
          for (int i = 1; i <= lines.size(); i++) {
            if (i < lines.size() && lines.get(i).equals(lines.get(first))) {
              continue;
            } else if (!options.has(i - first > 1 ? "u" : "d")) {
              unique.add((options.has("c") ? "%7s ".formatted(i - first) : "") + lines.get(first));
            }
            first = i;
          }
          return unique;
        });
  }

  private static TextFilter cut(List<String> words) {
    var options = new ToolOptions(words, "d,delimiter= f,fields= c,characters= s");
    String delimiter = options.text("d").orElse("\t");
    ToolOptions.require(delimiter.length() == 1, "the delimiter " + delimiter);
    ToolOptions.require(options.has("f") != options.has("c"), "a call without either -f or -c");
    IntPredicate selected = positions(options.text("f").or(() -> options.text("c")).orElseThrow());
    UnaryOperator<String> change =
        line -> {
          if (options.has("f") && !line.contains(delimiter)) {
            return line;
          }
          String[] all =
              options.has("c") ? line.split("", 0) : line.split(Pattern.quote(delimiter), -1);
          return IntStream.range(0, all.length)
              .filter(i -> selected.test(i + 1))
              .mapToObj(i -> all[i])
              .collect(Collectors.joining(options.has("c") ? "" : delimiter));
        };
    return TextFilter.ofLines(
        options.operands(),
        1,
        lines ->
            lines.stream()
                .filter(line -> !options.has("s") || line.contains(delimiter))
                .map(change)
                .toList());
  }

  /** Parses a list such as {@code 1,3-5,7-}. */
  private static IntPredicate positions(String list) {
    ToolOptions.require(list.length() < 200, list);
    IntPredicate selected = position -> false;
    for (String range : list.split(",", -1)) {
      ToolOptions.require(
          range.matches("([1-9]\\d*)?-?([1-9]\\d*)?") && !range.matches("-?"), "the list " + list);
      String[] ends = range.split("-", -1);
      int first = ends[0].isEmpty() ? 1 : ToolOptions.count(ends[0]);
      String end = ends[ends.length - 1];
      int last = end.isEmpty() ? Integer.MAX_VALUE : ToolOptions.count(end);
      selected = selected.or(position -> first <= position && position <= last);
    }
    return selected;
  }

  private static TextFilter wc(List<String> words) {
    var options = new ToolOptions(words, "l,lines w,words c,bytes");
    List<String> asked = Stream.of("l", "w", "c").filter(options::has).toList();
    List<String> columns = asked.isEmpty() ? List.of("l", "w", "c") : asked;
    List<String> files = options.operands(0, 1);
    return new TextFilter(
        files,
        1,
        inputs -> {
          String text = inputs.getFirst().text();
          int width = files.isEmpty() ? WIDTH_FOR_PIPES : Long.toString(count("c", text)).length();
          String format = columns.size() == 1 ? "%s" : "%" + width + "s";
          Stream<String> counts =
              columns.stream().map(column -> format.formatted(count(column, text)));
          return new TextFilter.Output(
              Stream.concat(counts, files.stream()).collect(Collectors.joining(" ", "", "\n")), 0);
        });
  }

  private static long count(String column, String text) {
    return switch (column) {
      case "l" -> text.chars().filter(next -> next == '\n').count();
      case "w" -> text.isBlank() ? 0 : text.strip().split("\\s+", -1).length;
      default -> FileContent.sizeBytes(text);
    };
  }
}
