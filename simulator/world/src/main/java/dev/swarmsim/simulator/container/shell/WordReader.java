package dev.swarmsim.simulator.container.shell;

import dev.swarmsim.simulator.phrase.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Lexer for shell words: quotes, variables and substitutions. Holds the parser's position. */
final class WordReader {
  /** Limit on the depth of commands and expressions, which are parsed recursively. */
  static final int MAX_NESTING = 32;

  private static final Pattern NAME = Pattern.compile("[A-Za-z_]\\w*|[1-9?$@*#]");

  private final String text;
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
    List<Word.Part> parts = new ArrayList<>();
    var plain = new StringBuilder();
    at++;
    while (checked(at < text.length() ? at : -1) >= 0 && text.charAt(at) != '"') {
      char next = text.charAt(at);
      if (next == '$') {
        flush(plain, parts);
        parts.add(dollar(true));
      } else if (next == '`') {
        throw syntaxError();
      } else {
        boolean escaped =
            next == '\\' && at + 1 < text.length() && "\\\"$`".indexOf(text.charAt(at + 1)) >= 0;
        at += escaped ? 1 : 0;
        plain.append(text.charAt(at));
        at++;
      }
    }
    at++;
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
