package dev.swarmsim.simulator.container.shell;

import dev.swarmsim.simulator.wording.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Lexer for shell words: quotes, variables and substitutions. Holds the parser's position. */
final class WordReader {
  /** Limit on the depth of commands and expressions, which are parsed recursively. */
  static final int MAX_NESTING = 32;

  private static final Pattern NAME = Pattern.compile("[A-Za-z_]\\w*|[1-9?$@*#]");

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
      throw new IllegalArgumentException(Phrase.SHELL_DEPTH.with());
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
    return new IllegalArgumentException(Phrase.SHELL_SYNTAX.with(at + 1, text.substring(at)));
  }

  boolean blank() {
    return at < text.length() && " \t".indexOf(text.charAt(at)) >= 0;
  }

  boolean atEndOfCommand() {
    return at == text.length() || ";&|\n)#".indexOf(text.charAt(at)) >= 0;
  }

  Word word() {
    List<Word.Part> parts = new ArrayList<>();
    var plain = new StringBuilder();
    boolean empty = true;
    while (at < text.length() && " \t\n;&|)<>".indexOf(text.charAt(at)) < 0) {
      char next = text.charAt(at);
      switch (next) {
        case '\'' -> {
          int end = text.indexOf('\'', at + 1);
          plain.append(text, at + 1, checked(end));
          at = end + 1;
        }
        case '"' -> {
          flush(plain, parts);
          parts.addAll(quoted());
        }
        case '\\' -> {
          plain.append(text.charAt(checked(at + 1 < text.length() ? at + 1 : -1)));
          at += 2;
        }
        case '$' -> {
          flush(plain, parts);
          parts.add(dollar(false));
        }
        case '`', '(' -> throw syntaxError();
        default -> {
          plain.append(next);
          at++;
        }
      }
      empty = false;
    }
    if (empty) {
      throw syntaxError();
    }
    if (!plain.isEmpty() || parts.isEmpty()) {
      parts.add(new Word.Literal(plain.toString()));
    }
    return new Word(parts);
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

  private static void flush(StringBuilder plain, List<Word.Part> parts) {
    if (!plain.isEmpty()) {
      parts.add(new Word.Literal(plain.toString()));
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
      if (next == '$') {
        flush(plain, parts);
        parts.add(dollar(true));
      } else if (next == '`') {
        throw syntaxError();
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
    parts.add(new Word.Literal(plain.toString()));
    return parts;
  }

  private Word.Part dollar(boolean quoted) {
    at++;
    if (accept("((")) {
      int end = closing("(", ')');
      Word inside = inside(text.substring(at, end));
      at = end + 1;
      if (!accept(")")) {
        throw syntaxError();
      }
      return new Word.Calculation(inside);
    }
    if (accept("(")) {
      Script script = new ShellReader(this).script(Set.of());
      if (!accept(")")) {
        throw syntaxError();
      }
      return new Word.Substitution(script, quoted);
    }
    if (accept("{")) {
      int end = closing("${", '}');
      String inside = text.substring(at, end);
      at = end + 1;
      return variable(inside, quoted);
    }
    if (accept("!")) {
      return new Word.Variable("!", Optional.empty(), quoted);
    }
    Matcher name = here(NAME);
    if (name.lookingAt()) {
      at = name.end();
      return new Word.Variable(name.group(), Optional.empty(), quoted);
    }
    return new Word.Literal("$");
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

  private Word.Part variable(String inside, boolean quoted) {
    Matcher name = NAME.matcher(inside);
    if (!name.lookingAt()) {
      throw syntaxError();
    }
    String rest = inside.substring(name.end());
    if (rest.isEmpty()) {
      return new Word.Variable(name.group(), Optional.empty(), quoted);
    }
    if (!rest.startsWith(":-")) {
      throw syntaxError();
    }
    return new Word.Variable(name.group(), Optional.of(inside(rest.substring(2))), quoted);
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
