package dev.swarmsim.server.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.engine.json.TaskJson;
import java.util.List;
import org.junit.jupiter.api.Test;

class RenderingsTest {
  private static final Task TASK = Task.newBuilder().setId("t").setSlot(1).build();

  private final Renderings renderings = new Renderings();

  @Test
  void listIsReusedUntilAnObjectChanges() {
    Task moved = TASK.toBuilder().setNodeId("n").build();
    var first = renderings.list(List.of(TASK), TaskJson::of);

    assertSame(first, renderings.list(List.of(TASK), TaskJson::of));
    assertEquals(
        Responses.ok(List.of(TaskJson.of(moved))), renderings.list(List.of(moved), TaskJson::of));
  }

  @Test
  void unchangedObjectIsRenderedOnce() {
    Json.Written first = renderings.of(TASK, TaskJson::of);

    Json.Written second = renderings.of(TASK.toBuilder().build(), TaskJson::of);

    assertSame(first, second);
  }

  @Test
  void changedObjectIsRenderedAgain() {
    Task moved = TASK.toBuilder().setNodeId("n").build();
    renderings.of(TASK, TaskJson::of);

    Json.Written changed = renderings.of(moved, TaskJson::of);

    assertEquals(Json.compact(TaskJson.of(moved)), changed.json());
  }

  @Test
  void listOfCachedRenderingsEqualsAListOfTrees() {
    List<Object> written = List.of(renderings.of(TASK, TaskJson::of), "next");

    assertEquals(Json.compact(List.of(TaskJson.of(TASK), "next")), Json.compact(written));
  }
}
