package dev.swarmsim.simulator.advice.outage;

import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;

/**
 * Removes what terminals, tickets and chats add to a text: colour codes, characters without a
 * width, other kinds of spaces, and spaces before a comma. Lines keep their numbers, and may have
 * any length.
 */
public final class PastedText extends Reader {
  private static final char ESCAPE = '\u001b';

  /** The soft hyphen, the space, joiners and marks without a width, and a joined file's mark. */
  private static final String INVISIBLE = "\u00ad\u200b\u200c\u200d\u200e\u200f\u2060\ufeff";

  /** The position in a control sequence of ECMA-48, such as {@code ESC [ 01;31 m}. */
  private enum Sequence {
    NONE,
    AFTER_ESCAPE,
    PARAMETERS
  }

  private final Reader input;
  private final char[] buffer = new char[1 << 14];
  private int position;
  private int end;
  private Sequence sequence = Sequence.NONE;

  /** The spaces to return before {@link #afterSpaces}. */
  private long spaces;

  private int afterSpaces;

  public PastedText(Reader input) {
    this.input = input;
  }

  /** Returns a whole text in this form. */
  public static String clean(String text) {
    var clean = new StringWriter();
    try {
      new PastedText(new StringReader(text)).transferTo(clean);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return clean.toString();
  }

  @Override
  public int read(char[] target, int offset, int length) throws IOException {
    for (int count = 0; count < length; count++) {
      int next = next();
      if (next < 0) {
        return count == 0 ? -1 : count;
      }
      target[offset + count] = (char) next;
    }
    return length;
  }

  private int next() throws IOException {
    if (spaces > 0) {
      return --spaces == 0 ? afterSpaces : ' ';
    }
    int next = nextVisible();
    for (; Character.getType(next) == Character.SPACE_SEPARATOR; next = nextVisible()) {
      spaces++;
    }
    if (spaces == 0 || next == ',') {
      spaces = 0;
      return next;
    }
    afterSpaces = next;
    return ' ';
  }

  private int nextVisible() throws IOException {
    while (position < end || fill()) {
      char next = buffer[position++];
      if (next == ESCAPE) {
        sequence = Sequence.AFTER_ESCAPE;
      } else if (sequence == Sequence.AFTER_ESCAPE && next == '[') {
        sequence = Sequence.PARAMETERS;
      } else if (sequence == Sequence.PARAMETERS && next > ' ' && next <= '~') {
        sequence = next < '@' ? Sequence.PARAMETERS : Sequence.NONE;
      } else {
        sequence = Sequence.NONE;
        if (next <= '~' || INVISIBLE.indexOf(next) < 0) {
          return next;
        }
      }
    }
    return -1;
  }

  private boolean fill() throws IOException {
    position = 0;
    end = input.read(buffer);
    return end > 0;
  }

  @Override
  public void close() throws IOException {
    input.close();
  }
}
