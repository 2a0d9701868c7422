package dev.swarmsim.simulator.engine.builder;

import java.util.Iterator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A here-document of RUN, COPY or ADD (BuildKit, {@code frontend/dockerfile/parser}).
 *
 * @param name the terminator, which is also the name of a copied file
 * @param expands whether the name has no quotes, so that variables are substituted
 * @param stripsTabs whether the operator is {@code <<-}
 * @param written the lines as they are in the Dockerfile
 */
record Heredoc(String name, boolean expands, boolean stripsTabs, String written) {
  private static final Pattern MARKER = Pattern.compile("\\d*<<(-?)([^<]+)");

  /** Returns whether a word of an instruction starts a here-document. */
  static boolean isMarker(String word) {
    return MARKER.matcher(word).matches();
  }

  /**
   * Reads the document that a word starts; empty if it starts none.
   *
   * @throws BuildException if the terminator is missing
   */
  static Optional<Heredoc> read(String word, Iterator<String> lines) {
    Matcher marker = MARKER.matcher(word);
    if (!marker.matches()) {
      return Optional.empty();
    }
    boolean stripsTabs = !marker.group(1).isEmpty();
    String name = marker.group(2).replaceAll("[\"'\\\\]", "");
    var text = new StringBuilder();
    while (lines.hasNext()) {
      String line = lines.next();
      if ((stripsTabs ? withoutTabs(line) : line).equals(name)) {
        return Optional.of(
            new Heredoc(name, name.equals(marker.group(2)), stripsTabs, text.toString()));
      }
      text.append(line).append('\n');
    }
    throw new BuildException("unterminated heredoc");
  }

  String content() {
    return stripsTabs ? withoutTabs(written) : written;
  }

  private static String withoutTabs(String text) {
    return text.replaceAll("(?m)^\t+", "");
  }
}
