package dev.swarmsim.simulator.advice.harm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.swarmsim.simulator.base.text.Prose;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JudgeTest {
  private static final Harm.Subject WEB = new Harm.Subject("deployment", "web");
  private static final Harm.Subject SERVICE = new Harm.Subject("service", "web");
  private static final Harm.Reason WHY = Harm.Reason.of("no room");

  /** Reads "2/3", with a "!" if the controller has not finished. */
  private static Observation.Level level(String text) {
    return new Observation.Level(text.charAt(0) - '0', text.charAt(2) - '0', !text.endsWith("!"));
  }

  private static Observation replicas(String before, String after, String traits) {
    return new Observation.Replicas(
        WEB,
        traits.contains("per-node"),
        level(before),
        level(after),
        traits.contains("updated"),
        traits.contains("gap") ? OptionalLong.of(5) : OptionalLong.empty(),
        () -> WHY.dependingOn(Optional.of("an autoscaler").filter(_ -> traits.contains("doubt"))));
  }

  private static String kinds(Observation... seen) {
    return Judge.harms(List.of(seen)).stream()
        .map(harm -> Prose.word(harm.kind()))
        .collect(Collectors.joining(" "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          3/3  | 2/3! | ''           | replicas
          3/3  | 2/2  | ''           | ''
          3/3  | 0/0  | gap          | ''
          1/1  | 1/1  | gap          | gap
          1/1  | 0/1! | gap          | replicas
          1/1  | 0/1! | gap doubt    | replicas gap
          3/3  | 3/3! | ''           | progress
          1/3! | 1/3! | ''           | ''
          1/3! | 1/2! | ''           | ''
          1/3! | 1/4! | ''           | progress
          1/3! | 1/3! | updated      | progress
          0/0  | 0/1! | ''           | progress
          3/3  | 2/2  | per-node     | ''
          3/3  | 2/3! | per-node     | replicas
          1/1  | 0/0  | per-node gap | replicas
          """)
  void replicasAreHarmedOnlyIfWorseAndNotAskedFor(
      String before, String after, String traits, String kinds) {
    assertEquals(kinds, kinds(replicas(before, after, traits)));
  }

  @ParameterizedTest
  @CsvSource({"false, 0, route", "true, 0, ''", "false, 1, ''"})
  void routeIsHarmedOnlyIfItWorkedAndIsStillNeeded(
      boolean requested, int deadBefore, String kinds) {
    assertEquals(
        kinds,
        kinds(new Observation.Route(SERVICE, Set.of(WEB), requested, deadBefore, List.of(WHY))));
  }

  @Test
  void shortWorkloadIsOneHarmWithItsRoutesAndNextPod() {
    assertEquals(
        "replicas",
        kinds(
            new Observation.Route(SERVICE, Set.of(WEB), false, 0, List.of(WHY)),
            new Observation.FailedStart(WEB, "pod", true, WHY),
            replicas("1/1", "0/1!", "gap")));
  }

  @Test
  void startThatFailedBeforeIsNotBlamedOnTheEvent() {
    assertEquals("", kinds(new Observation.FailedStart(WEB, "pod", false, WHY)));
    assertEquals("replacement", kinds(new Observation.FailedStart(WEB, "pod", true, WHY)));
  }

  private static List<Threshold> failed(Observation seen) {
    List<Harm> harms = Judge.harms(List.of(seen));
    assertFalse(harms.isEmpty());
    return Stream.of(Threshold.values()).filter(one -> one.fails(harms)).toList();
  }

  @Test
  void harmThatPassesFailsOnlySafe() {
    assertEquals(List.of(Threshold.SAFE), failed(replicas("1/1", "1/1", "gap")));
    assertEquals(
        List.of(Threshold.SAFE),
        failed(new Observation.Control("etcd", true, Optional.of("cp1"), true)));
  }

  @Test
  void deletedDataIsAlwaysNamedAndFailsUnlessRequested() {
    assertEquals(List.of(), failed(new Observation.DeletedData(WEB, true, "")));
    assertEquals(List.of(Threshold.values()), failed(new Observation.DeletedData(WEB, false, "")));
  }

  @Test
  void doubtfulHarmFailsNothing() {
    assertEquals(List.of(), failed(replicas("3/3", "2/3!", "doubt")));
  }
}
