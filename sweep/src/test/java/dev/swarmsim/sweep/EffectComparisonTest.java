package dev.swarmsim.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.server.observed.EffectLog;
import dev.swarmsim.server.observed.ObjectName;
import dev.swarmsim.server.observed.ObservedObject;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class EffectComparisonTest {
  private static final ObjectName WEB = new ObjectName("service", "web");
  private static final ObjectName DISK = new ObjectName("volume", "db");
  private static final ObjectName JOB = new ObjectName("job", "migrate");
  private static final Rest UNTOUCHED = rest(_ -> {});

  private static Rest rest(Consumer<EffectLog> history) {
    var log = new EffectLog();
    history.accept(log);
    List<ObservedObject> kept =
        Stream.of(WEB, DISK).map(name -> ObservedObject.of(name, Map.of(), Map.of())).toList();
    return new Rest(0, kept, log.counts(), List.of(), List.of(), Set.of(), 0);
  }

  private static Rest restarts(String... ids) {
    return rest(log -> Stream.of(ids).forEach(id -> log.restarted(WEB, id)));
  }

  private static List<String> differences(Rest clean, Rest trial) {
    return RunOutcome.details(new Baseline(List.of(List.of(clean))).compare(List.of(trial)));
  }

  @Test
  void recreatedVolumeIsLostDataUnlessCleanRunsReplaceItToo() {
    Rest recreated = rest(log -> log.deleted(DISK, "1"));

    assertEquals(
        List.of("[data-deleted] volume/db was deleted"), differences(UNTOUCHED, recreated));
    assertEquals(List.of(), differences(recreated, recreated));
  }

  @Test
  void objectThatIsGoneInTheEndMayBeDeletedAgain() {
    assertEquals(List.of(), differences(UNTOUCHED, rest(log -> log.deleted(JOB, "1"))));
  }

  @Test
  void jobMustRunAsOftenAsWithoutAFault() {
    Rest once = rest(log -> log.ran(JOB));
    Rest twice = rest(log -> List.of(JOB, JOB).forEach(log::ran));

    assertEquals(List.of("[rerun] job/migrate ran 2 times instead of 1"), differences(once, twice));
    assertEquals(
        List.of("[not-run] job/migrate ran 0 times instead of 1"), differences(once, UNTOUCHED));
  }

  @Test
  void twoRestartsMayMergeButNoPodMayBeLeftOut() {
    assertEquals(List.of(), differences(restarts("a", "a"), restarts("a")));
    assertEquals(
        List.of("[not-restarted] service/web was restarted 1 time instead of 2"),
        differences(restarts("a", "b"), restarts("a", "a")));
  }

  @Test
  void numberThatVariesWithoutAFaultIsNamedAndNotCompared() {
    var baseline = new Baseline(List.of(List.of(restarts("a")), List.of(restarts("a", "a"))));

    assertEquals(List.of("service/web:restarted"), baseline.varyingEffects());
    assertEquals(List.of(), baseline.compare(List.of(restarts("a", "a", "a"))));
    assertEquals(
        "it leaves out a restart of service/web",
        Deviation.summary(baseline.compare(List.of(UNTOUCHED))));
  }

  @Test
  void kindIsIgnoredByItsNameForAllObjectsOrForSome() {
    var ignored = new IgnorePatterns(List.of("crashed", "job/check-*:rerun", "job/*:*", "stuck"));

    assertTrue(ignored.covers(new Deviation(Deviation.Kind.CRASHED, "", "")));
    assertTrue(ignored.covers(new Deviation(Deviation.Kind.RERUN, "job/check-1", "")));
    assertFalse(ignored.covers(new Deviation(Deviation.Kind.RERUN, "job/migrate", "")));
    assertFalse(ignored.covers(new Deviation(Deviation.Kind.NOT_RUN, "job/check-1", "")));
    assertFalse(ignored.covers(new Deviation(Deviation.Kind.STUCK, "hangs", "")));
  }

  @Test
  void rotationOfAGeneratedSecretMayNotBeLeftOut() {
    var key = new ObjectName("secret", "key");
    Rest rotated =
        rest(log -> {
          log.secretWritten(key, Map.of("a", "1"));
          log.rested();
          log.secretWritten(key, Map.of("a", "2"));
        });

    assertEquals(
        List.of("[secret-kept] secret/key got another value 0 times instead of 1"),
        differences(rotated, UNTOUCHED));
  }

  @Test
  void trialWaitsForAnEffectThatItMayLeaveOut() {
    Rest scaled = rest(log -> log.scaledDown(WEB));
    EffectComparison effects = new Baseline(List.of(List.of(scaled))).effects(0);

    assertEquals(List.of(), effects.compare(UNTOUCHED));
    assertTrue(effects.areMissingIn(UNTOUCHED));
    assertFalse(effects.areMissingIn(scaled));
  }
}
