package dev.swarmsim.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.server.journal.JournalReader;
import dev.swarmsim.server.session.Journal;
import dev.swarmsim.server.session.RestoreResult;
import dev.swarmsim.server.session.SessionException;
import dev.swarmsim.server.session.SessionFile;
import dev.swarmsim.server.session.SessionHeader;
import dev.swarmsim.server.session.SessionLine;
import dev.swarmsim.server.session.SessionWorld;
import dev.swarmsim.server.threads.ThreadedHost;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Journals record what requests refer to, so they can be replayed in a world with other ids. */
class TranslatedSessionTest {
  private static final String WEB =
      """
      {"Name": "web", "TaskTemplate": {"ContainerSpec": {"Image": "nginx"}},
       "Mode": {"Replicated": {"Replicas": 2}}}\
      """;

  @TempDir private Path directory;

  @Test
  void journalRecordsWhatIdsInRequestsReferTo() throws Exception {
    Path journal = directory.resolve("session.jsonl");
    String node;
    String task;
    String container;
    String token;
    try (ServedSwarm swarm = ServedSwarm.recorded(1, 1, 20, ListenOptions.free(), journal)) {
      swarm.post("m1", "/services/create", WEB);
      swarm.control("POST", "/skip?for=20s");
      node = id(swarm.get("m1", "/nodes/w1").body());
      task = id(swarm.get("m1", "/tasks").body());
      container = id(swarm.get("w1", "/containers/json").body().replace("\"Id\"", "\"ID\""));
      token = value(swarm.get("m1", "/swarm").body(), "Worker");
      swarm.get("m1", "/nodes/" + node);
      swarm.get("m1", "/tasks/" + task.substring(0, 12));
      swarm.get("w1", "/containers/" + container + "/json");
      swarm.post("w1", "/swarm/join", "{\"JoinToken\":\"" + token + "\",\"RemoteAddrs\":[\"m1\"]}");
      swarm.endRecording();
    }

    SortedMap<String, String> names = new TreeMap<>();
    for (SessionLine line : JournalReader.read(journal).lines()) {
      if (line instanceof SessionLine.Call call) {
        names.putAll(call.names());
      }
    }

    assertEquals("node w1", names.get(node));
    assertTrue(names.get(task.substring(0, 12)).matches("task web\\.[12] 1"), names.toString());
    assertTrue(names.get(container).matches("container task web\\.[12] 1"), names.toString());
    assertEquals("token worker", names.get(token));
    assertEquals(4, names.size(), names.toString());
  }

  private static String id(String json) {
    return value(json, "ID");
  }

  /** The first value of a field, a text or a number. */
  private static String value(String json, String field) {
    Matcher found = Pattern.compile("\"" + field + "\":\"?([^\",}]+)").matcher(json);
    assertTrue(found.find(), json);
    return found.group(1);
  }

  @Test
  void stepIsRecordedWithTheMachineThatItHit() throws Exception {
    Path journal = directory.resolve("session.jsonl");
    try (ServedSwarm swarm = ServedSwarm.recorded(3, 0, 20, ListenOptions.free(), journal)) {
      swarm.step("{crash: leader}");
      swarm.endRecording();
    }

    List<String> steps =
        JournalReader.read(journal).lines().stream()
            .filter(SessionLine.Response.class::isInstance)
            .map(line -> ((SessionLine.Response) line).step().orElse(""))
            .toList();

    assertEquals(1, steps.size());
    assertTrue(steps.getFirst().matches("\\{crash: m[123]}"), steps.toString());
  }

