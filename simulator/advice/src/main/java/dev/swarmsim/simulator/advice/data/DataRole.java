package dev.swarmsim.simulator.advice.data;

/** What a directory is used for. */
enum DataRole {
  /** The files of a database or a broker. */
  DATABASE,
  /** Files that cannot be made again, such as uploads. */
  FILES,
  /** A history of measurements, which its program locks. Many run without keeping it. */
  METRICS,
  /** The files of a store that is often just a cache. */
  SNAPSHOT,
  /** A cache, scratch space, a socket, a log, or a part of the node's own system. */
  DISPOSABLE,
  UNKNOWN;

  /** Returns whether it matters even if the user has given it no lasting storage. */
  boolean alwaysMatters() {
    return this == DATABASE || this == FILES;
  }

  boolean needsSingleWriter() {
    return this == DATABASE || this == METRICS;
  }
}
