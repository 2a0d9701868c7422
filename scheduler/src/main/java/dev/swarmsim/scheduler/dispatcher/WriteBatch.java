package dev.swarmsim.scheduler.dispatcher;

import dev.swarmsim.scheduler.leader.EntryRejectedException;
import dev.swarmsim.scheduler.leader.Transactor;
import dev.swarmsim.scheduler.leader.Transactor.Outcome;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.TaskStatus;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.Transaction;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Batches node updates and the latest status of each task. A batch is written 100 ms after its
 * first update, or when it reaches 10,000 reports (SwarmKit, {@code processUpdates}). Only one
 * batch is in flight at a time, so slow commits lead to larger writes instead of more writes.
 */
final class WriteBatch {
  private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** Number of reports that triggers an immediate write. */
  static final int MAX_REPORTS = 10_000;

  private final Transactor transactor;
  private final String leaderNodeId;
  private final TreeMap<String, UnaryOperator<Node>> nodes = new TreeMap<>();
  private final TreeMap<String, TaskStatus> tasks = new TreeMap<>();
  private final List<Consumer<Boolean>> waiting = new ArrayList<>();
  private long deadlineNanos = Long.MAX_VALUE;
  private boolean writing;

  /**
   * Creates an empty batch.
   *
   * @param leaderNodeId stamped on each status written
   */
  WriteBatch(Transactor transactor, String leaderNodeId) {
    this.transactor = transactor;
    this.leaderNodeId = leaderNodeId;
  }

  /** Queues a node change after any already queued for that node. */
  void node(long nowNanos, String nodeId, UnaryOperator<Node> change) {
    nodes.merge(nodeId, change, (first, second) -> node -> second.apply(first.apply(node)));
    begin(nowNanos);
  }

  /** Queues a task status. It is dropped silently if the stored state is further along. */
  void task(long nowNanos, String taskId, TaskStatus status) {
    tasks.put(taskId, status);
    begin(nowNanos);
    if (tasks.size() >= MAX_REPORTS) {
      deadlineNanos = nowNanos;
    }
  }

  /**
   * Registers a callback for the outcome of the updates queued so far.
   *
   * @param done receives true if all of them are committed
   */
  void whenWritten(long nowNanos, Consumer<Boolean> done) {
    waiting.add(done);
    begin(nowNanos);
  }

  /** Returns when the next write is due. There is no deadline while a write is in flight. */
  long deadlineNanos() {
    return writing ? Long.MAX_VALUE : deadlineNanos;
  }

  /** Writes the batch if it is due. */
  void wake(long nowNanos) {
    if (deadlineNanos() <= nowNanos) {
      write();
    }
  }

  /** Writes the batch immediately. */
  void write() {
    writing = true;
    deadlineNanos = Long.MAX_VALUE;
    var writes = new ArrayDeque<Consumer<Transaction>>(nodes.size() + tasks.size());
    nodes.forEach((nodeId, change) -> writes.add(tx -> writeNode(tx, nodeId, change)));
    tasks.forEach((taskId, status) -> writes.add(tx -> writeTask(tx, taskId, status)));
    var callbacks = List.copyOf(waiting);
    nodes.clear();
    tasks.clear();
    waiting.clear();
    submit(writes, written -> callbacks.forEach(done -> done.accept(written)));
  }

  /** Submits the writes in as many transactions as they need. */
  private void submit(Queue<Consumer<Transaction>> writes, Consumer<Boolean> done) {
    transactor.submit(
        "dispatcher: write agent reports",
        tx -> {
          while (!writes.isEmpty() && !tx.isFull()) {
            writes.remove().accept(tx);
          }
        },
        outcome -> {
          boolean written = isWritten(outcome);
          if (writes.isEmpty() || outcome instanceof Outcome.LostLeadership) {
            writing = false;
            done.accept(written);
          } else {
            submit(writes, rest -> done.accept(written && rest));
          }
        });
  }

  private static boolean isWritten(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Committed() -> true;
      case Outcome.LostLeadership() -> false;
      case Outcome.Failed(EntryRejectedException rejected) -> false;
      case Outcome.Failed(var cause) ->
          throw new IllegalStateException("the store rejected a dispatcher write", cause);
    };
  }

  private void begin(long nowNanos) {
    if (deadlineNanos == Long.MAX_VALUE) {
      deadlineNanos = nowNanos + INTERVAL_NANOS;
    }
  }

  private static void writeNode(Transaction tx, String nodeId, UnaryOperator<Node> change) {
    tx.get(ObjectKind.NODE, nodeId)
        .ifPresent(node -> {
          var changed = change.apply(node);
          if (!changed.equals(node)) {
            tx.update(ObjectKind.NODE, changed);
          }
        });
  }

  private void writeTask(Transaction tx, String taskId, TaskStatus status) {
    var found = tx.get(ObjectKind.TASK, taskId);
    if (found.isEmpty()) {
      return;
    }
    var task = found.get();
    var stamped =
        status.toBuilder().setAppliedAt(tx.wallNanos()).setAppliedBy(leaderNodeId).build();
    boolean backwards = status.getState().getNumber() < task.getStatus().getState().getNumber();
    if (!backwards && !sameReport(task.getStatus(), stamped)) {
      tx.update(ObjectKind.TASK, task.toBuilder().setStatus(stamped).build());
    }
  }

  private static boolean sameReport(TaskStatus left, TaskStatus right) {
    return left.getStateValue() == right.getStateValue()
        && left.toBuilder()
            .clearAppliedAt()
            .clearAppliedBy()
            .build()
            .equals(right.toBuilder().clearAppliedAt().clearAppliedBy().build());
  }
}
