package dev.swarmsim.simulator.container.utility;

import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.container.shell.ChargedText;
import dev.swarmsim.simulator.container.shell.ProgramCall;
import dev.swarmsim.simulator.container.tool.ToolOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.IntPredicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The small filters: {@code head}, {@code tail}, {@code uniq}, {@code cut} and {@code wc}. */
final class TextFilters {
  /**
   * The width of the columns of GNU's {@code wc} if the size of an input is not known in advance.
   */
  private static final int WIDTH_FOR_PIPES = 7;

  private TextFilters() {}

  static int end(ProgramCall call, boolean head) {
    List<String> words = call.arguments();
    ToolOptions options =
        call.options(ToolOptions.withNumberAs("-n", words), "n,lines= c,bytes= q,quiet", false);
    List<String> files = options.operands();
    ToolOptions.require(
        head || files.size() < 2 || !call.isGnu() || !words.getFirst().matches("-\\d+"),
        "a bare number with several files");
    ToolOptions.require(
        (files.size() < 2 && !options.has("c"))
            || files.stream().noneMatch(path -> Operands.isDirectory(call, path)),
        "a directory as this input");
    String amount = options.text("c").or(() -> options.text("n")).orElse("10");
    if (head && amount.startsWith("+") && !call.isGnu()) {
      return call.fail("invalid number '" + amount + "'");
    }
    // With this sign, the number counts from the other end.
    boolean fromOtherEnd = amount.startsWith(head ? "-" : "+");
    int count = ToolOptions.count(amount.replaceFirst("^[-+]", ""));
    ToolOptions.require(
        count > 0 || (files.size() < 2 && files.stream().allMatch(call.files()::isFile)),
        "the number 0 for these files");
    // BusyBox's tail opens all files first, and counts only those.
    long inputs =
        head || call.isGnu()
            ? files.size()
            : files.stream().filter(path -> path.equals("-") || call.files().exists(path)).count();
    ChargedText text = call.newText();
    int status =
        Operands.read(
            call,
            files,
            call.wording("cannot open '%s' for reading", head ? "%s" : "can't open '%s'"),
            call.wording(
                "error reading '%s': Is a directory",
                head ? "%s: Input/output error" : "read error: Is a directory"),
            (name, content) -> {
              if (inputs > 1 && !options.has("q")) {
                boolean first =
                    text.isEmpty() && (call.isGnu() || !head || name.equals(files.getFirst()));
                text.add(first ? "" : "\n")
                    .line("==> " + name.replaceFirst("^-$", "standard input") + " <==");
              }
              ToolOptions.require(
                  !options.has("c") || FileContent.sizeBytes(content) == content.length(),
                  "-c with other text than ASCII");
              List<String> lines = call.lines(content);
              int size = options.has("c") ? content.length() : lines.size();
              int cut =
                  Math.clamp(
                      head == fromOtherEnd ? size - count : head ? count : count - 1, 0, size);
              int at =
                  options.has("c")
                      ? cut
                      : lines.subList(0, cut).stream().mapToInt(String::length).sum() + cut;
              at = Math.min(at, content.length());
              text.add(head ? content.substring(0, at) : content.substring(at));
            });
    call.print(text.toString());
    return inputs == 0 && !files.isEmpty() ? call.fail("no files") : status;
  }

  static int uniq(ProgramCall call) {
    ToolOptions options = call.options("c,count d u");
    return Operands.read(
        call,
        options.operands(0, 1),
        call.wording("%s", "can't open '%s'"),
        call.wording("error reading '%s'", "%s: I/O error"),
        (_, content) -> {
          List<String> lines = call.lines(content);
          ChargedText text = call.newText();
          int first = 0;
          for (int i = 1; i <= lines.size(); i++) {
            if (i < lines.size() && lines.get(i).equals(lines.get(first))) {
              continue;
            } else if (!options.has(i - first > 1 ? "u" : "d")) {
              text.add(options.has("c") ? "%7s ".formatted(i - first) : "").line(lines.get(first));
            }
            first = i;
          }
          call.print(text.toString());
        });
  }

