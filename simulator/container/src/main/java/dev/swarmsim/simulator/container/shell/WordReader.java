package dev.swarmsim.simulator.container.shell;

import dev.swarmsim.simulator.container.tool.Escapes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Lexer for shell words: quotes, variables and substitutions. Holds the parser's position. */
final class WordReader {
  /** Limit on the depth of commands and expressions, which are parsed recursively. */
  static final int MAX_NESTING = 32;

  private static final Pattern NAME = Pattern.compile("[A-Za-z_]\\w*|[0-9?$@*#]");
  private static final Pattern OPERATOR = Pattern.compile(":?[-=+?]|##?|%%?|//?|:|\\^\\^|,,|");
  private static final Pattern HOME = Pattern.compile("~(?=[/\\s;&|)<>]|$)");
  private static final Pattern ASSIGNED = Pattern.compile("[A-Za-z_]\\w*=");

  private static final Pattern TERMINATOR = Pattern.compile("(-?)[ \\t]*([^\\s;&|()<>]+)");
  private static final Pattern LINE_END = Pattern.compile("(?<!\\\\)\n");
  private static final int MAX_DOCUMENTS = 100;

  /** The script without the here-documents that have been read. */
  private String text;

  private int documents;
  private int at;
  private int depth;

  WordReader(String text) {
    this.text = text;
  }

  /** Parses something one level deeper. */
  <T> T nested(Supplier<T> parser) {
    if (++depth > MAX_NESTING) {
      throw new IllegalArgumentException(ShellLine.TOO_DEEP);
    }
    T parsed = parser.get();
    depth--;
    return parsed;
  }

  /** Returns the current position. */
  int at() {
    return at;
  }

  /** Sets the current position. */
  void goTo(int place) {
    at = place;
  }

  /** Returns whether the whole text is consumed. */
  boolean atEnd() {
    return at == text.length();
  }

  /** Returns a matcher that starts at the current position. */
  Matcher here(Pattern pattern) {
    return pattern.matcher(text).region(at, text.length());
  }

  /** Returns the next character without consuming it. Must not be called at the end. */
  char next() {
    return text.charAt(at);
  }

  /** Returns whether the remaining text starts with a prefix. */
  boolean starts(String prefix) {
    return text.startsWith(prefix, at);
  }

  IllegalArgumentException syntaxError() {
    if (at >= text.stripTrailing().length()) {
      return new IncompleteScriptException(text);
    }
    return unexpected();
  }

  /** Returns the error for text that no further line can complete. */
  IllegalArgumentException unexpected() {
    return new IllegalArgumentException(
        "unsupported shell syntax at character %s: %s".formatted(at + 1, text.substring(at)));
  }

  boolean blank() {
    return at < text.length() && " \t".indexOf(text.charAt(at)) >= 0;
  }

  boolean atEndOfCommand() {
    return at == text.length() || ";&|\n)#".indexOf(text.charAt(at)) >= 0;
  }

  Word word() {
    int start = at;
    Word word = wordUpTo(" \t\n;&|()<>");
    if (at == start || starts("(")) {
      throw syntaxError();
    }
    return word;
  }

  private Word wordUpTo(String ends) {
    List<Word.Part> parts = new ArrayList<>();
    var plain = new StringBuilder();
    while (at < text.length() && ends.indexOf(next()) < 0) {
      boolean home =
          next() == '~'
              && parts.isEmpty()
              && (plain.isEmpty() || ASSIGNED.matcher(plain).matches())
              && here(HOME).lookingAt();
      if (accept("\\\n")) {
        continue;
      } else if (!home && "'\"\\$`".indexOf(next()) < 0) {
        plain.append(text.charAt(at++));
        continue;
      }
      flush(plain, false, parts);
      parts.addAll(special());
    }
    flush(plain, false, parts);
    return parts.isEmpty() ? Word.literal("") : new Word(parts);
  }

  /** Reads a part that begins with a special character. */
  private List<Word.Part> special() {
    if (accept("~")) {
      return List.of(new Word.Variable("HOME", ":-", List.of(Word.literal("~")), true));
    } else if (accept("\\")) {
      return Word.literal(String.valueOf(text.charAt(checked(atEnd() ? -1 : at++)))).parts();
    } else if (accept("'")) {
      int start = at;
      at = checked(text.indexOf('\'', start)) + 1;
      return Word.literal(text.substring(start, at - 1)).parts();
    } else if (accept("$'")) {
      return Word.literal(Escapes.translate(escapedUpTo('\''), true)).parts();
    }
    return next() == '"' ? quoted() : List.of(substitution(false));
  }

  /** Reads past the next occurrence of a character that no backslash escapes. */
  private String escapedUpTo(char end) {
    int start = at;
    while (text.charAt(checked(at < text.length() ? at : -1)) != end) {
      at += next() == '\\' ? 2 : 1;
    }
    return text.substring(start, at++);
  }

  /** Reads the rest of a {@code <<} operator, and takes its document from the following lines. */
  Word hereDocument() {
    Matcher terminator = here(TERMINATOR);
    if (!terminator.lookingAt() || ++documents > MAX_DOCUMENTS) {
      throw syntaxError();
    }
    at = terminator.end();
    String name = terminator.group(2).replaceAll("[\"'\\\\]", "");
    Matcher lineEnd = here(LINE_END);
    int start = checked(lineEnd.find() ? lineEnd.end() : -1);
    String tabs = terminator.group(1).isEmpty() ? "" : "\t*+";
    Matcher last = Pattern.compile("(?md)^" + tabs + Pattern.quote(name) + "$\n?").matcher(text);
    int end = checked(last.find(start) ? last.start() : -1);
    String document = text.substring(start, end).replaceAll("(?md)^" + tabs, "");
    text = text.substring(0, start) + text.substring(last.end());
    if (!name.equals(terminator.group(2))) {
      return Word.literal(document);
    }
    var reader = new WordReader(document);
    reader.depth = depth;
    return new Word(reader.nested(() -> reader.expandable("\\$`\n", reader::atEnd)));
  }

