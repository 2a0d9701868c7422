package dev.swarmsim.server.sweep;

/** The end of what a program has printed in one run, with the sweep's own notes. Thread-safe. */
final class ProgramOutput {
  /** A program that prints more is stopped. */
  static final long MAX_CHARS = 64_000_000;

  private static final int KEPT_CHARS = 64 << 10;

  private final StringBuilder tail = new StringBuilder();
  private long printed;

  synchronized void print(String text) {
    printed += text.length();
    tail.append(text).delete(0, Math.max(0, tail.length() - KEPT_CHARS));
  }

  synchronized void note(String text) {
    print(
        (tail.isEmpty() || tail.charAt(tail.length() - 1) == '\n' ? "" : "\n")
            + "[swarmsim: "
            + text
            + "]\n");
  }

  synchronized boolean isEndless() {
    return printed > MAX_CHARS;
  }

  synchronized String text() {
    return tail.toString();
  }
}
