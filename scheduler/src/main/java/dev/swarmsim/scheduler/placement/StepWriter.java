package dev.swarmsim.scheduler.placement;

import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.model.TaskStatus;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.Transaction;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * Writes scheduling decisions, one transaction at a time. A decision is dropped if its task has
 * changed or its node no longer passes the filters; that change triggers another pass (SwarmKit,
 * {@code applySchedulingDecisions}).
 */
final class StepWriter {
  private final Books books;
  private final Consumer<Placed> listener;

  /** Placements in the transaction in flight. */
  private final List<Placed> inFlight = new ArrayList<>();

  StepWriter(Books books, Consumer<Placed> listener) {
    this.books = books;
    this.listener = listener;
  }

  /** Dequeues and writes decisions until the transaction is full. */
  void write(Transaction transaction, Deque<Step> steps) {
    inFlight.clear();
    Batch batch = new Batch(transaction);
    while (!steps.isEmpty() && !transaction.isFull()) {
      Step step = steps.removeFirst();
      boolean current =
          transaction
              .get(ObjectKind.TASK, step.task().getId())
              .filter(step.task()::equals)
              .isPresent();
      switch (step) {
        case Step.Assign(Placed placed, String message) -> {
          if (current && stillFits(placed)) {
            batch.assign(placed, message);
            inFlight.add(placed);
            books.written(placed);
            listener.accept(placed);
          } else {
            books.giveBack(placed);
          }
        }
        case Step.Refuse(Task task, String reason) -> {
          if (current) {
            batch.refuse(task, reason);
          }
        }
        case Step.GiveUp(Task task) -> {
          if (current) {
            batch.giveUp(task);
          }
        }
      }
    }
  }

  /** Reverts the decisions of a failed transaction and all decisions queued after them. */
  void undo(Deque<Step> rest) {
    inFlight.forEach(books::notWritten);
    inFlight.clear();
    for (Step step : rest) {
      if (step instanceof Step.Assign assign) {
        books.giveBack(assign.placed());
      }
    }
    rest.clear();
  }

  private static boolean stillFits(Placed placed) {
    if (placed.isUpToDate()) {
      return true;
    }
    placed.giveBack();
    boolean fits = placed.info().isKnown() && new Pipeline(placed.task()).passes(placed.info());
    placed.charge();
    return fits;
  }

  /** Task updates of one transaction. */
  private static final class Batch {
    private final Transaction transaction;

    /** The last status written; tasks that are assigned together share theirs. */
    private TaskStatus assigned = TaskStatus.getDefaultInstance();

    Batch(Transaction transaction) {
      this.transaction = transaction;
    }

    void assign(Placed placed, String message) {
      if (!assigned.getMessage().equals(message)) {
        assigned =
            TaskStatus.newBuilder()
                .setState(TaskState.ASSIGNED)
                .setTimestamp(transaction.nowNanos())
                .setMessage(message)
                .build();
      }
      Task.Builder task = placed.task().toBuilder().setNodeId(placed.nodeId()).setStatus(assigned);
      if (!placed.assignedGeneric().isEmpty()) {
        task.clearAssignedGeneric().addAllAssignedGeneric(placed.assignedGeneric());
      }
      transaction.update(ObjectKind.TASK, task.build());
    }

    void refuse(Task task, String reason) {
      Task.Builder refused = task.toBuilder();
      refused.getStatusBuilder().setTimestamp(transaction.nowNanos()).setErr(reason);
      transaction.update(ObjectKind.TASK, refused.build());
    }

    void giveUp(Task task) {
      Task.Builder ended = task.toBuilder();
      ended
          .getStatusBuilder()
          .setState(TaskState.SHUTDOWN)
          .setTimestamp(transaction.nowNanos())
          .clearErr();
      transaction.update(ObjectKind.TASK, ended.build());
    }
  }
}
