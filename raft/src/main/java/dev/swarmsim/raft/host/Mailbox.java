package dev.swarmsim.raft.host;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/**
 * Queue that delivers messages from any thread to one executor, in batches. The executor is woken
 * once, however many messages arrive while it is busy. After it shuts down, messages are rejected.
 *
 * @param <T> message type
 */
final class Mailbox<T> {
  /**
   * Guarded by this object. The reader takes its lock once for a batch, and not for each message.
   * One delivery is scheduled unless this is empty.
   */
  private final ArrayDeque<List<T>> batches = new ArrayDeque<>();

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
    boolean wakes;
    synchronized (this) {
      wakes = batches.isEmpty();
      if (wakes || batches.getLast().size() == maxBatch) {
        batches.add(new ArrayList<>());
      }
      batches.getLast().add(message);
    }
    if (wakes) {
      schedule();
    }
  }

  private void schedule() {
    try {
      reader.execute(this::deliver);
    } catch (RejectedExecutionException gone) {
      rejected.accept(takeAll());
    }
  }

  private void deliver() {
    List<T> batch;
    boolean more;
    synchronized (this) {
      batch = batches.removeFirst();
      more = !batches.isEmpty();
    }
    if (more) {
      schedule();
    }
    delivery.accept(batch);
  }

  private synchronized List<T> takeAll() {
    List<T> all = batches.stream().flatMap(List::stream).toList();
    batches.clear();
    return all;
  }
}
