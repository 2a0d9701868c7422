package dev.swarmsim.simulator.run.diagram;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.base.text.json.Json;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DiagramRowsTest {
  private static final int BUDGET = 9_000;

  private final DiagramRows rows = new DiagramRows(0, BUDGET);

  @Test
  void readerGetsOnlyNewRowsAndNoRepeatedValue() {
    rows.set("machine", "m1", "up");
    rows.advanceTo(1_001);
    rows.set("machine", "m1", "up");
    rows.set("machine", "m1", "off");

    assertEquals(
        "[[2,\"machine\",\"m1\",\"off\"]]", Json.compact(rows.after(1).build().get("rows")));
  }

  @Test
  void heartbeatsDoNotDisplaceHistory() {
    rows.event("line", "m1", "crashes");
    for (int i = 0; i < 10_000; i++) {
      rows.detail("sent", i, "heartbeat");
    }

    String json = Json.compact(rows.after(0).build());
    assertTrue(json.contains("crashes") && json.length() < BUDGET, json);
  }

  @Test
  void lateReaderGetsTheStateThatDroppedRowsLedTo() {
    rows.set("machine", "m1", "up");
    rows.set("machine", "m1", "off");
    for (int i = 0; i < 10_000; i++) {
      rows.advanceTo(i * 1_000L);
      rows.set("task", "t" + i, "running");
      rows.remove("task", "t" + i);
    }

    Map<String, Object> part = rows.after(1).build();
    String json = Json.compact(part);
    assertEquals(true, part.get("whole"));
    assertTrue((Long) part.get("from") > 9_000);
    assertTrue(json.contains("off") && !json.contains("up") && json.length() < BUDGET, json);
  }
}
