package dev.swarmsim.server.saved;

import dev.swarmsim.simulator.base.text.Prose;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Counts what a scenario leaves out of its session, in the order of first occurrence. */
final class Omissions {
  private final Map<String, Integer> counts = new LinkedHashMap<>();

  void add(String what) {
    counts.merge(what, 1, Integer::sum);
  }

  List<String> notes() {
    var notes = new ArrayList<String>();
    counts.forEach((what, count) ->
        notes.add(
            "left out: " + what + (count == 1 ? "" : " (" + Prose.count(count, "time") + ")")));
    return notes;
  }
}
