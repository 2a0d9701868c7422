package dev.swarmsim.simulator.container.utility;

import dev.swarmsim.simulator.container.shell.ChargedText;
import dev.swarmsim.simulator.container.shell.FileTree;
import dev.swarmsim.simulator.container.shell.ProgramCall;
import dev.swarmsim.simulator.container.shell.Wildcard;
import dev.swarmsim.simulator.container.tool.RealOptions;
import dev.swarmsim.simulator.container.tool.ToolOptions;
import dev.swarmsim.simulator.container.tool.Toolset;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;

/** {@code find}, which walks a directory tree in the order of its names. */
final class Find {

  private final FileTree files;
  private final ChargedText text;
  private Optional<String> invented = Optional.empty();
  private int minDepth;
  private int maxDepth = Integer.MAX_VALUE;

  private Find(ProgramCall call) {

    this.files = call.files();
    this.text = call.newText();
  }

  static int run(ProgramCall call) {

    var find = new Find(call);
    List<String> starts =
        call.arguments().stream().takeWhile(word -> !word.matches("-.+|[!(]")).toList();
    Predicate<String> tests =
        find.expression(
            new ArrayDeque<>(call.arguments().subList(starts.size(), call.arguments().size())));
    if (find.invented.isPresent()) {
      call.fail(
          call.wording("unknown predicate `%s'", "unrecognized: %s")
              .formatted(find.invented.get()));
      return call.isGnu() ? 1 : call.misused("");
    }
    int status =
        Operands.each(
            call,
            starts.isEmpty() ? List.of(".") : starts,
            call.wording("‘%s’", "%s"),
            start -> {
              find.files.require(start);
              find.visit(start, 0, tests, false);
            });
    call.print(find.text.toString());
    return status;
  }

  /** Parses a list of tests that must all hold, which is enough for the usual searches. */
  private Predicate<String> expression(Deque<String> words) {
    Predicate<String> all = _ -> true;
    while (!words.isEmpty()) {
      boolean negated =
          words.element().matches("!|-not") && words.size() > 1 && words.remove() != null;
      String name = words.remove();
      if (name.equals("-print") && words.isEmpty() && !negated) {
        break;
      } else if (name.matches("-(?!newer)[a-z]+")
          && RealOptions.rejection("find", Toolset.GNU, "-" + name).isPresent()) {
        invented = Optional.of(name);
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
      default -> _ -> true;
    };
  }

  /** Visits a path. {@code noted} means that an ancestor was already reported as incomplete. */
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
}
