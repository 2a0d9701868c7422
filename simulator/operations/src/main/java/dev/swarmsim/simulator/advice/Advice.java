package dev.swarmsim.simulator.advice;

import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The result of an operator's question. All texts are plain; renderers escape them.
 *
 * @param title the question
 * @param tone the severity of the verdict
 * @param verdict the summary, in a sentence or two
 * @param blocks the details, in reading order
 * @param data the fields of the JSON output
 * @param run the scenario that repeats the run behind this result
 */
public record Advice(
    String title,
    Tone tone,
    String verdict,
    List<Block> blocks,
    Map<String, Object> data,
    Optional<ScenarioSpec> run) {
  public Advice {
    blocks = List.copyOf(blocks);
    data = Collections.unmodifiableMap(new LinkedHashMap<>(data));
  }
}
