package dev.swarmsim.api;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The pages on whose code a reader may rely.
 *
 * @param pages their texts, by their paths in the checkout
 * @param leftOut the names of classes by which the pages mean something else
 */
record Manual(SortedMap<String, String> pages, Set<String> leftOut) {
  static final Manual EMPTY = new Manual(new TreeMap<>(), Set.of());

  /** Markdown's forms of code: two fences, backticks, HTML and an indented block. */
  private static final Pattern CODE =
      Pattern.compile(
          "(?sm)```.*?```|~~~.*?~~~|`[^`]*`|<code\\b.*?</code>|^(#[^\n]*)?(\n( {4}|\t)[^\n]*)+");

  private static final Pattern WORD = Pattern.compile("\\w+");
  private static final Pattern JAVA = Pattern.compile("(?sm)^```java$(.*?)^```$");

  /** Finds at least the blocks that {@code scripts/examples.awk} copies for a release. */
  private static final Pattern CLASS =
      Pattern.compile("(?m)^(public )?(final |abstract )?(class|interface|record|enum) ");

  static Manual of(Path checkout, Path api) throws IOException {
    var files =
        new ArrayList<>(
            List.of(checkout.resolve("README.md"), checkout.resolve("scenarios/README.md")));
    try (Stream<Path> docs = Files.walk(checkout.resolve("docs"))) {
      docs.filter(file -> file.toString().endsWith(".md")).forEach(files::add);
    }
    var pages = new TreeMap<String, String>();
    for (Path file : files) {
      pages.put(checkout.relativize(file).toString(), Files.readString(file));
    }
    Set<String> leftOut =
        Files.readAllLines(api.resolve("left-out.txt")).stream()
            .map(line -> line.replaceFirst("#.*", "").strip())
            .collect(Collectors.toSet());
    return new Manual(pages, leftOut);
  }

  /** Returns each word in code that is not left out, with the first page that has it. */
  SortedMap<String, String> wordsInCode() {
    var words = new TreeMap<String, String>();
    pages.forEach((page, text) -> {
      for (MatchResult code : CODE.matcher(text).results().toList()) {
        WORD.matcher(code.group()).results().forEach(w -> words.putIfAbsent(w.group(), page));
      }
    });
    words.keySet().removeAll(leftOut);
    return words;
  }

  /** Returns the whole Java classes of a page. */
  List<String> examples(String page) {
    return JAVA.matcher(pages.get(page))
        .results()
        .map(block -> block.group(1))
        .filter(CLASS.asPredicate())
        .toList();
  }
}
