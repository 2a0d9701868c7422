package dev.swarmsim.scheduler.dispatcher;

import dev.swarmsim.scheduler.model.Config;
import dev.swarmsim.scheduler.model.ConfigReference;
import dev.swarmsim.scheduler.model.Secret;
import dev.swarmsim.scheduler.model.SecretReference;
import dev.swarmsim.scheduler.model.SwarmMessage.Assignments;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreView;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Tracks the assignments sent in one agent session, and the changes not yet sent (SwarmKit, {@code
 * manager/dispatcher/assignments.go}).
 *
 * <p>It covers tasks in the state "assigned" or later, plus the secrets and configs of those that
 * have not ended. A status change alone does not resend a task, except in the state "assigned",
 * which the scheduler sets rather than the agent.
 */
final class AssignmentSet {
  /** Number of changes that triggers an immediate send. */
  static final int MAX_CHANGES = 100;

  private final String sessionId;
  private final Map<String, Task> known = new LinkedHashMap<>();
  private final TreeMap<String, Optional<Task>> changes = new TreeMap<>();
  private final PayloadSet<Secret> secrets;
  private final PayloadSet<Config> configs;
  private long sequence;

  AssignmentSet(String sessionId, StoreView view) {
    this.sessionId = sessionId;
    this.secrets = new PayloadSet<>(ObjectKind.SECRET, view);
    this.configs = new PayloadSet<>(ObjectKind.CONFIG, view);
  }

  /** Resets the set to these tasks and returns a complete assignments message. */
  Assignments complete(List<Task> tasks) {
    known.clear();
    changes.clear();
    secrets.clear();
    configs.clear();
    for (Task task : tasks) {
      if (counts(task)) {
        known.put(task.getId(), task);
        usePayloads(task);
      }
    }
    return message().setComplete(true).addAllUpdate(known.values()).build();
  }

  /**
   * Records a created or updated task.
   *
   * @return whether the agent must be notified
   */
  boolean put(Task task) {
    if (!counts(task)) {
      return false;
    }
    Task before = known.put(task.getId(), task);
    if (before == null) {
      usePayloads(task);
    } else if (unchangedForAgent(before, task)) {
      return hasEnded(task) && releasePayloads(task);
    }
    changes.put(task.getId(), Optional.of(task));
    return true;
  }

  /**
   * Records a deleted task.
   *
   * @return whether the agent must be notified
   */
  boolean remove(String taskId) {
    Task before = known.remove(taskId);
    if (before == null) {
      return false;
    }
    changes.put(taskId, Optional.empty());
    var _ = releasePayloads(before);
    return true;
  }

  /** Returns whether enough changes are pending to send them immediately. */
  boolean isFull() {
    return changeCount() >= MAX_CHANGES;
  }

  /** Returns an incremental message with the pending changes; empty if there are none. */
  Optional<Assignments> increment() {
    if (changeCount() == 0) {
      return Optional.empty();
    }
    var message = message();
    changes.forEach((taskId, task) ->
        task.ifPresentOrElse(message::addUpdate, () -> message.addRemove(taskId)));
    changes.clear();
    return Optional.of(message.build());
  }

  /** Returns the sequence number of the last message. */
  long sequence() {
    return sequence;
  }

  private int changeCount() {
    return changes.size() + secrets.changes() + configs.changes();
  }

  private Assignments.Builder message() {
    sequence++;
    var message = Assignments.newBuilder().setSessionId(sessionId).setSequence(sequence);
    secrets.drain(message::addUpdateSecrets, message::addRemoveSecrets);
    configs.drain(message::addUpdateConfigs, message::addRemoveConfigs);
    return message;
  }

  private void usePayloads(Task task) {
    if (hasEnded(task)) {
      return;
    }
    for (SecretReference reference : task.getSpec().getContainer().getSecretsList()) {
      secrets.use(task.getId(), reference.getSecretId());
    }
    for (ConfigReference reference : task.getSpec().getContainer().getConfigsList()) {
      configs.use(task.getId(), reference.getConfigId());
    }
  }

  private boolean releasePayloads(Task task) {
    boolean any = false;
    for (SecretReference reference : task.getSpec().getContainer().getSecretsList()) {
      any |= secrets.release(task.getId(), reference.getSecretId());
    }
    for (ConfigReference reference : task.getSpec().getContainer().getConfigsList()) {
      any |= configs.release(task.getId(), reference.getConfigId());
    }
    return any;
  }

  private static boolean hasEnded(Task task) {
    return task.getStatus().getState().getNumber() > TaskState.RUNNING_VALUE;
  }

  private static boolean counts(Task task) {
    return task.getStatus().getState().getNumber() >= TaskState.ASSIGNED_VALUE;
  }

  private static boolean unchangedForAgent(Task before, Task after) {
    return after.getStatus().getStateValue() > TaskState.ASSIGNED_VALUE
        ? withStatusOf(before, after).equals(after)
        : before.equals(after);
  }

  private static Task withStatusOf(Task task, Task other) {
    return task.toBuilder().setStatus(other.getStatus()).setMeta(other.getMeta()).build();
  }
}
