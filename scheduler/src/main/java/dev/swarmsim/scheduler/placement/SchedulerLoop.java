package dev.swarmsim.scheduler.placement;

import dev.swarmsim.scheduler.leader.ControlLoop;
import dev.swarmsim.scheduler.leader.EntryRejectedException;
import dev.swarmsim.scheduler.leader.Transactor;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import dev.swarmsim.scheduler.store.Transaction;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Control loop that places pending tasks (SwarmKit, {@code scheduler/scheduler.go}).
 *
 * <p>After a relevant change, a pass runs once there has been no commit for 50 ms, or after 1 s at
 * the latest. It decides on all pending tasks, then writes the decisions in as many transactions as
 * needed; commits in the meantime are left to the next pass. Tasks without a suitable node stay
 * pending with the reason and are retried in every pass.
 *
 * <p>As in Docker (moby issue 53722), a task that finds no node is dropped from the queue if its
 * service has a newer spec version, even if only a label or the replica count changed. It stays
 * pending until the task itself changes or a new leader retries it once.
 */
public final class SchedulerLoop implements ControlLoop {
  /** How long a pass waits for further commits, in virtual nanoseconds. */
  public static final long DEBOUNCE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /** How long commits can delay a pass, in virtual nanoseconds. */
  public static final long MAX_LATENCY_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final long NEVER = Long.MAX_VALUE;

  private final Transactor transactor;
  private final Consumer<Placed> listener;
  private final RecentFailures failures = new RecentFailures();

  /** Tasks without a confirmed node. The order is irrelevant, because each pass sorts them. */
  private final Map<String, Task> waiting = new LinkedHashMap<>();

  /** Preassigned tasks, whose failures do not count against their node. */
  private final Set<String> preassigned = new LinkedHashSet<>();

  private NodeSet nodeSet = NodeSet.of(List.of());
  private DecisionWriter writer;
  private Deque<SchedulingDecision> decisions = new ArrayDeque<>();
  private boolean passing;

  /** Whether SwarmKit would also retry unassigned tasks in the next pass, and so may drop them. */
  private boolean retryDue = true;

  private long lastNanos;
  private long firstCommitNanos = NEVER;
  private long deadlineNanos = NEVER;

  /** Creates a loop without a placement listener. */
  public SchedulerLoop(Transactor transactor) {
    this(transactor, _ -> {});
  }

  /**
   * Creates a loop with a placement listener.
   *
   * @param listener receives each placement in write order, just before it is proposed; must not
   *     write to the store
   */
  public SchedulerLoop(Transactor transactor, Consumer<Placed> listener) {
    this.transactor = transactor;
    this.listener = listener;
    this.writer = new DecisionWriter(nodeSet, listener);
  }

  @Override
  public void start(long nowNanos) {
    lastNanos = nowNanos;
    nodeSet = NodeSet.of(transactor.view());
    writer = new DecisionWriter(nodeSet, listener);
    transactor.view().all(ObjectKind.TASK).forEach(this::noteWaiting);
    runPass();
  }

  @Override
  public void committed(long nowNanos, List<StoreEvent<?>> events) {
    lastNanos = nowNanos;
    boolean ofInterest = false;
    for (StoreEvent<?> event : events) {
      if (event.kind() == ObjectKind.TASK) {
        ofInterest |= event.about(ObjectKind.TASK).filter(this::noteTask).isPresent();
      } else if (event.kind() == ObjectKind.NODE) {
        event.about(ObjectKind.NODE).ifPresent(nodeSet::nodeChanged);
        ofInterest |= event.after().isPresent();
        retryDue |= event.after().isPresent();
      }
    }
    boolean armed = deadlineNanos != NEVER;
    if (!armed && ofInterest && !waiting.isEmpty()) {
      firstCommitNanos = nowNanos;
      armed = true;
    }
    if (armed) {
      deadlineNanos = Math.min(nowNanos + DEBOUNCE_NANOS, firstCommitNanos + MAX_LATENCY_NANOS);
    }
  }

