package dev.swarmsim.simulator.run.diagram;

import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.run.explain.PlacementObstacle;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.SortedMap;

/** Writes the {@code obstacle} rows: why a unit, or its replacement, finds no node. */
public final class ObstacleRows {
  private static final String KIND = "obstacle";

  private ObstacleRows() {}

  /** Replaces all rows. The keys are those of the {@code task} rows. */
  public static void write(DiagramRows rows, SortedMap<String, PlacementObstacle> obstacles) {
    rows.retain(KIND, obstacles.keySet());
    // Many units share one obstacle, whose text takes as long as it has nodes.
    var values = new IdentityHashMap<PlacementObstacle, Map<String, Object>>();
    obstacles.forEach((unit, obstacle) ->
        rows.set(KIND, unit, values.computeIfAbsent(obstacle, first -> json(first).build())));
  }

  private static JsonObject json(PlacementObstacle obstacle) {
    return new JsonObject()
        .put("text", DiagramRows.shortened(obstacle.text(), DiagramRows.MAX_LINE_LENGTH))
        .put("certain", obstacle.certain());
  }
}