  @Test
  void sessionIsTranslatedToAWorldWithOtherIds() throws Exception {
    Path journal = directory.resolve("session.jsonl");
    try (ServedSwarm swarm =
        ServedSwarm.recorded(3, 1, 0, ListenOptions.free(), journal).inLockstep()) {
      String service = id(swarm.post("m1", "/services/create", WEB).body());
      swarm.control("POST", "/skip?for=20s");
      String version = value(swarm.get("m1", "/services/web").body(), "Index");
      swarm.post(
          "m1",
          "/services/%s/update?version=%s".formatted(service, version),
          WEB.replace("\"Replicas\": 2", "\"Replicas\": 5"));
      swarm.step("{crash: leader}");
      swarm.control("POST", "/skip?for=2m");
      swarm.endRecording();
    }
    SessionFile past = JournalReader.read(journal);
    ScenarioSpec scenario = ServedSwarm.reader().read("session", past.header().scenario());

    // Another seed gives other ids, another leader and other times.
    SessionHeader header = past.header();
    SessionWorld world =
        SessionWorld.open(
            new SessionHeader(
                7, header.beginsNanos(), header.speed(), false, header.build(), header.scenario()),
            scenario,
            RunOptions.DEFAULT,
            EngineServer.handlers(scenario.cluster(), ServedSwarm.reader()),
            Journal.NONE,
            true,
            new ThreadedHost());
    RestoreResult relived = world.restore(past, past.endNanos(), () -> false);

    assertTrue(relived.diverged().isPresent(), "it is another world");
    assertEquals(List.of(), relived.differingResponses());
    assertEquals(
        5, world.cluster().facts().running(Optional.of("web"), Optional.empty()), "" + relived);
  }

  @Test
  void changesWithoutAQuorumAreReplayedAndTheLastUpdateStays() throws Exception {
    Path journal = directory.resolve("session.jsonl");
    try (ServedSwarm swarm =
        ServedSwarm.recorded(3, 2, 0, ListenOptions.free(), journal).inLockstep()) {
      swarm.control("POST", "/skip?for=20s");
      String service = id(swarm.post("m1", "/services/create", WEB).body());
      for (int replicas : List.of(3, 5)) {
        String version = value(swarm.get("m1", "/services/web").body(), "Index");
        swarm.post(
            "m1",
            "/services/%s/update?version=%s".formatted(service, version),
            WEB.replace("\"Replicas\": 2", "\"Replicas\": " + replicas));
      }
      swarm.control("POST", "/skip?for=3m");
      swarm.endRecording();
    }
    SessionFile past = JournalReader.read(journal);
    SessionHeader header = past.header();
    ScenarioSpec scenario =
        ServedSwarm.reader()
            .read(
                "session",
                header.scenario()
                    + "steps: [{at: 5s, crash: [m2, m3]}, {at: 60s, restart: [m2, m3]}]\n");

    SessionWorld world =
        SessionWorld.open(
            new SessionHeader(
                header.seed(), header.beginsNanos(), 5, true, header.build(), header.scenario()),
            scenario,
            RunOptions.DEFAULT,
            EngineServer.handlers(scenario.cluster(), ServedSwarm.reader()),
            Journal.NONE,
            true,
            new ThreadedHost());
    RestoreResult relived = world.restore(past, past.endNanos(), () -> false);

    assertTrue(relived.diverged().isPresent(), "there is no quorum for a while");
    assertEquals(
        5, world.cluster().facts().running(Optional.of("web"), Optional.empty()), "" + relived);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void noChangedByteIsReadAsAnotherSession(long seed) throws Exception {
    Path journal = directory.resolve("session.jsonl");
    try (ServedSwarm swarm = ServedSwarm.recorded(1, 0, 20, ListenOptions.free(), journal)) {
      swarm.post("m1", "/services/create", WEB);
      swarm.control("POST", "/skip?for=10s");
      swarm.get("m1", "/services");
      swarm.endRecording();
    }
    byte[] original = Files.readAllBytes(journal);
    SessionFile whole = JournalReader.read(journal);
    var random = new Random(seed);
    var found = new TreeMap<String, Integer>(Map.of("same", 0, "named", 0));
    for (int i = 0; i < 150; i++) {
      byte[] changed = original.clone();
      int at = random.nextInt(changed.length);
      changed[at] ^= (byte) (1 + random.nextInt(255));
      Files.write(journal, changed);

      String outcome = outcome(journal, whole);

      found.merge(outcome, 1, Integer::sum);
      assertTrue(!outcome.equals("other"), "byte " + at + " to " + changed[at]);
    }
    assertTrue(found.get("named") > 140, found.toString());
  }

  private static String outcome(Path journal, SessionFile whole) throws Exception {
    try {
      return JournalReader.read(journal).equals(whole) ? "same" : "other";
    } catch (SessionException damage) {
      return "named";
    }
  }
}
