package dev.swarmsim.scheduler.orchestrator;

import dev.swarmsim.scheduler.leader.EntryRejectedException;
import dev.swarmsim.scheduler.leader.Transactor;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.Transaction;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * An orchestrator's changes in one transaction. Larger work is split into rounds: a round stops
 * when it {@link #isFull}, and the next one starts from the updated store.
 */
final class Changes {
  private final Transaction transaction;

  private Changes(Transaction transaction) {
    this.transaction = transaction;
  }

  /**
   * Runs work in as many transactions as it needs.
   *
   * @param body must stop when the transaction is full and do the rest when called again; a store
   *     error is a bug and is rethrown
   * @param then called once the last round is committed; not called if leadership is lost first
   */
  static void submit(Transactor transactor, String name, Consumer<Changes> body, Runnable then) {
    boolean[] full = {false};
    transactor.submit(
        name,
        transaction -> {
          Changes changes = new Changes(transaction);
          body.accept(changes);
          full[0] = changes.isFull();
        },
        outcome -> {
          switch (outcome) {
            case Transactor.Outcome.Committed() when full[0] ->
                submit(transactor, name, body, then);
            case Transactor.Outcome.Committed() -> then.run();
            // The next leader picks up this work from the store.
            case Transactor.Outcome.LostLeadership() -> {}
            case Transactor.Outcome.Failed(EntryRejectedException rejected) -> {}
            case Transactor.Outcome.Failed(var cause) -> throw cause;
          }
        });
  }

  static void submit(Transactor transactor, String name, Consumer<Changes> body) {
    submit(transactor, name, body, () -> {});
  }

  boolean isFull() {
    return transaction.isFull();
  }

  /** Returns the store, with the changes made so far. */
  Transaction view() {
    return transaction;
  }

  long nowNanos() {
    return transaction.nowNanos();
  }

  long wallNanos() {
    return transaction.wallNanos();
  }

  Optional<Task> task(String id) {
    return transaction.get(ObjectKind.TASK, id);
  }

  Optional<Service> service(String id) {
    return transaction.get(ObjectKind.SERVICE, id);
  }

  Optional<Node> node(String id) {
    return transaction.get(ObjectKind.NODE, id);
  }

  void create(Task task) {
    transaction.create(ObjectKind.TASK, task);
  }

  void update(Task task) {
    transaction.update(ObjectKind.TASK, task);
  }

  void update(Service service) {
    transaction.update(ObjectKind.SERVICE, service);
  }

  void delete(Task task) {
    transaction.delete(ObjectKind.TASK, task.getId());
  }

  /**
   * Passes the tasks that still exist until the round is full. The next round continues with the
   * same iterator.
   */
  void eachTask(Iterator<String> taskIds, Consumer<Task> action) {
    while (!isFull() && taskIds.hasNext()) {
      task(taskIds.next()).ifPresent(action);
    }
  }

  /** Raises a task's desired state, which never decreases. */
  void raiseDesiredState(Task task, TaskState state) {
    if (task.getDesiredStateValue() < state.getNumber()) {
      update(task.toBuilder().setDesiredState(state).build());
    }
  }
}
