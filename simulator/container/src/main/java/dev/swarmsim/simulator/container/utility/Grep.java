package dev.swarmsim.simulator.container.utility;

import dev.swarmsim.simulator.base.bounded.GoRegexp;
import dev.swarmsim.simulator.container.shell.ChargedText;
import dev.swarmsim.simulator.container.shell.ProgramCall;
import dev.swarmsim.simulator.container.tool.PosixRegexp;
import dev.swarmsim.simulator.container.tool.ToolOptions;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** {@code grep} for fixed strings and for the expressions of {@link PosixRegexp}. */
final class Grep {
  private static final String OPTIONS =
      "c,count E,extended-regexp F,fixed-strings i,ignore-case q,quiet v,invert-match n,line-number"
          + " o,only-matching w,word-regexp x l h H e,regexp= m,max-count= A,after-context="
          + " B,before-context= C,context= color,colour line-buffered";

  private final ProgramCall call;
  private final ChargedText text;
  private final ToolOptions options;
  private final List<GoRegexp> patterns = new ArrayList<>();
  private final List<String> files;
  private final int before;
  private final int after;
  private final int maxCount;
  private boolean found;

  /** The index of the line that was printed last. BusyBox keeps it from one file to the next. */
  private int last;

  private Grep(ProgramCall call) {
    this.call = call;
    text = call.newText();
    options =
        call.options(
            call.isGnu() ? ToolOptions.withNumberAs("-C", call.arguments()) : call.arguments(),
            OPTIONS,
            false);
    ToolOptions.require(
        !(options.has("E") && options.has("F")) && !(options.has("h") && options.has("H")),
        "a conflict of options");
    ToolOptions.require(call.isGnu() || !(options.has("o") && options.has("v")), "-o with -v");
    List<String> operands = options.operands(options.has("e") ? 0 : 1, Integer.MAX_VALUE);
    files = operands.subList(options.has("e") ? 0 : 1, operands.size());
    String all = options.has("e") ? String.join("\n", options.all("e")) : operands.getFirst();
    ToolOptions.require(all.length() <= GoRegexp.MAX_SIZE, "a pattern of this length");
    for (String pattern : all.split("\n", -1)) {
      patterns.add(compile(pattern));
    }
    ToolOptions.require(!options.has("o") || patterns.size() == 1, "-o with several patterns");
    before = ToolOptions.count(options.text("B").or(() -> options.text("C")).orElse("0"));
    after = ToolOptions.count(options.text("A").or(() -> options.text("C")).orElse("0"));
    maxCount = options.text("m").map(ToolOptions::count).orElse(Integer.MAX_VALUE);
    ToolOptions.require(call.isGnu() || !options.has("m") || after == 0, "-m with a context");
    ToolOptions.require(!options.has("o") || before + after == 0, "-o with a context");
  }

  static int run(ProgramCall call) {
    var grep = new Grep(call);
    ToolOptions.require(
        !call.isGnu()
            || !grep.options.has("c")
            || grep.files.stream().noneMatch(path -> Operands.isDirectory(call, path)),
        "-c for a directory");
    ToolOptions.require(
        call.isGnu() || !grep.options.has("l") || !grep.options.has("c"), "-l with -c");
    int status = 0;
    // With -q, the first match ends the search.
    for (String file : grep.files.isEmpty() ? List.of("-") : grep.files) {
      status |=
          grep.found && grep.options.has("q")
              ? 0
              : Operands.read(call, List.of(file), grep::search);
    }
    if (grep.options.has("q")) {
      return grep.found ? 0 : 1 + status;
    }
    call.print(grep.text.toString());
    return status != 0 ? 2 : grep.found ? 0 : 1;
  }

  private GoRegexp compile(String pattern) {
    String plain =
        options.has("F")
            ? GoRegexp.quote(pattern)
            : PosixRegexp.translate(pattern, options.has("E") || call.name().equals("egrep"));
    String edge = options.has("o") ? "\\b(?:%s)\\b" : "(?:^|\\W)(?:%s)(?:\\W|$)";
    String form = options.has("x") ? "^(?:%s)$" : options.has("w") ? edge : "%s";
    return PosixRegexp.compile((options.has("i") ? "(?i)" : "") + form.formatted(plain), pattern);
  }

  private void search(String file, String content) {
    String name = file.equals("-") ? "(standard input)" : file;
    List<String> lines = call.lines(content);
    var selected = new BitSet();
    for (int i = 0, count = 0; i < lines.size() && count < maxCount; i++) {
      String line = lines.get(i);
      if (patterns.stream().anyMatch(pattern -> pattern.occursIn(line)) != options.has("v")) {
        selected.set(i);
        count++;
      }
    }
    found |= !selected.isEmpty();
    if (options.has("l")) {
      text.add(selected.isEmpty() ? "" : name + "\n");
    } else if (options.has("c")) {
      text.add(label(name, ':')).line(Integer.toString(selected.cardinality()));
    } else {
      print(name, lines, selected);
    }
  }

  private void print(String name, List<String> lines, BitSet selected) {
    boolean groups = options.has("A") || options.has("B") || options.has("C");
    last = call.isGnu() ? -2 : last;
    int nearest = selected.nextSetBit(0);
    for (int i = 0; i < lines.size() && nearest >= 0; i++) {
      nearest = nearest < i - after ? selected.nextSetBit(i - after) : nearest;
      if (nearest < 0 || nearest - before > i) {
        continue;
      }
      text.add(
          groups && i != last + 1 && !text.isEmpty() && (call.isGnu() || before + after > 0)
              ? "--\n"
              : "");
      last = i;
      char sign = selected.get(i) ? ':' : '-';
      String prefix = label(name, sign) + (options.has("n") ? (i + 1) + "" + sign : "");
      if (options.has("o")) {
        patterns
            .getFirst()
            .forEachMatch(
                lines.get(i),
                match -> {
                  String part = match.groups().getFirst();
                  text.add(part.isEmpty() ? "" : prefix + part + "\n");
                  return true;
                });
      } else {
        text.add(prefix).line(lines.get(i));
      }
    }
  }

  private String label(String name, char sign) {
    return options.has("H") || (files.size() > 1 && !options.has("h")) ? name + sign : "";
  }
}
