package dev.swarmsim.simulator.kube.imported;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Names what copying or editing has done to a manifest that cannot be read. It quotes none of the
 * text.
 */
final class YamlMistakes {
  private record Sign(Pattern pattern, String cause) {
    Sign(String regex, String cause) {
      this(Pattern.compile(regex), cause);
    }
  }

  private static final List<Sign> SIGNS =
      List.of(
          new Sign(
              "```|~~~",
              "this is a fence of Markdown; remove it, and the text around the manifests"),
          new Sign(
              "[ -]*+([\\w./-]++:)?[\\u00a0\\u2000-\\u200b\\u202f\\u3000]",
              "this line has a non-breaking or other Unicode space, as from a web page; replace it"
                  + " with a normal space"),
          new Sign("[ -]*+([\\w./-]++: *+)?\t", "this line has a tab where YAML needs spaces"),
          new Sign(
              "[ -]*+([\\w./-]++: ++)?\\{\\{",
              "this is a template; render it first, as with helm template"),
          new Sign("<{7} |={7}$", "this is the mark of a merge conflict"));

  /** Begins a text of several lines, in which anything is allowed. */
  private static final Pattern BLOCK = Pattern.compile(".*[:-] [|>][-+\\d]{0,2} *");

  private YamlMistakes() {}

  /** Returns the first one in a document that begins at this place. */
  static Optional<InvalidManifestException> in(String document, ManifestOrigin start) {
    List<String> lines = document.lines().toList();
    int blockIndent = Integer.MAX_VALUE;
    boolean json = document.matches("(?s)\\s*+\\{\\s*+\".*");
    for (int i = 0; i < lines.size(); i++) {
      String line = json ? lines.get(i).replace('\t', ' ') : lines.get(i);
      int indent = (int) line.chars().takeWhile(next -> next == ' ').count();
      if (indent == line.length() || indent > blockIndent) {
        continue;
      }
      blockIndent = BLOCK.matcher(line).matches() ? indent : Integer.MAX_VALUE;
      for (Sign sign : SIGNS) {
        if (sign.pattern().matcher(line).lookingAt()) {
          return Optional.of(new InvalidManifestException(start.inText(i), sign.cause()));
        }
      }
    }
    return Optional.empty();
  }
}
