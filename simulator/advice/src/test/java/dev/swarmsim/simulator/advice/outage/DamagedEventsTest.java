package dev.swarmsim.simulator.advice.outage;

import static dev.swarmsim.simulator.advice.outage.Replays.assertContains;
import static dev.swarmsim.simulator.advice.outage.Replays.recorded;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.advice.kube.outage.KubeEventImport;
import dev.swarmsim.simulator.advice.swarm.outage.SwarmEventImport;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.kubectl.text.GoYaml;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Damages recorded events at random. {@code -Dswarmsim.seed} draws other damage. */
class DamagedEventsTest {
  private static final long SEED = Long.getLong("swarmsim.seed", 42);
  private static final int ROUNDS = Integer.getInteger("swarmsim.rounds", 200);
  private static final String RED = "\u001b[01;31m\u001b[K";

  private final SplittableRandom random = new SplittableRandom(SEED);

  enum Form {
    DOCKER_TEXT,
    DOCKER_JSON,
    CONTAINERS,
    KUBERNETES_JSON,
    KUBERNETES_YAML;

    String text() throws IOException {
      return switch (this) {
        case DOCKER_TEXT -> recorded("events.txt");
        case DOCKER_JSON -> recorded("events.jsonl");
        case CONTAINERS ->
            recorded("containers.txt")
                .lines()
                .filter(line -> !line.contains(" exec_"))
                .limit(20)
                .collect(Collectors.joining("\n", "", "\n"));
        case KUBERNETES_JSON ->
            kubernetes().stream().map(event -> event + "\n").collect(Collectors.joining());
        case KUBERNETES_YAML ->
            GoYaml.of(Tree.of("apiVersion", "v1", "items", kubernetes(), "kind", "List"));
      };
    }

    private static List<Tree> kubernetes() throws IOException {
      List<Tree> all = ((Tree) Tree.fromJson(Json.parse(recorded("events.json")))).trees("items");
      return all.stream()
          .filter(event -> event.text("reason").matches("Node.*|Scaling.*|Pulling"))
          .limit(12)
          .toList();
    }

    EventImport reader() {
      return name().startsWith("KUBERNETES") ? new KubeEventImport() : new SwarmEventImport();
    }

    EventRecord read(String text) {
      var record = new EventRecord();
      reader().read("the events", text, new StringReader(text), record);
      return record;
    }
  }

  /** Adds what terminals and tickets add, at about every tenth character. */
  private String pasted(String text) {
    var pasted = new StringBuilder();
    for (int i = 0; i < text.length(); i++) {
      char next = text.charAt(i);
      if (random.nextInt(10) == 0) {
        pasted.append(List.of(RED, "\u001b[m", "\u200b", "\ufeff").get(random.nextInt(4)));
      }
      if (next == ',' && random.nextBoolean()) {
        pasted.append(random.nextBoolean() ? " " : "\u00a0 ");
      }
      pasted.append(next == ' ' ? " \u00a0\u202f".charAt(random.nextInt(3)) : next);
    }
    return pasted.toString();
  }

  /** Cuts, wraps or joins a line, or spoils one of the words by which an event is understood. */
  private String damaged(String text) {
    var lines = new ArrayList<>(text.lines().toList());
    int index = random.nextInt(lines.size() - 1);
    String line = lines.get(index);
    int at = random.nextInt(line.indexOf(line.strip()) + 1, line.length());
    switch (random.nextInt(5)) {
      case 0 -> lines.set(index, line.substring(0, at));
      case 1 -> lines.set(index, line.substring(at));
      case 2 -> lines.set(index, line.substring(0, at) + "\n" + line.substring(at));
      case 3 -> lines.set(index, line + lines.remove(index + 1));
      default -> {
        List<Integer> words =
            Pattern.compile(
                    "node\\b(?!\\.)|update|\\.new|down|drain|Actor|timeNano|involvedObject|Scaled")
                .matcher(line)
                .results()
                .map(word -> word.start() + 1)
                .toList();
        int letter = words.isEmpty() ? 0 : words.get(random.nextInt(words.size()));
        lines.set(index, letter == 0 ? line : new StringBuilder(line).deleteCharAt(letter) + "");
      }
    }
    return String.join("\n", lines) + "\n";
  }

  @ParameterizedTest
  @EnumSource
  void pastedEventsAreTheSameAsCleanOnes(Form form) throws IOException {
    EventRecord clean = form.read(form.text());
    assertFalse(clean.events().isEmpty());

    for (int round = 0; round < 5; round++) {
      String text = pasted(form.text());
      EventRecord pasted = form.read(text);

      assertTrue(form.reader().recognizes(text));
      assertEquals(clean.events(), pasted.events());
      assertEquals(clean.notes(), pasted.notes());
    }
  }

  @ParameterizedTest
  @EnumSource
  void noEventIsLostWithoutANote(Form form) throws IOException {
    String text = form.text();
    EventRecord clean = form.read(text);

    for (int round = 0; round < ROUNDS; round++) {
      String damaged = damaged(text);
      EventRecord read = form.read(damaged);

      // In YAML, a value that is cut off is another value, and a key another key.
      boolean isKept =
          form == Form.KUBERNETES_YAML
              ? read.size() >= clean.size()
              : read.events().equals(clean.events());
      assertTrue(isKept || !read.notes().equals(clean.notes()), () -> difference(text, damaged));
    }
  }

  @Test
  void pastedEventsGiveTheSameScenario() throws IOException {
    assertEquals(scenario(recorded("events.txt")), scenario(pasted(recorded("events.txt"))));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2026-12-31T20:55:00Z node update abc (availability.new=pa use, name=node1)",
        "2026-12-31T20:55:00Z node update abc (availability.new=pause; name=node1)",
        "2026-12-31 20:55:00 node update abc (availability.new=pause, name=node1)",
        "ability.new=pause, availability.old=active, name=node1)",
        "2026-12-31T20:55:00Z container die 0123456789abcdef"
      })
  void damagedEventIsADoubtAndAPromptOnlyANote(String line) throws IOException {
    String prompted = "$ docker events\n" + recorded("events.txt");

    EventRecord record = Form.DOCKER_TEXT.read(prompted + line + "\n" + line);

    assertFalse(Form.DOCKER_TEXT.read(prompted).isDamaged());
    assertTrue(record.isDamaged());
    assertContains("damaged or cut off at lines 33, 34", record.notes().getFirst());
    assertContains("no event, in the events at line 1", record.notes().getLast());
  }

  private static String difference(String text, String damaged) {
    int at = Arrays.mismatch(text.toCharArray(), damaged.toCharArray());
    return damaged.substring(Math.max(0, at - 100), Math.min(damaged.length(), at + 100));
  }

  private static String scenario(String events) throws IOException {
    return Replays.imported(
        events, Replays.cluster(recorded("before.swarm")), Optional.empty(), Optional.empty());
  }
}