  static int cut(ProgramCall call) {
    ToolOptions options = call.options("d,delimiter= f,fields= c,characters= s");
    if (!options.has("f") && !options.has("c")) {
      String needed = "a list of bytes, characters, or fields";
      return call.isGnu()
          ? call.misused("you must specify " + needed)
          : call.fail("expected " + needed);
    }
    String delimiter = options.text("d").orElse("\t");
    ToolOptions.require(delimiter.length() == 1, "the delimiter " + delimiter);
    ToolOptions.require(options.all("f").size() + options.all("c").size() == 1, "a second list");
    ToolOptions.require(
        options.has("f") || !(options.has("d") || options.has("s")), "-c with -d or -s");
    String list = options.text("f").or(() -> options.text("c")).orElseThrow();
    IntPredicate selected = positions(list);
    return Operands.read(
        call,
        options.operands(),
        (_, content) -> {
          ChargedText text = call.newText();
          for (String line : call.lines(content)) {
            if (options.has("c")) {
              IntStream.range(0, line.length())
                  .filter(i -> selected.test(i + 1))
                  .forEach(i -> text.add(line.substring(i, i + 1)));
              text.line("");
            } else if (line.contains(delimiter)) {
              List<String> all = call.split(line, delimiter.charAt(0));
              // The versions of BusyBox differ in whether they print a delimiter for a missing
              // field.
              ToolOptions.require(
                  call.isGnu()
                      || !list.contains(",")
                      || IntStream.rangeClosed(all.size() + 1, 99).noneMatch(selected),
                  "a list with a missing field");
              text.line(
                  IntStream.range(0, all.size())
                      .filter(i -> selected.test(i + 1))
                      .mapToObj(all::get)
                      .collect(Collectors.joining(delimiter)));
            } else if (!options.has("s")) {
              text.line(line);
            } else {
              ToolOptions.require(call.isGnu() || !line.isEmpty(), "-s for an empty line");
            }
          }
          call.print(text.toString());
        });
  }

  /** Parses a list such as {@code 1,3-5,7-}. */
  private static IntPredicate positions(String list) {
    ToolOptions.require(list.length() < 200, list);
    IntPredicate selected = _ -> false;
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

  static int wc(ProgramCall call) {
    ToolOptions options = call.options("l,lines w,words c,bytes");
    List<String> asked = Stream.of("l", "w", "c").filter(options::has).toList();
    List<String> columns = asked.isEmpty() ? List.of("l", "w", "c") : asked;
    List<String> files = options.operands();
    ToolOptions.require(
        files.stream().noneMatch(path -> Operands.isDirectory(call, path)), "a directory as input");
    var inputs = new ArrayList<Map.Entry<String, String>>();
    int status =
        Operands.read(call, files, (name, content) -> inputs.add(Map.entry(name, content)));
    ToLongFunction<String> total =
        column -> inputs.stream().mapToLong(input -> count(column, input.getValue())).sum();
    boolean ofPipe = (files.isEmpty() || files.contains("-")) && !call.readsFile();
    int gnuWidth = ofPipe ? WIDTH_FOR_PIPES : Long.toString(total.applyAsLong("c")).length();
    String format =
        columns.size() == 1 && (files.size() < 2)
            ? "%s"
            : "%" + (call.isGnu() ? gnuWidth : 9) + "s";
    BiConsumer<ToLongFunction<String>, String> row =
        (counts, name) ->
            call.print(
                columns.stream()
                    .map(column -> format.formatted(counts.applyAsLong(column)))
                    .collect(
                        Collectors.joining(" ", "", files.isEmpty() ? "\n" : " " + name + "\n")));
    inputs.forEach(input -> row.accept(column -> count(column, input.getValue()), input.getKey()));
    if (files.size() > 1) {
      row.accept(total, "total");
    }
    return status;
  }

  private static long count(String column, String text) {
    ToolOptions.require(column.equals("c") || FileContent.isText(text), "input that is no text");
    return switch (column) {
      case "l" -> text.chars().filter(next -> next == '\n').count();
      case "w" ->
          IntStream.range(0, text.length())
              .filter(i ->
                  !Character.isWhitespace(text.charAt(i))
                      && (i == 0 || Character.isWhitespace(text.charAt(i - 1))))
              .count();
      default -> FileContent.sizeBytes(text);
    };
  }
}
