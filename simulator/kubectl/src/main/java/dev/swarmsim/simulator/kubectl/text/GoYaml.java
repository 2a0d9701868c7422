package dev.swarmsim.simulator.kubectl.text;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.object.TreeJson;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Writes an object as {@code kubectl get -o yaml} does: go-yaml 2, with sorted keys and lines
 * folded after 80 columns.
 */
public final class GoYaml {
  private static final int WIDTH = 80;
  private static final Pattern OTHER_TYPE =
      Pattern.compile(
          "\\d{4}-\\d\\d?-\\d\\d?([Tt"
              + " ]\\d\\d?:\\d\\d?:\\d\\d?(\\.\\d+)?(Z|[-+]\\d\\d:\\d\\d)?)?|[-+]?\\d[\\d_]*(:[0-5]?\\d)++(\\.[\\d_]*)?");
  private static final Pattern NEEDS_QUOTES =
      Pattern.compile("^([#,\\[\\]{}&*!|>'\"%@` ]|[-?]( |$)|---|\\.\\.\\.)|:( |$)| #| $");
  private static final Pattern UNPRINTABLE =
      Pattern.compile("[^\\n\\x20-\\x7e\\xa0-\\ud7ff\\ue000-\\ufffd]");

  private static final Pattern KEY_PART = Pattern.compile("\\d+|.", Pattern.DOTALL);

  private final StringBuilder text = new StringBuilder();
  private int lineStart;

  private GoYaml() {}

  public static String of(Tree object) {
    var writer = new GoYaml();
    writer.mapping(object, 0);
    return writer.text.append('\n').toString();
  }

  private void newline(int indent) {
    lineStart = text.append('\n').length();
    text.repeat(' ', indent);
  }

  private void mapping(Tree tree, int indent) {
    var sorted = new TreeMap<String, String>();
    tree.keys().forEach(key -> sorted.put(sortKey(key), key));
    List<String> keys = List.copyOf(sorted.values());
    for (int i = 0; i < keys.size(); i++) {
      if (i > 0) {
        newline(indent);
      }
      string(keys.get(i), indent, false);
      text.append(':');
      switch (tree.get(keys.get(i))) {
        case Tree inner when !inner.isEmpty() -> {
          newline(indent + 2);
          mapping(inner, indent + 2);
        }
        case List<?> items when !items.isEmpty() -> {
          newline(indent);
          sequence(items, indent);
        }
        case Object value -> {
          text.append(' ');
          item(value, indent + 2);
        }
      }
    }
  }

  /** go-yaml sorts other characters before numbers, numbers by their value, and letters last. */
  private static String sortKey(String key) {
    return KEY_PART
        .matcher(key)
        .results()
        .map(part -> part.group())
        .map(part ->
            Character.isDigit(part.charAt(0))
                ? "2" + (char) part.length() + part
                : (Character.isLetter(part.charAt(0)) ? "3" : "1") + part)
        .collect(Collectors.joining());
  }

  private void sequence(List<?> items, int indent) {
    for (int i = 0; i < items.size(); i++) {
      if (i > 0) {
        newline(indent);
      }
      text.append("- ");
      item(items.get(i), indent + 2);
    }
  }

  private void item(Object value, int indent) {
    switch (value) {
      case Tree tree when !tree.isEmpty() -> mapping(tree, indent);
      case List<?> items when !items.isEmpty() -> sequence(items, indent);
      case String string -> string(string, indent, true);
      default -> text.append(TreeJson.of(value));
    }
  }

  private void string(String value, int indent, boolean folds) {
    boolean lines = value.contains("\n");
    if (UNPRINTABLE.matcher(value).find()
        || (lines && (!folds || value.contains(" \n") || value.endsWith(" ")))
        || !(ManifestYaml.resolve(value) instanceof String)
        || OTHER_TYPE.matcher(value).matches()) {
      folded(TreeJson.of(value), indent, folds, true);
    } else if (lines) {
      literal(value, indent);
    } else {
      folded(
          NEEDS_QUOTES.matcher(value).find() ? "'" + value.replace("'", "''") + "'" : value,
          indent,
          folds,
          false);
    }
  }

  private void literal(String value, int indent) {
    text.append(value.startsWith(" ") || value.startsWith("\n") ? "|2" : "|");
    text.append(
        !value.endsWith("\n") ? "-" : value.endsWith("\n\n") || value.length() == 1 ? "+" : "");
    for (String line : value.lines().toList()) {
      newline(line.isEmpty() ? 0 : indent);
      text.append(line);
    }
  }

  private void folded(String written, int indent, boolean folds, boolean escapes) {
    int last = written.length() - (escapes || written.startsWith("'") ? 2 : 1);
    for (int i = 0; i < written.length(); i++) {
      if (folds
          && written.charAt(i) == ' '
          && text.length() - lineStart > WIDTH
          && i > 0
          && i < last
          && written.charAt(i - 1) != ' '
          && (escapes || written.charAt(i + 1) != ' ')) {
        newline(indent);
        text.append(written.charAt(i + 1) == ' ' ? "\\" : "");
      } else {
        text.append(written.charAt(i));
      }
    }
  }
}
