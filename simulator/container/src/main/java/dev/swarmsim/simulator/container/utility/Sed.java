package dev.swarmsim.simulator.container.utility;

import dev.swarmsim.simulator.container.files.FileChange;
import dev.swarmsim.simulator.container.shell.ChargedText;
import dev.swarmsim.simulator.container.shell.ProgramCall;
import dev.swarmsim.simulator.container.tool.ToolOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** Runs {@code sed} on files or standard input; {@link SedScript} has its commands. */
final class Sed {
  private Sed() {}

  static int run(ProgramCall call) {
    // The suffix for a backup is optional, so it must be attached to -i.
    var words = new ArrayList<String>();
    Optional<String> suffix = Optional.empty();
    for (String word : call.arguments()) {
      boolean inPlace = word.matches("-[Enr]*i.*|--in-place");
      if (inPlace) {
        suffix = Optional.of(word.startsWith("--") ? "" : word.substring(word.indexOf('i') + 1));
      }
      String others = inPlace ? word.replaceFirst("-?i.*", "") : word;
      if (!inPlace || others.length() > 1) {
        words.add(others);
      }
    }
    ToolOptions options = call.options(words, "n,quiet E,r,regexp-extended e,expression=", false);
    List<String> operands = options.operands(options.has("e") ? 0 : 1, Integer.MAX_VALUE);
    List<String> files = operands.subList(options.has("e") ? 0 : 1, operands.size());
    String text = options.has("e") ? String.join("\n", options.all("e")) : operands.getFirst();
    if (text.matches("s/[^/\\\\]*/[^/\\\\]*")) {
      return call.fail(
          call.wording(
              "-e expression #1, char " + text.length() + ": unterminated `s' command",
              "unmatched '/'"));
    }
    var script = new SedScript(call, text, options.has("E"), options.has("n"));
    if (files.isEmpty() && suffix.isPresent()) {
      return call.isGnu() ? 3 + call.fail("no input files") : call.fail("-i requires an argument");
    }
    // BusyBox reads a directory as an empty file.
    ToolOptions.require(
        (!call.isGnu() && suffix.isEmpty())
            || files.stream().noneMatch(path -> Operands.isDirectory(call, path)),
        "a directory as input");
    ChargedText all = call.newText();
    var open = new AtomicBoolean();
    Optional<String> backup = suffix;
    int status =
        Operands.read(
            call,
            files,
            call.wording("can't read %s", "%s"),
            "",
            (path, content) -> {
              if (backup.isEmpty() && !content.isEmpty()) {
                // The real sed adds the missing line end only if more output follows.
                ToolOptions.require(
                    !open.get()
                        || !(options.has("n") || text.matches("(?s).*[dq]\\s*([;}\\n].*)?")),
                    "leaving out lines after a file without a line end");
                all.add(open.getAndSet(!content.endsWith("\n")) ? "\n" : "")
                    .add(ProgramCall.requireText(content));
              } else if (backup.isPresent()) {
                String changed = script.apply(content);
                ToolOptions.require(call.isGnu() || !script.hasQuit(), "q with -i");
                call.files().write(FileChange.Kind.WRITE, path + backup.get(), content);
                call.files().write(FileChange.Kind.WRITE, path, changed);
              }
            });
    call.print(script.apply(all.toString()));
    // After q, the real program does not open the remaining files.
    ToolOptions.require(
        status == 0 || !script.hasQuit() || backup.isPresent(), "q with a missing file");
    return call.isGnu() ? 2 * status : status;
  }
}
