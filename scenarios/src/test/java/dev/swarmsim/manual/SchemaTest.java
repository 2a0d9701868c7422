package dev.swarmsim.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.campaign.DefaultCampaign;
import dev.swarmsim.simulator.lessons.LessonLibrary;
import dev.swarmsim.simulator.lessons.LessonReader;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.Dialect;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.Problem;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.read.ScenarioCatalogue;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;

/** The JSON Schemas in {@code docs/schema} agree with the readers of scenarios and lessons. */
class SchemaTest {
  private static final Path ROOT = Path.of("..");
  private static final Path SAMPLES = Path.of("src/test/resources/dev/swarmsim/manual");
  private static final Pattern BLOCK = Pattern.compile("(?s)```yaml\n(.*?)```");
  private static final ScenarioReader READER =
      ScenarioReader.of(
          new Dialect(List.of(), _ -> Optional.empty()),
          OrchestratorProfile.SWARM,
          OrchestratorProfile.KUBERNETES);
  private static final String UNKNOWN = "zzzzzzzz";
  private static final String KNOWN_KEYS = "; expected one of ";
  private static final List<Object> VALUES =
      List.of(
          -1,
          0,
          1,
          99,
          1000,
          10_000,
          0.5,
          true,
          "m1",
          "1m30s",
          "1s..5s",
          "2..3",
          "512m",
          List.of("m1", "m2"),
          Map.of("exp", "1s"));

  private static final List<Place> places = new ArrayList<>();
  private static JsonSchema scenarios;
  private static JsonSchema lessons;

  /** A mapping inside a valid file. */
  private record Place(Map<?, ?> file, Map<Object, Object> mapping) {
    /** Returns a result for the file while a key has this value, or is absent if it is empty. */
    <T> T with(String key, Optional<Object> value, Supplier<T> result) {
      Map<Object, Object> before = new LinkedHashMap<>(mapping);
      value.ifPresentOrElse(other -> mapping.put(key, other), () -> mapping.remove(key));
      try {
        return result.get();
      } finally {
        mapping.clear();
        mapping.putAll(before);
      }
    }

    /** Returns the keys that the reader names when it finds an unknown one here. */
    Optional<Set<String>> readersKeys() {
      return with(UNKNOWN, Optional.of(1), () -> problems(file)).stream()
          .map(Problem::message)
          .filter(message -> message.contains(UNKNOWN) && message.contains(KNOWN_KEYS))
          .map(message -> message.split(KNOWN_KEYS, -1)[1].split(", ", -1))
          .map(keys ->
              Stream.concat(Stream.of(keys), mapping.keySet().stream().map(String.class::cast)))
          .map(keys -> Set.copyOf(keys.toList()))
          .findFirst();
    }
  }

  @BeforeAll
  static void readSamples() throws IOException {
    scenarios = new JsonSchema(ROOT.resolve("docs/schema/scenario.schema.json"));
    lessons = new JsonSchema(ROOT.resolve("docs/schema/lesson.schema.json"));
    var files = new ArrayList<Object>();
    for (String name : List.of("scenario-samples.yaml", "lesson-samples.yaml")) {
      JsonSchema.yaml()
          .loadAllFromString(Files.readString(SAMPLES.resolve(name)))
          .forEach(files::add);
    }
    files.forEach(file -> collectPlaces((Map<?, ?>) file, file));
    for (ScenarioCatalogue.ActionEntry action : ScenarioCatalogue.actions()) {
      var file =
          parse(
              """
              scenario: 1
              name: step
              %s
              steps: [{at: 0s, on: m1, docker: service create --name web nginx}, %s]
              """
                  .formatted(
                      action.name().matches("kube.*|etcd.*")
                          ? "cluster: {orchestrator: kubernetes, managers: 4}"
                          : "cluster: {managers: 4, workers: 2}\nnetwork: {model: datagram}",
                      action.example()));
      collectPlaces(file, ((List<?>) file.get("steps")).getLast());
    }
  }

  @Test
  void shippedScenariosLessonsAndExamplesAreValid() throws IOException, ScenarioException {
    var texts = new ArrayList<String>();
    texts.add(ScenarioWriter.write(DefaultCampaign.scenario()));
    LessonLibrary.scripts(ScenarioRunner.reader()).forEach(lesson -> texts.add(lesson.source()));
    try (Stream<Path> shipped = Files.list(ROOT.resolve("scenarios"));
        Stream<Path> docs = Files.walk(ROOT.resolve("docs"))) {
      for (Path file : Stream.concat(shipped, docs).toList()) {
        if (file.toString().endsWith(".md")) {
          BLOCK
              .matcher(Files.readString(file))
              .results()
              .forEach(block -> texts.add(block.group(1)));
        } else if (file.toString().endsWith(".yaml")) {
          texts.add(Files.readString(file));
        }
      }
    }
    texts.removeIf(text -> text.lines().noneMatch(line -> line.matches("(scenario|lesson): 1")));

    assertTrue(texts.size() > LessonLibrary.names().size() + 1, "no scenario was found");
    assertEquals(List.of(), texts.stream().filter(text -> !isValid(parse(text))).toList());
  }

