package dev.swarmsim.simulator.advice.swarm.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Rehearsal;
import dev.swarmsim.simulator.advice.swarm.rehearsal.TestSwarms;
import dev.swarmsim.simulator.engine.imported.HiddenValues;
import dev.swarmsim.simulator.engine.imported.SwarmCapture;
import dev.swarmsim.simulator.engine.imported.SwarmFile;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A diff names what was done to a swarm between two imports, and nothing else. */
final class SwarmDriftTest {
  private static final String KEY = "0123456789abcdef0123456789abcdef";

  private final Rehearsal swarm =
      TestSwarms.after(
          "managers: 1, workers: 2",
          "service create -d --name web --replicas 3 -e TOKEN=old nginx",
          "service create -d --name gone nginx");
  private final SwarmCapture first = TestSwarms.capture(swarm);

  private SwarmCapture after(String... commands) {
    for (String command : commands) {
      assertEquals(0, swarm.docker("m1", List.of(command.split(" ", -1))).exitCode());
      swarm.settle();
    }
    return TestSwarms.capture(swarm);
  }

  private static SwarmFile file(SwarmCapture capture, String key) {
    return SwarmFile.of(
        switch (key) {
          case "values" -> capture;
          case "forgotten" -> new HiddenValues(KEY).hide(capture).withoutKey();
          default -> new HiddenValues(key + KEY.substring(1)).hide(capture);
        });
  }

  private static List<String> lines(SwarmDrift drift) {
    return drift.report().advice().blocks().stream()
        .filter(Block.Diff.class::isInstance)
        .flatMap(block -> ((Block.Diff) block).entries().stream())
        .map(entry -> entry.sign() + " " + entry.subject() + " " + entry.settings())
        .toList();
  }

  @Test
  void addedChangedAndRemovedObjectsAreNamed() {
    SwarmCapture second =
        after(
            "service rm gone",
            "service scale -d web=4",
            "network create -d overlay net",
            "node update --label-add disk=ssd w1",
            "swarm update --task-history-limit 2");

    assertEquals(
        List.of(
            "~ cluster default [~ task_history_retention_limit: 5 -> 2]",
            "~ node w1 [+ labels.disk: ssd]",
            "+ network net []",
            "- service gone []",
            "~ service web [~ replicas: 3 -> 4]"),
        lines(new SwarmDrift(file(first, "a"), file(second, "b"), false)));
  }

  @Test
  void failedNodeIsAChangeButItsTasksAreNot() {
    swarm.shutDown("w1");
    swarm.settle();
    List<String> lines = lines(new SwarmDrift(file(first, "a"), file(after(), "a"), false));

    assertEquals("~ node w1 [~ state: ready -> down]", lines.getFirst());
    assertEquals("> service web []", lines.getLast());
  }

  @ParameterizedTest
  @CsvSource({
    "a, a, true",
    "a, values, true",
    "values, b, true",
    "values, values, true",
    "a, b, false",
    "forgotten, values, false"
  })
  void hiddenValueIsComparedOnlyWithACommonKey(
      String firstKey, String secondKey, boolean comparable) {
    var same = new SwarmDrift(file(first, firstKey), file(first, secondKey), false);
    var changed =
        new SwarmDrift(
            file(first, firstKey),
            file(after("service update -d --env-add TOKEN=new web"), secondKey),
            false);

    assertEquals("No changes.", same.report().advice().verdict());
    assertEquals(comparable, changed.report().hasChanges());
    assertEquals(
        comparable, lines(changed).contains("~ service web [~ env.TOKEN: (hidden) -> (hidden)]"));
    assertEquals(
        comparable ? List.of() : List.of("web"),
        changed.report().advice().data().get("notComparable"));
  }
}
