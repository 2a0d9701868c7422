package dev.swarmsim.simulator.scenario;

import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * A group of clients that read and write during a run, each one operation at a time.
 *
 * @param fromNanos when they begin, in virtual nanoseconds from the start
 * @param toNanos when they stop starting operations, in virtual nanoseconds from the start
 * @param clients the number of clients, from 1
 * @param operations the operations to choose from; each entry is equally likely
 * @param keys how many keys they share, from 1
 * @param perSecond the group's operations per second, if responses arrive in time
 * @param on the nodes to contact; each attempt picks one at random
 * @param timeoutNanos the wait for a response before trying another node, in virtual nanoseconds
 * @param retries the maximum number of retries, from 0
 * @param line its line in the file, from 1
 */
public record ClientsPlan(
    long fromNanos,
    long toNanos,
    int clients,
    List<Operation> operations,
    int keys,
    double perSecond,
    Target on,
    long timeoutNanos,
    int retries,
    int line) {
  /** The default client timeout. Docker's Engine itself waits 20 s. */
  public static final long DEFAULT_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** The default number of retries. */
  public static final int DEFAULT_RETRIES = 3;

  /** The default number of keys. */
  public static final int DEFAULT_KEYS = 4;

  public ClientsPlan {
    operations = List.copyOf(operations);
  }

  /** An operation on a key. {@code toString} returns its scenario syntax. */
  public enum Operation {
    /** Writes a value unconditionally. */
    PUT,
    /** Reads the value. */
    GET,
    /** Writes a value if the one last seen is still there. */
    CAS,
    /** Removes the key. */
    REMOVE;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}
