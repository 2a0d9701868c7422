package dev.swarmsim.server.cases;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Compares the output of commands with the recorded output of a real swarm. Every difference must
 * be listed with its reason in {@code differences.txt}. {@code -Dcases.rewrite=true} rewrites the
 * list, {@code -Dcases.show=true} prints the differences, and {@code -Dcases.seeds="1 2 3"} selects
 * other seeds. The recording has one outcome of each random choice, so output that depends on one
 * must match with one of a few seeds.
 */
@Tag("slow")
class RecordedCasesTest {
  private static final Path LIST = Lab.CASES.resolve("differences.txt");

  @ParameterizedTest
  @CsvSource({
    "10-service-create, 3, 1",
    "11-service-update, 3, 1",
    "12-rolling, 3, 1",
    "15-placement, 4, 1",
    "19-logs-ps, 3, 1",
    "20-jobs, 3, 1",
    "18-spec, 2, 1",
    "02-init-join, 5, 1",
    "03-promote-demote, 4, 1",
    "05-lock-ca, 3, 1",
    "17-networks, 3, 2 20",
    "21-stack, 3, 16",
    "30-leader-crash, 5, 1",
    "31-quorum-loss, 5, 37 14",
    "32-force-new-cluster, 5, 67",
    "34-four-managers, 4, 2",
    "36-worker-down, 4, 5",
    "39-seven-managers, 7, 2",
    "40-events, 3, 1"
  })
  void simulationRespondsLikeTheRecordedSwarm(String name, int machines, String seeds)
      throws IOException {
    List<Replay.Outcome> outcomes = Replay.of(name, machines, numbers(seeds));

    Differences listed = Differences.read(LIST);
    SortedMap<Integer, String> found = new TreeMap<>();
    List<String> unlisted = new ArrayList<>();
    for (Replay.Outcome outcome : outcomes) {
      if (outcome.likeness() == Replay.Likeness.DIFFERENT) {
        int number = outcome.step().number();
        Optional<String> reason = listed.reason(name, outcome.step());
        found.put(number, reason.orElse("?"));
        if (reason.isEmpty()) {
          unlisted.add(shown(outcome));
        }
      }
    }
    if (Boolean.getBoolean("cases.show")) {
      outcomes.stream()
          .filter(outcome -> outcome.likeness() == Replay.Likeness.DIFFERENT)
          .forEach(outcome -> System.out.println(shown(outcome)));
      System.out.println(counts(name, outcomes));
    }
    if (Boolean.getBoolean("cases.rewrite")) {
      Files.writeString(LIST, listed.with(name, found).text());
      return;
    }

    assertEquals("", String.join("\n", unlisted), name + ": differences that are not listed");
  }

  private static List<Long> numbers(String seeds) {
    String expected = System.getProperty("cases.seeds", seeds);
    return Stream.of(expected.split(" ", -1)).map(Long::valueOf).toList();
  }

  private static String counts(String name, List<Replay.Outcome> outcomes) {
    var text = new StringBuilder("COUNTS ").append(name).append(' ').append(outcomes.size());
    for (Replay.Likeness likeness : Replay.Likeness.values()) {
      text.append(' ')
          .append(likeness)
          .append(' ')
          .append(outcomes.stream().filter(o -> o.likeness() == likeness).count());
    }
    return text.toString();
  }

  private static String shown(Replay.Outcome outcome) {
    RecordedStep step = outcome.step();
    return "DIFF #%d %s$ docker %s%n--- recorded%n%s%n+++ simulated%n%s%n"
        .formatted(
            step.number(),
            step.node(),
            String.join(" ", step.args()),
            outcome.recorded(),
            outcome.simulated());
  }
}