  @Test
  void samplesAreValid() {
    for (Place place : places) {
      assertEquals(List.of(), problems(place.file));
      assertTrue(isValid(place.file), place.file::toString);
    }
  }

  @Test
  void unknownKeyIsRejectedWhereverTheReaderRejectsIt() {
    for (Place place : places) {
      if (place.readersKeys().isPresent()) {
        assertFalse(
            place.with(UNKNOWN, Optional.of(1), () -> isValid(place.file)), place::toString);
      }
    }
  }

  @Test
  void schemasAndReadersHaveTheSameKeys() {
    var ofSchemas = new HashSet<Set<?>>();
    Stream.concat(scenarios.mappings().stream(), lessons.mappings().stream())
        .forEach(mapping -> ofSchemas.add(withoutTimes(mapping.keySet())));
    ofSchemas.remove(Set.of("any")); // A placeholder, for which the reader lists no keys.
    var ofReaders = new HashSet<Set<?>>();
    places.forEach(
        place -> place.readersKeys().map(SchemaTest::withoutTimes).ifPresent(ofReaders::add));

    assertEquals(
        List.of(),
        ofReaders.stream().filter(keys -> !ofSchemas.contains(keys)).toList(),
        "mappings that no table of keys has");
    assertEquals(
        List.of(),
        ofSchemas.stream().filter(keys -> !ofReaders.contains(keys)).toList(),
        "mappings that the readers or the samples lack");
  }

  @Test
  @Tag("slow")
  void schemaAcceptsTheValuesThatTheReaderAccepts() {
    var disputed = new ArrayList<String>();
    for (Place place : places) {
      for (String key : place.readersKeys().orElse(Set.of())) {
        for (Object value : VALUES) {
          if (place.with(
              key,
              Optional.of(value),
              () -> !isValid(place.file) && problems(place.file).isEmpty())) {
            disputed.add("%s: %s in %s".formatted(key, value, place.mapping));
          }
        }
      }
    }

    // The reader looks at "imported" only if the cluster refers to it, which no sample does.
    disputed.removeIf(entry -> entry.startsWith("imported:"));
    assertEquals(List.of(), disputed);
  }

  @Test
  void keysThatTheSchemaRequiresAreRequired() {
    for (Place place : places) {
      for (Object key : List.copyOf(place.mapping.keySet())) {
        assertFalse(
            place.with(
                (String) key,
                Optional.empty(),
                () -> !isValid(place.file) && problems(place.file).isEmpty()),
            key + " in " + place.mapping);
      }
    }
  }

  @Test
  void statingADefaultChangesNothing() {
    int compared = 0;
    for (Place place : places) {
      // Lessons have no writer, and under "swarm" the text is kept as it stands, for later draws.
      if (place.file.containsKey("lesson") || place.file.containsKey("swarm")) {
        continue;
      }
      Set<String> keys = place.readersKeys().orElse(Set.of());
      for (Map<?, ?> mapping : scenarios.mappings()) {
        for (String key : mapping.keySet().equals(keys) ? keys : Set.<String>of()) {
          Object fallback = ((Map<?, ?>) mapping.get(key)).get("default");
          if (fallback != null && !place.mapping.containsKey(key)) {
            assertEquals(
                written(place.file),
                place.with(key, Optional.of(fallback), () -> written(place.file)),
                key);
            compared++;
          }
        }
      }
    }
    assertTrue(compared > 0);
  }

  /** A step has the same keys in a lesson as in a scenario, except for its time. */
  private static Set<?> withoutTimes(Set<?> keys) {
    var rest = new HashSet<>(keys);
    if (rest.contains("may-fail")) {
      rest.removeAll(Set.of("at", "when", "may-be-untested"));
    }
    return rest;
  }

  @SuppressWarnings("unchecked") // The parser returns maps that take any key and value.
  private static void collectPlaces(Map<?, ?> file, Object part) {
    if (part instanceof Map<?, ?> mapping) {
      places.add(new Place(file, (Map<Object, Object>) mapping));
      mapping.values().forEach(member -> collectPlaces(file, member));
    } else if (part instanceof List<?> list) {
      list.forEach(item -> collectPlaces(file, item));
    }
  }

  private static Map<?, ?> parse(String text) {
    return (Map<?, ?>) JsonSchema.yaml().loadFromString(text);
  }

  private static boolean isValid(Map<?, ?> file) {
    return (file.containsKey("lesson") ? lessons : scenarios).accepts(file);
  }

  private static String text(Map<?, ?> file) {
    return new Dump(DumpSettings.builder().build()).dumpToString(file);
  }

  private static List<Problem> problems(Map<?, ?> file) {
    try {
      if (file.containsKey("lesson")) {
        LessonReader.read("sample.yaml", text(file), READER);
      } else {
        READER.read("sample.yaml", text(file));
      }
      return List.of();
    } catch (ScenarioException invalid) {
      return invalid.problems();
    }
  }

  private static String written(Map<?, ?> file) {
    try {
      return ScenarioWriter.write(READER.read("sample.yaml", text(file)));
    } catch (ScenarioException invalid) {
      throw new AssertionError(invalid);
    }
  }
}
