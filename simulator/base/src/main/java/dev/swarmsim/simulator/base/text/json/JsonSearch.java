package dev.swarmsim.simulator.base.text.json;

import dev.swarmsim.simulator.base.text.UnreadLines;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;

/**
 * Finds the JSON objects that have a certain key, in a stream of any length. They may lie at any
 * depth, inside of strings, or after a prefix of their line, as log stores keep them. A syntax
 * error loses only the object that contains it.
 */
public final class JsonSearch {
  /** The size up to which an object can always be parsed. Larger ones count as mere wrappers. */
  private static final int MAX_CHARACTERS = 1 << 20;

  private static final int MAX_DEPTH = 200;
  private static final int MAX_NESTED_TEXTS = 5;

  /** Decides which objects the search looks for, and receives them. */
  public interface Finds {
    /** Returns whether an object with this key is a match. */
    boolean isKey(String key);

    /** Returns whether a text, which may be escaped, may contain a match. */
    boolean mayBeIn(String text);

    /** Receives a matching object, and returns false if it is incomplete. */
    boolean object(Map<?, ?> object);

    /** Receives a line that is not JSON, and returns whether it was recognized. */
    default boolean line(String text) {
      return false;
    }

    /** Returns whether a line that was not recognized has a part of a match. */
    default boolean isFragment(String line) {
      return false;
    }
  }

  /** An object that has begun at a position of the text. */
  private record Open(long start, boolean marked) {}

  private final Finds finds;
  private final int nesting;
  private final StringBuilder text = new StringBuilder();
  private final Deque<Open> open = new ArrayDeque<>();

  /** How many characters were dropped from the start of {@code text}. */
  private long offset;

  /** Where the present string began; -1 outside of a string. */
  private long stringStart = -1;

  private String lastString = "";
  private boolean escaped;
  private long line = 1;
  private final UnreadLines unread = new UnreadLines();

  /** The number of matches, whole or damaged, and that number when the outermost object began. */
  private long met;

  private long metBefore;
  private long objectLine;

  private JsonSearch(Finds finds, int nesting) {
    this.finds = finds;
    this.nesting = nesting;
  }

  /** Reads a text, and returns the lines that are damaged, cut off or have no match. */
  public static UnreadLines search(Reader input, Finds finds) {
    var search = new JsonSearch(finds, 0);
    char[] buffer = new char[1 << 14];
    try {
      for (int count = input.read(buffer); count >= 0; count = input.read(buffer)) {
        for (int i = 0; i < count; i++) {
          search.add(buffer[i]);
        }
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    search.end();
    return search.unread;
  }

  private void end() {
    require(open.isEmpty());
    add('\n');
  }

  private void require(boolean whole) {
    if (!whole) {
      met++;
      unread.addDamaged(line);
    }
  }

  private void add(char next) {
    if (next == '\n' || next == '\r') {
      endLine();
      line += next == '\n' ? 1 : 0;
    } else if (stringStart >= 0) {
      addToString(next);
    } else if (!open.isEmpty()) {
      addToObject(next);
    } else if (next == '{' && text.isEmpty()) {
      metBefore = met;
      objectLine = line;
      addToObject(next);
    } else if (next == '}' && text.isEmpty()) {
      unread.addUnrelated(line);
    } else if (!text.isEmpty() || " \t,[]".indexOf(next) < 0) {
      text.append(next);
    }
    if (text.length() > 2 * MAX_CHARACTERS) {
      require(!open.isEmpty());
      text.delete(0, MAX_CHARACTERS);
      offset += MAX_CHARACTERS;
    }
  }

  private void endLine() {
    if (stringStart >= 0) {
      require(false);
      stringStart = -1;
      escaped = false;
      open.clear();
      text.setLength(0);
    } else if (open.isEmpty()) {
      String whole = text.toString().strip();
      text.setLength(0);
      if (!whole.isEmpty() && !finds.line(whole)) {
        searchInLine(whole);
      }
    }
  }

  private void searchInLine(String whole) {
    if (finds.mayBeIn(whole)) {
      String rest = whole.contains("{") ? whole.substring(whole.indexOf('{')) : "";
      require(finds.mayBeIn(rest));
      searchIn(rest);
    } else if (finds.isFragment(whole)) {
      require(false);
    } else {
      unread.addUnrelated(line);
    }
  }

  private void searchIn(String inner) {
    var search = new JsonSearch(finds, nesting + 1);
    if (nesting < MAX_NESTED_TEXTS) {
      inner.chars().forEachOrdered(next -> search.add((char) next));
      search.end();
    }
    met++;
    require(nesting < MAX_NESTED_TEXTS && search.unread.damaged().isEmpty());
  }

  private void addToString(char next) {
    if (next == '"' && !escaped) {
      require(stringStart >= offset);
      lastString = stringStart < offset ? "" : text.substring((int) (stringStart - offset));
      stringStart = -1;
    }
    escaped = next == '\\' && !escaped;
    text.append(next);
  }

  private void addToObject(char next) {
    if (next <= ' ') {
      return;
    }
    if (next == ':' && finds.isKey(lastString)) {
      open.push(new Open(open.pop().start(), true));
    } else if (next != ':'
        && !lastString.isEmpty()
        && finds.mayBeIn(lastString)
        && parse('"' + lastString + '"') instanceof String inner) {
      searchIn(inner);
    }
    lastString = "";
    text.append(next);
    switch (next) {
      case '"' -> stringStart = offset + text.length();
      case '{' -> {
        open.push(new Open(offset + text.length() - 1, false));
        if (open.size() > MAX_DEPTH) {
          require(false);
          open.removeLast();
        }
      }
      case '}' -> endObject(open.pop());
      default -> {}
    }
  }

  private void endObject(Open object) {
    if (object.marked()) {
      met++;
      require(
          object.start() >= offset
              && parse(text.substring((int) (object.start() - offset))) instanceof Map<?, ?> found
              && finds.object(found));
    }
    if (open.isEmpty()) {
      text.setLength(0);
      if (met == metBefore) {
        unread.addUnrelated(objectLine);
      }
    }
  }

  /** Returns null for malformed JSON. */
  private Object parse(String json) {
    try {
      return Json.parseWhole(json);
    } catch (JsonException malformed) {
      require(false);
      return null;
    }
  }
}
