package dev.swarmsim.simulator.swarm.world;

import dev.swarmsim.raft.Effect;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeStatus;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.machine.raft.RoleLog;
import dev.swarmsim.simulator.swarm.world.WorldObserver.Topic;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Writes the readable log of a run: elections, and state changes of nodes and tasks. */
final class RunLogWriter {
  private final Listener listener;
  private final RoleLog roles = new RoleLog();

  /** Receives the log lines. */
  @FunctionalInterface
  interface Listener {
    void logged(long timeNanos, Topic topic, String node, String text);
  }

  RunLogWriter(Listener listener) {
    this.listener = listener;
  }

  private void log(long timeNanos, Topic topic, String node, String text) {
    listener.logged(timeNanos, topic, node, text);
  }

  /** Logs a change of a manager's role, term or leader. */
  void roleChanged(long timeNanos, String node, Effect.RoleChanged changed, String leader) {
    roles.changed(node, changed, leader).ifPresent(text -> log(timeNanos, Topic.RAFT, node, text));
  }

  /** Clears a node's last known role when its daemon stops. */
  void forget(String node) {
    roles.forget(node);
  }

  /** Logs the node and task changes of a committed transaction. */
  void committed(long timeNanos, List<StoreEvent<?>> events, StoreView store) {
    for (StoreEvent<?> event : events) {
      if (event.kind() == ObjectKind.NODE) {
        node(timeNanos, event.as(ObjectKind.NODE));
      } else if (event.kind() == ObjectKind.TASK) {
        task(timeNanos, event.as(ObjectKind.TASK), store);
      }
    }
  }

  private void node(long timeNanos, StoreEvent<Node> event) {
    if (event.after().isEmpty()) {
      log(timeNanos, Topic.NODE, hostname(event.object()), "is removed from the swarm");
      return;
    }
    if (ImportedOrchestrator.isFirstRegistration(event)) {
      return;
    }
    Node after = event.after().get();
    NodeStatus.State before =
        event.before().map(node -> node.getStatus().getState()).orElse(NodeStatus.State.UNKNOWN);
    NodeStatus.State now = after.getStatus().getState();
    if (before != now) {
      String message = after.getStatus().getMessage();
      boolean explains = now != NodeStatus.State.READY && !message.isEmpty();
      log(
          timeNanos,
          Topic.NODE,
          hostname(after),
          "is " + now.name().toLowerCase(Locale.ROOT) + (explains ? ": " + message : ""));
    }
    event
        .before()
        .filter(node -> node.getSpec().getAvailability() != after.getSpec().getAvailability())
        .ifPresent(_ ->
            log(
                timeNanos,
                Topic.NODE,
                hostname(after),
                "is set to " + after.getSpec().getAvailability().name().toLowerCase(Locale.ROOT)));
    event
        .before()
        .filter(node -> node.getRole() != after.getRole())
        .ifPresent(_ ->
            log(
                timeNanos,
                Topic.NODE,
                hostname(after),
                "is now a " + after.getRole().name().toLowerCase(Locale.ROOT)));
  }

  private void task(long timeNanos, StoreEvent<Task> event, StoreView store) {
    if (event.after().isEmpty()) {
      return;
    }
    Task after = event.after().get();
    TaskState before =
        event.before().map(task -> task.getStatus().getState()).orElse(TaskState.NEW);
    TaskState now = after.getStatus().getState();
    String error = after.getStatus().getErr();
    String node = nodeName(after, store);
    if (before != now && isLogged(now)) {
      log(
          timeNanos,
          Topic.TASK,
          node,
          taskName(after, store)
              + " is "
              + now.name().toLowerCase(Locale.ROOT)
              + (error.isEmpty() ? "" : ": " + error));
    } else if (now == TaskState.PENDING
        && !error.isEmpty()
        && !event.before().map(task -> task.getStatus().getErr()).equals(Optional.of(error))) {
      log(timeNanos, Topic.TASK, "", taskName(after, store) + " is pending: " + error);
    }
  }

  private static boolean isLogged(TaskState state) {
    return switch (state) {
      case RUNNING, COMPLETE, SHUTDOWN, FAILED, REJECTED, ORPHANED -> true;
      case NEW, PENDING, ASSIGNED, ACCEPTED, PREPARING, PREPARED, STARTING, REMOVE, UNRECOGNIZED ->
          false;
    };
  }

  private static String taskName(Task task, StoreView store) {
    String service = task.getServiceAnnotations().getName();
    return task.getSlot() == 0
        ? service + "." + nodeName(task, store)
        : service + "." + task.getSlot();
  }

  private static String nodeName(Task task, StoreView store) {
    return store
        .get(ObjectKind.NODE, task.getNodeId())
        .map(RunLogWriter::hostname)
        .orElse(task.getNodeId());
  }

  private static String hostname(Node node) {
    String hostname = node.getDescription().getHostname();
    return hostname.isEmpty() ? node.getId() : hostname;
  }
}
