package dev.swarmsim.raft.host;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Queue that delivers messages from any thread to one executor, in batches. The executor is woken
 * once, however many messages arrive while it is busy. After it shuts down, messages are rejected.
 *
 * @param <T> message type
 */
final class Mailbox<T> {
  private final Queue<T> letters = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean called = new AtomicBoolean();
  private final Executor reader;
  private final Consumer<List<T>> delivery;
  private final Consumer<List<T>> returns;
  private final int most;

  /**
   * Creates an empty mailbox.
   *
   * @param reader executor that runs {@code delivery}
   * @param most maximum batch size
   * @param returns receives undeliverable messages, on the sender's thread
   */
  Mailbox(Executor reader, int most, Consumer<List<T>> delivery, Consumer<List<T>> returns) {
    this.reader = reader;
    this.most = most;
    this.delivery = delivery;
    this.returns = returns;
  }

  void post(T letter) {
    letters.add(letter);
    call();
  }

  private void call() {
    if (!called.get() && called.compareAndSet(false, true)) {
      try {
        reader.execute(this::deliver);
      } catch (RejectedExecutionException gone) {
        called.set(false);
        returns.accept(collect(Integer.MAX_VALUE));
      }
    }
  }

  private void deliver() {
    called.set(false);
    List<T> batch = collect(most);
    if (!letters.isEmpty()) {
      call();
    }
    if (!batch.isEmpty()) {
      delivery.accept(batch);
    }
  }

  private List<T> collect(int limit) {
    List<T> batch = new ArrayList<>();
    T next = letters.poll();
    while (next != null) {
      batch.add(next);
      next = batch.size() < limit ? letters.poll() : null;
    }
    return batch;
  }
}