  private int checked(int place) {
    if (place < 0) {
      throw new IncompleteScriptException(text);
    }
    return place;
  }

  private static void flush(StringBuilder plain, boolean quoted, List<Word.Part> parts) {
    if (!plain.isEmpty()) {
      parts.add(new Word.Literal(plain.toString(), quoted));
      plain.setLength(0);
    }
  }

  private List<Word.Part> quoted() {
    at++;
    List<Word.Part> parts =
        expandable("\\\"$`\n", () -> text.charAt(checked(atEnd() ? -1 : at)) == '"');
    at++;
    return parts;
  }

  /** Reads text with substitutions, in which a backslash escapes only some characters. */
  private List<Word.Part> expandable(String escapable, BooleanSupplier ended) {
    List<Word.Part> parts = new ArrayList<>();
    var plain = new StringBuilder();
    while (!ended.getAsBoolean()) {
      char next = text.charAt(at);
      if (next == '$' || next == '`') {
        flush(plain, true, parts);
        parts.add(substitution(true));
      } else {
        boolean escaped =
            next == '\\' && at + 1 < text.length() && escapable.indexOf(text.charAt(at + 1)) >= 0;
        at += escaped ? 1 : 0;
        if (!escaped || text.charAt(at) != '\n') {
          plain.append(text.charAt(at));
        }
        at++;
      }
    }
    flush(plain, true, parts);
    return parts.isEmpty() ? Word.literal("").parts() : parts;
  }

  /** Reads what begins with a dollar sign or a backtick. */
  private Word.Part substitution(boolean quoted) {
    if (accept("`")) {
      var reader = new WordReader(escapedUpTo('`').replaceAll("\\\\([$`\\\\])", "$1"));
      reader.depth = depth;
      return new Word.Substitution(reader.nested(() -> ShellReader.read(reader)), quoted);
    }
    at++;
    if (accept("((")) {
      int end = closing("(", ')');
      Word inside = inside(text.substring(at, end));
      at = end + 1;
      if (!accept(")")) {
        throw syntaxError();
      }
      return new Word.Calculation(inside, quoted);
    }
    if (accept("(")) {
      Script script = new ShellReader(this).script(Set.of());
      if (!accept(")")) {
        throw syntaxError();
      }
      return new Word.Substitution(script, quoted);
    }
    if (accept("{")) {
      return nested(() -> braced(quoted));
    }
    if (accept("!")) {
      return new Word.Variable("!", "", List.of(), quoted);
    }
    Matcher name = here(NAME);
    if (name.lookingAt()) {
      at = name.end();
      return new Word.Variable(name.group(), "", List.of(), quoted);
    }
    return new Word.Literal("$", true);
  }

  /** Returns the position of the bracket that closes the one just read. */
  private int closing(String opening, char closing) {
    int open = 1;
    for (int i = at; i < text.length(); i++) {
      if (text.startsWith(opening, i)) {
        open++;
      } else if (text.charAt(i) == closing && --open == 0) {
        return i;
      }
    }
    throw new IncompleteScriptException(text);
  }

  /** Reads the rest of <code>${…}</code>. */
  private Word.Part braced(boolean quoted) {
    boolean length = !starts("#}") && accept("#");
    String name = take(NAME);
    String operator = length ? Parameters.LENGTH : take(OPERATOR);
    var operands = new ArrayList<Word>();
    if (operator.matches("//?|:")) {
      String separator = operator.substring(0, 1);
      operands.add(wordUpTo("}" + separator));
      if (accept(separator)) {
        operands.add(wordUpTo("}"));
      }
    } else if (quoted && Parameters.selects(operator)) {
      operands.add(quotedOperand());
    } else if (operator.matches("[-:=+?#%]+")) {
      operands.add(wordUpTo("}"));
    }
    if (!accept("}") || (name.matches("[@*]") && !operator.isEmpty())) {
      throw syntaxError();
    }
    return new Word.Variable(name, operator, operands, quoted);
  }

  /** Inside double quotes, the single quotes of a default value are text. */
  private Word quotedOperand() {
    var parts = new ArrayList<Word.Part>();
    while (!starts("}")) {
      parts.addAll(
          starts("\"")
              ? quoted()
              : expandable(
                  "\\\"$`}\n", () -> "\"}".indexOf(text.charAt(checked(atEnd() ? -1 : at))) >= 0));
    }
    return new Word(parts);
  }

  private String take(Pattern pattern) {
    Matcher found = here(pattern);
    if (!found.lookingAt()) {
      throw syntaxError();
    }
    at = found.end();
    return found.group();
  }

  /** Parses text as if it were in double quotes. */
  private Word inside(String part) {
    var reader = new WordReader("\"" + part.replace("\"", "\\\"") + "\"");
    reader.depth = depth;
    return new Word(reader.nested(reader::quoted));
  }

  boolean accept(String symbol) {
    boolean there = text.startsWith(symbol, at);
    at += there ? symbol.length() : 0;
    return there;
  }

  void skipBlanks() {
    while (blank() || text.startsWith("\\\n", at)) {
      at += blank() ? 1 : 2;
    }
  }
}
