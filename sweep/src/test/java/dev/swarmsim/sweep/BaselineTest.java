package dev.swarmsim.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.server.observed.ObjectName;
import dev.swarmsim.server.observed.ObservedObject;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class BaselineTest {
  private static final List<String> RANDOM = List.of("x7k2pq", "x9zzab", "b44mnc");

  private static ObservedObject object(String name, Map<String, ?> json) {
    return ObservedObject.of(
        new ObjectName(name.split("/", 2)[0], name.split("/", 2)[1]), json, Map.of());
  }

  private static Rest rest(ObservedObject... objects) {
    return new Rest(0, List.of(objects), Map.of(), List.of(), List.of(), Set.of(), 0);
  }

  private static Baseline learn(Function<String, List<Rest>> run) {
    return new Baseline(RANDOM.stream().map(run).toList());
  }

  private static List<String> differences(Baseline baseline, Rest... run) {
    return RunOutcome.details(baseline.compare(List.of(run)));
  }

  @Test
  void missingLeftOverAndDifferentObjectsAreNamed() {
    Baseline baseline =
        learn(_ -> List.of(rest(object("job/a", Map.of("n", 1)), object("job/b", Map.of()))));
    assertEquals(
        List.of("job/b is missing", "job/c is left over", "job/a:n is \"2\" instead of \"1\""),
        differences(baseline, rest(object("job/a", Map.of("n", 2)), object("job/c", Map.of()))));
  }

  @Test
  void objectsWithGeneratedNamesAreCounted() {
    Baseline baseline =
        learn(random -> List.of(rest(object("job/backup-2026-" + random, Map.of()))));
    ObservedObject other = object("job/backup-2027-qqqqq", Map.of());
    assertEquals(List.of(), differences(baseline, rest(other)));
    assertEquals(
        List.of("job/backup-* exists 2 times instead of 1"),
        differences(baseline, rest(other, object("job/backup-2027-r", Map.of()))));
  }

  @Test
  void randomFieldMayHaveAnyValueButMustExist() {
    Baseline baseline = learn(random -> List.of(rest(object("secret/db", Map.of("data", random)))));
    assertEquals(List.of("secret/db:data"), baseline.chanceFields());
    assertEquals(
        List.of(), differences(baseline, rest(object("secret/db", Map.of("data", "other")))));
    assertEquals(
        List.of("secret/db:data is not set"),
        differences(baseline, rest(object("secret/db", Map.of()))));
  }

  private static Rest passwords(String stored, String used) {
    return rest(
        object("secret/db", Map.of("data", stored)), object("service/web", Map.of("env", used)));
  }

  @Test
  void generatedSecretMustStayAndAgreeWithItsCopies() {
    Baseline baseline =
        learn(random -> List.of(passwords(random, random), passwords(random, random)));
    assertEquals(List.of(), differences(baseline, passwords("a", "a"), passwords("a", "a")));
    assertEquals(
        List.of("service/web:env differs from secret/db:data"),
        differences(baseline, passwords("a", "b")));
    assertEquals(
        List.of("secret/db:data has changed"),
        differences(baseline, passwords("a", "a"), passwords("b", "b")));
  }

  @Test
  void datesAndTheOrderOfNamedItemsDoNotCount() {
    var items = List.of(Map.of("type", "Ready"), Map.of("type", "Synced"));
    assertEquals(
        object("site/a", Map.of("at", "2026-01-01T10:00:00Z", "conditions", items)),
        object(
            "site/a", Map.of("at", "2027-02-03T04:05:06.7+01:00", "conditions", items.reversed())));
  }

  @Test
  void objectOfOnlySomeRunsIsADisagreement() {
    Baseline baseline =
        learn(random -> List.of(random.startsWith("x") ? rest(object("job/a", Map.of())) : rest()));
    assertEquals("it ends without job/a", Deviation.summary(baseline.disagreements()));
  }

  @Test
  void ignoredFieldCoversThoseInsideIt() {
    var ignored = new IgnorePatterns(List.of("site/*:status", "job/*", "typo"));
    assertEquals(
        List.of(object("site/a", Map.of("statusPage", 1))),
        ignored.without(
            List.of(
                object("site/a", Map.of("status", Map.of("n", 1), "statusPage", 1)),
                object("job/b", Map.of()))));
    assertEquals(List.of("typo"), ignored.unused());
  }
}
