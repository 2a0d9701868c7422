package dev.swarmsim.simulator.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.scheduler.model.Annotations;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.model.TaskStatus;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.Store;
import dev.swarmsim.scheduler.store.StoreEvent;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TaskLifecycleTest {
  private static final Task RUNNING =
      Task.newBuilder()
          .setId("t1")
          .setServiceId("s1")
          .setServiceAnnotations(Annotations.newBuilder().setName("web"))
          .setSlot(1)
          .setNodeId("n1")
          .setStatus(TaskStatus.newBuilder().setState(TaskState.RUNNING))
          .setDesiredState(TaskState.RUNNING)
          .build();

  private final History history = new History("task-lifecycle");

  private void becomes(Task before, Task after) {
    commit(new StoreEvent<>(ObjectKind.TASK, Optional.of(before), Optional.of(after)));
  }

  private void commit(StoreEvent<Task> event) {
    history.commits(new StoreCommit(0, "m1", 7, 1, List.of(event), new Store()));
  }

  private static Task in(TaskState state) {
    return RUNNING.toBuilder().setStatus(TaskStatus.newBuilder().setState(state)).build();
  }

  private void assertReported(String what) {
    assertEquals(List.of("task t1 of web, slot 1, " + what + " (entry 7)"), history.violations());
  }

  @Test
  void taskThatAdvancesPasses() {
    commit(new StoreEvent<>(ObjectKind.TASK, Optional.empty(), Optional.of(in(TaskState.NEW))));
    becomes(in(TaskState.NEW), in(TaskState.PENDING));
    becomes(in(TaskState.PENDING).toBuilder().clearNodeId().build(), in(TaskState.ASSIGNED));
    becomes(RUNNING, in(TaskState.FAILED));
    becomes(RUNNING, RUNNING.toBuilder().setDesiredState(TaskState.SHUTDOWN).build());
    commit(new StoreEvent<>(ObjectKind.TASK, Optional.of(RUNNING), Optional.empty()));

    assertEquals(List.of(), history.violations());
  }

  @Test
  void observedStateDoesNotGoBack() {
    becomes(in(TaskState.FAILED), RUNNING);

    assertReported("went back from FAILED to RUNNING");
  }

  @Test
  void desiredStateDoesNotGoBack() {
    becomes(RUNNING.toBuilder().setDesiredState(TaskState.SHUTDOWN).build(), RUNNING);

    assertReported("is desired to be RUNNING after SHUTDOWN");
  }

  @Test
  void taskDoesNotMove() {
    becomes(RUNNING, RUNNING.toBuilder().setNodeId("n2").build());

    assertReported("moved from one node to another");
  }

  @Test
  void taskDoesNotLoseItsNode() {
    becomes(RUNNING, RUNNING.toBuilder().clearNodeId().build());

    assertReported("moved from one node to another");
  }

  @Test
  void taskKeepsItsService() {
    becomes(RUNNING, RUNNING.toBuilder().setServiceId("s2").build());

    assertReported("changed its service or slot");
  }

  @Test
  void removedTaskIsGoneAndNotObserved() {
    becomes(RUNNING, in(TaskState.REMOVE));

    assertReported("is observed as removed");
  }
}
