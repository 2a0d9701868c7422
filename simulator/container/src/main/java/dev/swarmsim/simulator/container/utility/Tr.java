package dev.swarmsim.simulator.container.utility;

import dev.swarmsim.simulator.container.shell.ProgramCall;
import dev.swarmsim.simulator.container.tool.Escapes;
import dev.swarmsim.simulator.container.tool.ToolOptions;
import java.util.List;
import java.util.Map;

/** {@code tr}, which translates, deletes and squeezes characters. */
final class Tr {
  private static final Map<String, String> CLASSES =
      Map.of(
          "[:upper:]",
          "A-Z",
          "[:lower:]",
          "a-z",
          "[:digit:]",
          "0-9",
          "[:alpha:]",
          "A-Za-z",
          "[:alnum:]",
          "0-9A-Za-z",
          "[:space:]",
          "\t-\r ",
          "[:blank:]",
          "\t ");

  private Tr() {}

  static int run(ProgramCall call) {
    ToolOptions options =
        call.options(call.arguments(), "d,delete s,squeeze-repeats c,complement", true);
    boolean deletes = options.has("d");
    List<String> sets =
        options.operands(deletes == options.has("s") ? 2 : 1, deletes && !options.has("s") ? 1 : 2);
    ToolOptions.require(!options.has("c") || deletes, "-c without -d");
    String from = expand(sets.getFirst());
    String to = expand(sets.getLast());
    ToolOptions.require(deletes || !to.isEmpty(), "an empty set");
    var text = new StringBuilder();
    for (char next : ProgramCall.requireText(call.input()).toCharArray()) {
      int index = from.lastIndexOf(next);
      if (deletes && (index >= 0) != options.has("c")) {
        continue;
      }
      char written = deletes || index < 0 ? next : to.charAt(Math.min(index, to.length() - 1));
      boolean repeated = !text.isEmpty() && text.charAt(text.length() - 1) == written;
      if (!(options.has("s") && repeated && to.indexOf(written) >= 0)) {
        text.append(written);
      }
    }
    call.print(text.toString());
    return 0;
  }

  private static String expand(String given) {
    String set = given;
    for (Map.Entry<String, String> named : CLASSES.entrySet()) {
      set = set.replace(named.getKey(), named.getValue());
    }
    ToolOptions.require(
        set.matches("\\p{ASCII}{0,200}")
            && !set.matches("(?s).*(\\[[:=]|\\[.\\*|\\\\[^\\w\\\\]).*"),
        "the set " + given);
    set = Escapes.translate(set, false);
    var all = new StringBuilder();
    for (int i = 0; i < set.length(); i++) {
      char first = set.charAt(i);
      i += set.startsWith("-", i + 1) && i + 2 < set.length() ? 2 : 0;
      ToolOptions.require(first <= set.charAt(i), "the set " + given);
      for (char next = first; next <= set.charAt(i); next++) {
        all.append(next);
      }
    }
    return all.toString();
  }
}