  @Override
  public void wake(long nowNanos) {
    lastNanos = nowNanos;
    if (nowNanos >= deadlineNanos()) {
      runPass();
    }
  }

  @Override
  public long deadlineNanos() {
    return passing ? NEVER : deadlineNanos;
  }

  /** Updates usage, queue and failures; returns whether the event calls for another pass. */
  private boolean noteTask(StoreEvent<Task> change) {
    nodeSet.taskChanged(change);
    retryDue |= triggersRetry(change);
    if (change.after().isEmpty()) {
      waiting.remove(change.object().getId());
      preassigned.remove(change.object().getId());
      return true;
    }
    Task task = change.after().get();
    noteWaiting(task);
    int state = task.getStatus().getStateValue();
    boolean ended =
        state > TaskState.RUNNING_VALUE
            && change.before().isPresent()
            && change.before().get().getStatus().getStateValue() < state;
    if (ended && !preassigned.remove(task.getId()) && RecentFailures.isFailure(task)) {
      failures.record(task, lastNanos);
    }
    return isWaiting(task) || state > TaskState.RUNNING_VALUE;
  }

  /**
   * Returns whether the event queues an unassigned task, ends a task, or frees a node's resources.
   */
  private static boolean triggersRetry(StoreEvent<Task> change) {
    Task task = change.object();
    if (change.after().isEmpty()) {
      return isActive(task) && !isWaiting(task);
    }
    return isActive(task)
        ? task.getNodeId().isEmpty()
        : change.before().filter(SchedulerLoop::isActive).isPresent();
  }

  private static boolean isActive(Task task) {
    int state = task.getStatus().getStateValue();
    return state >= TaskState.PENDING_VALUE && state <= TaskState.RUNNING_VALUE;
  }

  private void noteWaiting(Task task) {
    if (isWaiting(task)) {
      waiting.put(task.getId(), task);
      if (!task.getNodeId().isEmpty()) {
        preassigned.add(task.getId());
      }
    } else {
      waiting.remove(task.getId());
    }
  }

  /** Returns whether the task is pending, or is past that state but has no node. */
  private static boolean isWaiting(Task task) {
    int state = task.getStatus().getStateValue();
    return state == TaskState.PENDING_VALUE
        || (state > TaskState.PENDING_VALUE
            && state <= TaskState.RUNNING_VALUE
            && task.getNodeId().isEmpty());
  }

  private void runPass() {
    deadlineNanos = NEVER;
    firstCommitNanos = NEVER;
    if (waiting.isEmpty()) {
      return;
    }
    passing = true;
    submit(transaction -> {
      nodeSet.breakTiesBy(transactor.tieBreak());
      Scheduler scheduler = new Scheduler(nodeSet, failures, transaction.nowNanos());
      var pass = new SchedulingPass(transaction, scheduler, transactor.tieBreak());
      decisions = pass.decide(waiting.values());
      if (retryDue) {
        pass.outdatedUnplaced().forEach(task -> waiting.remove(task.getId()));
      }
      retryDue = false;
      writer.write(transaction, decisions);
    });
  }

  private void submit(Consumer<Transaction> body) {
    transactor.submit("scheduler: place pending tasks", body, this::ended);
  }

  private void ended(Transactor.Outcome outcome) {
    switch (outcome) {
      case Transactor.Outcome.Committed() when !decisions.isEmpty() ->
          submit(transaction -> writer.write(transaction, decisions));
      case Transactor.Outcome.Committed() -> passing = false;
      // The next leader picks up this work from the store.
      case Transactor.Outcome.LostLeadership() -> passing = false;
      case Transactor.Outcome.Failed(EntryRejectedException rejected) -> {
        writer.undo(decisions);
        passing = false;
        deadlineNanos = lastNanos + MAX_LATENCY_NANOS;
      }
      case Transactor.Outcome.Failed(var cause) -> throw cause;
    }
  }
}
