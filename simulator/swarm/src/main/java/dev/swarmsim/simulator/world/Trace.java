package dev.swarmsim.simulator.world;

import dev.swarmsim.simulator.machine.TraceHash;
import java.util.function.Consumer;

/** The rolling hash over all events of a run. Equal hashes identify equal runs. */
public final class Trace {
  /** The hash of a trace without records. */
  public static final long START = TraceHash.START;

  /** Receives every record as it is added; see {@link TraceHash.Listener}. */
  @FunctionalInterface
  public interface Listener {
    void recorded(long number, long timeNanos, String node, String what, long detail, long hash);
  }

  private final TraceHash trace;

  public Trace() {
    this(new TraceHash());
  }

  Trace(TraceHash trace) {
    this.trace = trace;
  }

  public void listen(Consumer<String> reader) {
    trace.listen(reader);
  }

  public void listen(Listener listener) {
    trace.listen(listener::recorded);
  }

  public void record(long timeNanos, String node, String what, long detail) {
    trace.record(timeNanos, node, what, detail);
  }

  public long recorded() {
    return trace.recorded();
  }

  public String hash() {
    return trace.hash();
  }

  public static long next(long hash, long timeNanos, String node, String what, long detail) {
    return TraceHash.next(hash, timeNanos, node, what, detail);
  }

  public static String hash(long bits) {
    return TraceHash.hash(bits);
  }
}
