package dev.swarmsim.simulator.machine;

import java.util.Arrays;
import java.util.Locale;
import java.util.function.Consumer;

/**
 * A rolling hash over all events of a run, in order: deliveries, Raft steps, commits, faults and
 * command output.
 *
 * <p>Equal hashes identify equal runs, across JVMs, locales, time zones and both wires. No class
 * name is hashed, so renaming a class keeps the hash. Rewording a command's output changes it.
 */
public final class TraceHash {
  /** The hash of a trace without records. */
  public static final long START = 0x5357_41524d_53494dL;

  private long hash = START;
  private long recorded;
  private Consumer<String> lines;
  private Listener[] listeners = {};

  /** Receives every record as it is added. */
  @FunctionalInterface
  public interface Listener {
    /**
     * Called after a record is added.
     *
     * @param number the number of records, including this one
     * @param hash the hash over all of them
     */
    void recorded(long number, long timeNanos, String node, String what, long detail, long hash);
  }

  /** Sets the consumer that receives each record as a line of text. */
  public void listen(Consumer<String> reader) {
    lines = reader;
  }

  /** Adds a listener for all future records. */
  public void listen(Listener listener) {
    listeners = Arrays.copyOf(listeners, listeners.length + 1);
    listeners[listeners.length - 1] = listener;
  }

  /**
   * Records an event.
   *
   * @param timeNanos the virtual time
   * @param node the node on which it happened
   * @param what the event name; it is stored in traces, so use a constant, never a class name or a
   *     message for users
   * @param detail a number that distinguishes events of the same name
   */
  public void record(long timeNanos, String node, String what, long detail) {
    hash = next(hash, timeNanos, node, what, detail);
    recorded++;
    for (Listener listener : listeners) {
      listener.recorded(recorded, timeNanos, node, what, detail, hash);
    }
    if (lines != null) {
      lines.accept(
          String.format(Locale.ROOT, "%d %d %s %s %d", recorded, timeNanos, node, what, detail));
    }
  }

  /** Returns the hash after one more record. */
  public static long next(long hash, long timeNanos, String node, String what, long detail) {
    return absorb(absorb(absorb(absorb(hash, timeNanos), text(node)), text(what)), detail);
  }

  /** Returns the number of records. */
  public long recorded() {
    return recorded;
  }

  /** Returns the current hash as 16 hexadecimal digits. */
  public String hash() {
    return hash(hash);
  }

  /** Formats a hash as 16 hexadecimal digits. */
  public static String hash(long bits) {
    String digits = Long.toHexString(bits);
    return "0".repeat(16 - digits.length()) + digits;
  }

  // String.hashCode is fully specified, so it is the same on every JVM.
  private static long text(String text) {
    return text.hashCode();
  }

  private static long absorb(long state, long value) {
    long mixed = (state ^ value) * 0xBF58476D1CE4E5B9L;
    mixed ^= mixed >>> 31;
    mixed *= 0x94D049BB133111EBL;
    return mixed ^ (mixed >>> 29);
  }
}
