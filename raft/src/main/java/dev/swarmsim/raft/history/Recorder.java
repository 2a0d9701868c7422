package dev.swarmsim.raft.history;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Records the calls and responses of clients. Thread-safe. */
public final class Recorder<C, A> {
  private final LongSupplier clock;
  private final List<Call> calls = new ArrayList<>();

  /**
   * Creates an empty recorder.
   *
   * @param clock monotonic nanoseconds, such as {@code System::nanoTime}
   */
  public Recorder(LongSupplier clock) {
    this.clock = clock;
  }

  /** Records the start of a call. Invoke it before sending the request. */
  public synchronized Call calls(int client, String key, C what) {
    var call = new Call(client, key, what, clock.getAsLong());
    calls.add(call);
    return call;
  }

  /** Returns the history so far; pending calls have an unknown outcome. */
  public synchronized List<Operation<C, A>> history() {
    return calls.stream().filter(call -> !call.withoutEffect).map(Call::operation).toList();
  }

  /** A pending call. Its outcome is unknown until one is recorded. */
  public final class Call {
    private final int client;
    private final String key;
    private final C what;
    private final long calledNanos;
    private Optional<A> response = Optional.empty();
    private long completedNanos = Operation.NEVER;
    private boolean withoutEffect;

    private Call(int client, String key, C what, long calledNanos) {
      this.client = client;
      this.key = key;
      this.what = what;
      this.calledNanos = calledNanos;
    }

    /** Records the response at the current time. */
    public void answered(A what) {
      synchronized (Recorder.this) {
        response = Optional.of(what);
        completedNanos = clock.getAsLong();
      }
    }

    /** Removes the call from the history. Use it only if the call can never take effect. */
    public void hadNoEffect() {
      synchronized (Recorder.this) {
        withoutEffect = true;
      }
    }

    private Operation<C, A> operation() {
      return new Operation<>(client, key, what, response, calledNanos, completedNanos);
    }
  }
}
