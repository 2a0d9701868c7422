package dev.swarmsim.simulator.container.utility;

import dev.swarmsim.simulator.container.shell.ChargedText;
import dev.swarmsim.simulator.container.shell.FileTree;
import dev.swarmsim.simulator.container.shell.ProgramCall;
import dev.swarmsim.simulator.container.shell.Wildcard;
import dev.swarmsim.simulator.container.tool.ToolOptions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/** {@code find} and {@code du}, which walk a directory tree in the order of its names. */
final class Walk {
  private final ProgramCall call;
  private final FileTree files;
  private final ChargedText text;
  private int minDepth;
  private int maxDepth = Integer.MAX_VALUE;

  private Walk(ProgramCall call) {
    this.call = call;
    this.files = call.files();
    this.text = call.newText();
  }

  static int find(ProgramCall call) {
    var walk = new Walk(call);
    List<String> starts =
        call.arguments().stream().takeWhile(word -> !word.matches("-.+|[!(]")).toList();
    Predicate<String> tests =
        walk.expression(
            new ArrayDeque<>(call.arguments().subList(starts.size(), call.arguments().size())));
    int status =
        Operands.each(
            call,
            starts.isEmpty() ? List.of(".") : starts,
            call.wording("‘%s’", "%s"),
            start -> {
              walk.files.require(start);
              walk.visit(start, 0, tests, false);
            });
    call.print(walk.text.toString());
    return status;
  }

  /** Reads tests that must all hold, as the usual searches have them. */
  private Predicate<String> expression(Deque<String> words) {
    Predicate<String> all = path -> true;
    while (!words.isEmpty()) {
      boolean negated =
          words.element().matches("!|-not") && words.size() > 1 && words.remove() != null;
      String name = words.remove();
      if (name.equals("-print") && words.isEmpty() && !negated) {
        break;
      }
      ToolOptions.require(
          name.matches("-(i?name|path|type|m(ax|in)depth)") && !words.isEmpty(),
          "this use of " + name);
      Predicate<String> test = test(name, words.remove());
      all = all.and(negated ? test.negate() : test);
    }
    return all;
  }

  private Predicate<String> test(String name, String value) {
    switch (name) {
      case "-maxdepth" -> maxDepth = ToolOptions.count(value);
      case "-mindepth" -> minDepth = ToolOptions.count(value);
      case "-type" -> ToolOptions.require(value.matches("[df]"), "-type " + value);
      case "-name", "-iname" -> ToolOptions.require(!value.contains("/"), "a name with a slash");
      default -> {}
    }
    return switch (name) {
      case "-name" -> path -> Wildcard.matches(value, Operands.baseName(path));
      case "-iname" ->
          path ->
              Wildcard.matches(
                  value.toLowerCase(Locale.ROOT), Operands.baseName(path).toLowerCase(Locale.ROOT));
      case "-path" -> path -> Wildcard.matches(value, path);
      case "-type" -> path -> files.isFile(path) == value.equals("f");
      default -> path -> true;
    };
  }

  /** One note covers all that lies below a directory. */
  private void visit(String path, int depth, Predicate<String> tests, boolean noted) {
    if (depth >= minDepth && tests.test(path)) {
      text.line(path);
    }
    if (depth < maxDepth && files.isDirectory(path)) {
      for (String name : noted ? files.knownNames(path) : files.namesInPart(path)) {
        visit(Operands.join(path, name), depth + 1, tests, noted || !files.isComplete(path));
      }
    }
  }

  static int du(ProgramCall call) {
    var walk = new Walk(call);
    ToolOptions options = call.options("s,summarize h,human-readable a k c d,max-depth=");
    ToolOptions.require(
        !options.has("s") || !(options.has("a") || options.has("d")), "-s with -a or -d");
    ToolOptions.require(!options.has("k") || !options.has("h"), "-k with -h");
    walk.maxDepth =
        options.has("s") ? 0 : options.text("d").map(ToolOptions::count).orElse(Integer.MAX_VALUE);
    List<String> paths = options.operands().isEmpty() ? List.of(".") : options.operands();
    var sizes = new ArrayList<Long>();
    int status =
        Operands.each(
            call,
            paths,
            call.wording("cannot access '%s'", "%s"),
            path -> {
              walk.files.require(path);
              sizes.add(walk.measure(options, path, 0));
            });
    if (options.has("c")) {
      walk.show(options, sizes.stream().mapToLong(Long::longValue).sum(), "total");
    }
    call.print(walk.text.toString());
    return status;
  }

  private long measure(ToolOptions options, String path, int depth) {
    long bytes = Listing.usedBytes(files, path);
    boolean directory = files.isDirectory(path);
    for (String name : directory ? files.names(path) : List.<String>of()) {
      bytes += measure(options, Operands.join(path, name), depth + 1);
    }
    if (depth <= maxDepth && (directory || depth == 0 || options.has("a"))) {
      show(options, bytes, path);
    }
    return bytes;
  }

  private void show(ToolOptions options, long bytes, String name) {
    text.line(
        (options.has("h") ? Listing.size(call, bytes) : Long.toString(bytes / 1024)) + "\t" + name);
  }
}
