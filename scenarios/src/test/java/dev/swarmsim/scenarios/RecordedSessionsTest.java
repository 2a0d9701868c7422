package dev.swarmsim.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.swarmsim.scenarios.ChangedBuild.Change;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Sessions that earlier commits recorded are restored completely, in this build and in builds with
 * changed behaviour.
 */
@Tag("every-sample")
class RecordedSessionsTest {
  private static final Path RECORDED = Path.of("src/test/resources/recorded");

  private static final List<String> SESSIONS =
      List.of("70f2199/shop", "70f2199/killed", "70f2199/joined", "6a13389/session");

  private static final Change OTHER_DELAY =
      new Change(
          "DEBOUNCE_NANOS = TimeUnit.MILLISECONDS.toNanos\\(50\\)", "DEBOUNCE_NANOS = 60_000_000");

  private static final Change OTHER_VERSIONS =
      new Change("setVersion\\(commitIndex\\)", "setVersion(commitIndex + 7)");

  /** One more random draw before each service, so that all later ids differ. */
  private static final Change OTHER_IDS =
      new Change(
          "String id = Ids.next\\(random\\);", "Ids.next(random); String id = Ids.next(random);");

  private static final Map<String, ChangedBuild> BUILDS =
      new TreeMap<>(
          Map.of(
              "another delay of the scheduler",
              new ChangedBuild(OTHER_DELAY),
              "other ids and versions of objects",
              new ChangedBuild(OTHER_IDS, OTHER_VERSIONS)));

  @TestFactory
  Stream<DynamicTest> everyRequestHasItsRecordedStatusInThisBuild() {
    return SESSIONS.stream()
        .map(session ->
            dynamicTest(
                session,
                () ->
                    assertEquals(
                        "other status []", new SessionSummary().apply(journal(session)).get(1))));
  }

  @TestFactory
  @Tag("slow")
  Stream<DynamicTest> swarmIsRestoredCompletelyInAnotherBuild() {
    return BUILDS.entrySet().stream()
        .flatMap(build -> {
          Function<String, List<String>> there = summary(build.getValue());
          return SESSIONS.stream()
              .map(session ->
                  dynamicTest(
                      session + " with " + build.getKey(), () -> comesBack(session, there)));
        });
  }

  private static void comesBack(String session, Function<String, List<String>> there) {
    List<String> here = new SessionSummary().apply(journal(session));

    List<String> other = there.apply(journal(session));

    assertTrue(here.size() > 6, here.toString());
    assertNotEquals(here.getFirst(), other.getFirst());
    assertEquals("other status []", other.get(1));
    assertEquals(here.subList(1, here.size()), other.subList(1, other.size()));
  }

  @TestFactory
  @Tag("slow")
  Stream<DynamicTest> renamedClassChangesNoEvent() {
    Function<String, List<String>> there =
        summary(new ChangedBuild(new Change("(?<!\")\\bWoken\\b", "Awakened")));
    return SESSIONS.stream()
        .map(session ->
            dynamicTest(
                session,
                () ->
                    assertEquals(
                        new SessionSummary().apply(journal(session)),
                        there.apply(journal(session)))));
  }

  @SuppressWarnings("unchecked")
  private static Function<String, List<String>> summary(ChangedBuild build) {
    return build.load(SessionSummary.class, Function.class);
  }

  private static String journal(String session) {
    return RECORDED.resolve("session-" + session + ".jsonl").toString();
  }
}
