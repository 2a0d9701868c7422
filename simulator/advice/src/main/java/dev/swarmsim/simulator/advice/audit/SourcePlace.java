package dev.swarmsim.simulator.advice.audit;

import dev.swarmsim.simulator.base.text.json.JsonObject;
import java.util.Map;
import java.util.Optional;

/**
 * Where the user has written the subject of a finding.
 *
 * @param line from 1
 * @param template the one from which that text was rendered
 * @param chart the label {@code helm.sh/chart} of the object, or an empty string
 */
public record SourcePlace(String file, long line, Optional<String> template, String chart) {
  String text() {
    return template.orElse(file + ":" + line);
  }

  Map<String, Object> json() {
    return new JsonObject()
        .put("file", file)
        .put("line", line)
        .put("template", template.orElse(null))
        .build();
  }
}
