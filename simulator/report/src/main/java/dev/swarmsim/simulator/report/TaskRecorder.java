package dev.swarmsim.simulator.report;

import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.explain.ExplainRecorder;
import dev.swarmsim.simulator.explain.TaskHistory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Records each task's state changes in the managers' store. */
final class TaskRecorder {
  private static final class Open {
    private final List<RunTimeline.TaskStep> states = new ArrayList<>();
    private Optional<Long> gone = Optional.empty();
  }

  private final Map<String, Open> byId = new TreeMap<>();

  void committed(StoreCommit commit) {
    for (StoreEvent<?> event : commit.events()) {
      event.about(ObjectKind.TASK).ifPresent(about -> changed(commit, about));
    }
  }

  private void changed(StoreCommit commit, StoreEvent<Task> event) {
    Task task = event.object();
    Open open = byId.computeIfAbsent(task.getId(), id -> new Open());
    if (event.after().isEmpty()) {
      open.gone = Optional.of(commit.timeNanos());
      return;
    }
    var now =
        new RunTimeline.TaskStep(
            commit.timeNanos(),
            task.getStatus().getState(),
            host(commit.store(), task.getNodeId()),
            task.getDesiredStateValue() <= TaskState.COMPLETE_VALUE);
    if (open.states.isEmpty() || differs(open.states.getLast(), now)) {
      open.states.add(now);
    }
  }

  private static boolean differs(RunTimeline.TaskStep before, RunTimeline.TaskStep now) {
    return before.state() != now.state()
        || before.desired() != now.desired()
        || !before.node().equals(now.node());
  }

  static String host(StoreView store, String nodeId) {
    return store
        .get(ObjectKind.NODE, nodeId)
        .map(node -> node.getDescription().getHostname())
        .orElse("");
  }

  /** Returns the history of every task, oldest first. */
  List<RunTimeline.TaskStrip> strips(ExplainRecorder explainRecorder) {
    var strips = new ArrayList<RunTimeline.TaskStrip>();
    for (TaskHistory history : explainRecorder.tasks()) {
      Open open = byId.get(history.id());
      if (open != null) {
        strips.add(
            new RunTimeline.TaskStrip(
                history.id(),
                history.name(),
                history.service(),
                open.states,
                open.gone,
                history.events()));
      }
    }
    return strips;
  }
}
