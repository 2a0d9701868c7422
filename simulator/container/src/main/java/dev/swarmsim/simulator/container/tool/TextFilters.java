package dev.swarmsim.simulator.container.tool;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The table of text filters, with their common options. Each reads one file or standard input. */
public final class TextFilters {
  private static final Map<String, Function<List<String>, TextFilter>> ALL =
      Map.of(
          "awk",
          Awk::parse,
          "cut",
          TextFilters::cut,
          "grep",
          Grep::parse,
          "head",
          words -> end(words, true),
          "tail",
          words -> end(words, false),
          "sort",
          TextFilters::sort,
          "uniq",
          TextFilters::uniq,
          "wc",
          TextFilters::wc);

  private TextFilters() {}

  public static boolean has(String name) {
    return ALL.containsKey(name);
  }

  /** Parses the arguments of a filter, or throws {@link UnsupportedArgumentsException}. */
  public static TextFilter parse(String name, List<String> arguments) {
    return ALL.get(name).apply(arguments);
  }

  static String joined(List<String> lines) {
    return lines.stream().map(line -> line + "\n").collect(Collectors.joining());
  }

  private static TextFilter ofLines(ToolOptions options, UnaryOperator<List<String>> change) {
    return new TextFilter(
        options.operands(0, 1).stream().findFirst(),
        text -> new TextFilter.Output(joined(change.apply(text.lines().toList())), 0));
  }

  private static TextFilter end(List<String> words, boolean head) {
    var options =
        new ToolOptions(
            words.stream().map(word -> word.replaceFirst("^-(?=[0-9]+$)", "-n")).toList(),
            "n,lines=");
    int count = ToolOptions.count(options.text("n").orElse("10"));
    return ofLines(
        options,
        lines ->
            lines.stream()
                .skip(head ? 0 : Math.max(0, lines.size() - count))
                .limit(count)
                .toList());
  }

  private static TextFilter sort(List<String> words) {
    var options = new ToolOptions(words, "r u");
    Comparator<String> order =
        options.has("r") ? Comparator.reverseOrder() : Comparator.naturalOrder();
    return ofLines(
        options,
        lines ->
            (options.has("u") ? lines.stream().distinct() : lines.stream()).sorted(order).toList());
  }

  private static TextFilter uniq(List<String> words) {
    var options = new ToolOptions(words, "c");
    return ofLines(
        options,
        lines -> {
          var unique = new ArrayList<String>();
          int first = 0;
          for (int i = 1; i <= lines.size(); i++) {
            if (i == lines.size() || !lines.get(i).equals(lines.get(first))) {
              unique.add((options.has("c") ? "%7s ".formatted(i - first) : "") + lines.get(first));
              first = i;
            }
          }
          return unique;
        });
  }

  private static TextFilter cut(List<String> words) {
    var options = new ToolOptions(words, "d= f=");
    String delimiter = options.text("d").orElse("\t");
    ToolOptions.require(delimiter.length() == 1, delimiter);
    List<Integer> fields =
        Stream.of(options.text("f").orElse("").split(",", -1))
            .map(ToolOptions::count)
            .distinct()
            .sorted()
            .toList();
    ToolOptions.require(fields.getFirst() > 0, "-f0");
    return ofLines(
        options, lines -> lines.stream().map(line -> fields(line, delimiter, fields)).toList());
  }

  private static String fields(String line, String delimiter, List<Integer> numbers) {
    String[] all = line.split(Pattern.quote(delimiter), -1);
    return all.length == 1
        ? line
        : numbers.stream()
            .filter(n -> n <= all.length)
            .map(n -> all[n - 1])
            .collect(Collectors.joining(delimiter));
  }

  private static TextFilter wc(List<String> words) {
    var options = new ToolOptions(words, "l");
    ToolOptions.require(options.has("l"), "-l");
    Optional<String> file = options.operands(0, 1).stream().findFirst();
    String label = file.map(name -> " " + name).orElse("");
    return new TextFilter(
        file,
        text ->
            new TextFilter.Output(text.chars().filter(c -> c == '\n').count() + label + "\n", 0));
  }
}
