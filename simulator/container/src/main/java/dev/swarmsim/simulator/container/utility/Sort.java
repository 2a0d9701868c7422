package dev.swarmsim.simulator.container.utility;

import dev.swarmsim.simulator.container.shell.ChargedText;
import dev.swarmsim.simulator.container.shell.ProgramCall;
import dev.swarmsim.simulator.container.tool.ToolOptions;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code sort}, in the order of the locale C, by whole lines or by keys of whole fields. */
final class Sort {
  private static final Pattern KEY = Pattern.compile("([1-9]\\d?)([nr]*)(?:,([1-9]\\d?)([nr]*))?");
  private static final Pattern NUMBER =
      Pattern.compile("[ \\t]*(-?\\d{1,100}(\\.\\d{1,100})?|-?\\.\\d{1,100})");

  /** Without a separator, a field begins with the blanks in front of it. */
  private static final Pattern FIELD = Pattern.compile("[ \\t]*[^ \\t]+");

  private Sort() {}

  static int run(ProgramCall call) {
    ToolOptions options = call.options("r,reverse u,unique n,numeric-sort k,key= t=");
    String locale =
        Stream.of("LC_ALL", "LC_COLLATE", "LANG")
            .map(name -> call.variables().getOrDefault(name, ""))
            .filter(value -> !value.isEmpty())
            .findFirst()
            .orElse("");
    if (call.isGnu() && !locale.matches("C(\\..*)?|POSIX|")) {
      throw new IllegalArgumentException("the locale " + locale + " is not supported; use C.UTF-8");
    }
    ToolOptions.require(options.all("t").size() < 2, "a second -t");
    Optional<String> separator = options.text("t");
    separator.ifPresent(
        given -> ToolOptions.require(given.length() == 1, "the separator " + given));
    String usual = (options.has("n") ? "n" : "") + (options.has("r") ? "r" : "");
    Comparator<String> byKeys = options.has("k") ? Comparator.comparing(_ -> "") : order(usual);
    for (String written : options.all("k")) {
      Matcher key = KEY.matcher(written);
      ToolOptions.require(key.matches() && options.all("k").size() < 20, "the key " + written);
      int first = Integer.parseInt(key.group(1));
      int last = key.group(3) == null ? Integer.MAX_VALUE : Integer.parseInt(key.group(3));
      String own = key.group(2) + Objects.toString(key.group(4), "");
      byKeys =
          byKeys.thenComparing(
              line -> fields(line, separator, first, last), order(own.isEmpty() ? usual : own));
    }
    var lines = new ArrayList<String>();
    String unreadable = call.wording("cannot read: %s", "%s");
    for (String file : options.operands().isEmpty() ? List.of("-") : options.operands()) {
      ToolOptions.require(
          options.operands().size() < 2 || !Operands.isDirectory(call, file),
          "a directory as input");
      if (Operands.read(
              call,
              List.of(file),
              unreadable,
              call.wording("read failed: %s: Is a directory", ""),
              (_, content) -> lines.addAll(call.lines(content)))
          != 0) {
        return 2;
      }
    }
    // Of lines with the same keys, -u keeps the first.
    lines.sort(options.has("u") ? byKeys : byKeys.thenComparing(order(usual.replace("n", ""))));
    ChargedText text = call.newText();
    for (int i = 0; i < lines.size(); i++) {
      if (i == 0 || !options.has("u") || byKeys.compare(lines.get(i - 1), lines.get(i)) != 0) {
        text.line(lines.get(i));
      } else {
        // Which of them BusyBox keeps depends on its version.
        ToolOptions.require(
            call.isGnu() || lines.get(i).equals(lines.get(i - 1)),
            "-u for different lines with the same key");
      }
    }
    return Printing.print(call, text.toString());
  }

  private static Comparator<String> order(String flags) {
    Comparator<String> order =
        flags.contains("n") ? Comparator.comparing(Sort::number) : Comparator.naturalOrder();
    return flags.contains("r") ? order.reversed() : order;
  }

  private static BigDecimal number(String text) {
    Matcher number = NUMBER.matcher(text);
    return number.lookingAt() ? new BigDecimal(number.group(1)) : BigDecimal.ZERO;
  }

  private static String fields(String line, Optional<String> separator, int first, int last) {
    Stream<String> all =
        separator.isPresent()
            ? Stream.of(line.split(Pattern.quote(separator.get()), -1))
            : FIELD.matcher(line).results().map(field -> field.group());
    return all.limit(last).skip(first - 1L).collect(Collectors.joining(separator.orElse("")));
  }
}
