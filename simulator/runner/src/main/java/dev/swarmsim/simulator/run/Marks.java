package dev.swarmsim.simulator.run;

import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.Input;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeStatus;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.model.UpdateStatus;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import dev.swarmsim.simulator.check.MemberStart;
import dev.swarmsim.simulator.check.MemberStep;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.scenario.read.ScenarioCatalogue;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Counts coverage marks: situations that a campaign should reach, listed in {@link
 * ScenarioCatalogue#marks()}. They are derived from Raft steps and commits, so they cost nothing in
 * a run that does not count them.
 */
public final class Marks implements Observer {
  private final SortedMap<String, Long> counts = new TreeMap<>();
  private final Map<String, Effect.Role> roles = new TreeMap<>();
  private final Map<String, Long> lastIndex = new HashMap<>();
  private boolean formed;

  /** Returns the count of each mark that has been reached. */
  public SortedMap<String, Long> counts() {
    return Collections.unmodifiableSortedMap(counts);
  }

  /** Starts counting manager starts and membership changes, once the initial swarm has formed. */
  void formed() {
    formed = true;
  }

  private void markedOnceFormed(String mark) {
    if (formed) {
      marked(mark);
    }
  }

  @Override
  public void marked(String mark) {
    counts.merge(mark, 1L, Long::sum);
  }

  @Override
  public void started(MemberStart start) {
    List<Entry> entries = start.durable().entries();
    roles.put(start.node(), Effect.Role.FOLLOWER);
    lastIndex.remove(start.node());
    if (!entries.isEmpty()) {
      lastIndex.put(start.node(), entries.getLast().index());
      markedOnceFormed("manager-returns");
    }
  }

  @Override
  public void stepped(MemberStep step) {
    List<Effect> effects = step.effects();
    for (int i = 0; i < effects.size(); i++) {
      switch (effects.get(i)) {
        case Effect.Send send -> {}
        case Effect.RoleChanged changed -> roleChanged(step.node(), changed.role());
        case Effect.Persist persist -> {
          persists(step.node(), persist.entries());
          // A local snapshot is triggered by a different input.
          if (persist.snapshot().isPresent() && step.input() instanceof Input.Received) {
            marked("snapshot-installed");
          }
        }
        case Effect.TransferEnded(var request, var outcome)
            when outcome == Effect.TransferOutcome.LEFT_OFFICE ->
            marked("leadership-transferred");
        case Effect.MembershipChanged changed -> markedOnceFormed("membership-changed");
        case Effect.Restore restored -> {}
        case Effect.TransferEnded ended -> {}
        case Effect.Apply apply -> {}
        case Effect.Accepted accepted -> {}
        case Effect.Refused rejected -> {}
        case Effect.ReadReady ready -> {}
      }
    }
  }

  private void roleChanged(String node, Effect.Role role) {
    Effect.Role before = roles.put(node, role);
    switch (role) {
      case LEADER -> marked("election");
      case CANDIDATE -> {
        if (before == Effect.Role.CANDIDATE) {
          marked("split-vote");
        }
      }
      case FOLLOWER -> {
        if (before == Effect.Role.LEADER) {
          marked("leader-steps-down");
        }
      }
      case PRE_CANDIDATE -> {}
    }
  }

  private void persists(String node, List<Entry> entries) {
    if (!entries.isEmpty()) {
      Long last = lastIndex.put(node, entries.getLast().index());
      if (last != null && entries.getFirst().index() <= last) {
        marked("log-truncated");
      }
    }
  }

  @Override
  public void committed(StoreCommit commit) {
    for (StoreEvent<?> event : commit.events()) {
      if (event.kind() == ObjectKind.TASK) {
        taskChanged(event.as(ObjectKind.TASK), commit);
      } else if (event.kind() == ObjectKind.NODE) {
        nodeChanged(event.as(ObjectKind.NODE));
      } else if (event.kind() == ObjectKind.SERVICE) {
        serviceChanged(event.as(ObjectKind.SERVICE));
      }
    }
  }

  private void nodeChanged(StoreEvent<Node> change) {
    boolean down = isDown(change.after());
    boolean wasDown = isDown(change.before());
    if (down && !wasDown) {
      marked("node-down");
    } else if (wasDown && !down && change.after().isPresent()) {
      marked("node-returns");
    }
  }

  private static boolean isDown(Optional<Node> node) {
    return node.isPresent() && node.get().getStatus().getState() == NodeStatus.State.DOWN;
  }

  private void serviceChanged(StoreEvent<Service> change) {
    if (change.before().isPresent() && change.after().isPresent()) {
      UpdateStatus.State now = change.object().getUpdateStatus().getState();
      if (now != change.before().get().getUpdateStatus().getState()) {
        updateChanged(now);
      }
    }
  }

  private void updateChanged(UpdateStatus.State now) {
    if (now == UpdateStatus.State.PAUSED || now == UpdateStatus.State.ROLLBACK_PAUSED) {
      marked("update-paused");
    } else if (now == UpdateStatus.State.COMPLETED) {
      marked("update-completed");
    } else if (now == UpdateStatus.State.ROLLBACK_STARTED) {
      marked("rollback");
    }
  }

  private void taskChanged(StoreEvent<Task> change, StoreCommit commit) {
    Task task = change.object();
    if (change.before().isEmpty()) {
      boolean again = task.getSlot() != 0 && commit.store().tasksInSlotOf(task).size() > 1;
      if (again) {
        marked("task-rescheduled");
      }
    } else if (change.after().isPresent()) {
      TaskState now = task.getStatus().getState();
      if (now != change.before().get().getStatus().getState()) {
        if (now == TaskState.FAILED || now == TaskState.REJECTED) {
          marked("task-failed");
        } else if (now == TaskState.ORPHANED) {
          marked("task-orphaned");
        }
      }
    }
  }
}
