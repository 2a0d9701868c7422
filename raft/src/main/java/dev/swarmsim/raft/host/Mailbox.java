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
  private final Queue<T> messages = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean scheduled = new AtomicBoolean();
  private final Executor reader;
  private final Consumer<List<T>> delivery;
  private final Consumer<List<T>> rejected;
  private final int maxBatch;

  /**
   * Creates an empty mailbox.
   *
   * @param reader executor that runs {@code delivery}
   * @param maxBatch maximum batch size
   * @param rejected receives undeliverable messages, on the sender's thread
   */
  Mailbox(Executor reader, int maxBatch, Consumer<List<T>> delivery, Consumer<List<T>> rejected) {
    this.reader = reader;
    this.maxBatch = maxBatch;
    this.delivery = delivery;
    this.rejected = rejected;
  }

  void post(T message) {
    messages.add(message);
    schedule();
  }

  private void schedule() {
    if (!scheduled.get() && scheduled.compareAndSet(false, true)) {
      try {
        reader.execute(this::deliver);
      } catch (RejectedExecutionException gone) {
        scheduled.set(false);
        rejected.accept(collect(Integer.MAX_VALUE));
      }
    }
  }

  private void deliver() {
    scheduled.set(false);
    List<T> batch = collect(maxBatch);
    if (!messages.isEmpty()) {
      schedule();
    }
    if (!batch.isEmpty()) {
      delivery.accept(batch);
    }
  }

  private List<T> collect(int limit) {
    List<T> batch = new ArrayList<>();
    T next = messages.poll();
    while (next != null) {
      batch.add(next);
      next = batch.size() < limit ? messages.poll() : null;
    }
    return batch;
  }
}
