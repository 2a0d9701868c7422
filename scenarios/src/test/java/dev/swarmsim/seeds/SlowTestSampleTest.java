package dev.swarmsim.seeds;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Property;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Runs the classes at the end of this file in each sample, with the build's own hooks. */
class SlowTestSampleTest {
  private static final String OPTION = "swarmsim.sample";
  private static final List<String> SAMPLES =
      IntStream.rangeClosed(1, 15).mapToObj(Integer::toString).toList();
  private static final List<String> RAN = new ArrayList<>();

  private record Outcome(List<String> ran, List<String> failures) {}

  @ParameterizedTest
  @ValueSource(classes = {TenSeeds.class, FiveMethods.class})
  void samplesAreEqualPartsOfTheFullRun(Class<?> tests) {
    List<String> full = run("all", selectClass(tests)).ran();
    var together = new ArrayList<String>();

    for (String sample : SAMPLES) {
      List<String> part = run(sample, selectClass(tests)).ran();
      assertTrue(part.size() <= Math.ceilDiv(full.size(), SAMPLES.size()), part.toString());
      together.addAll(part);
    }

    assertNotEquals(List.of(), full);
    assertEquals(full, together.stream().sorted().toList());
  }

  @Test
  void failureInOneSeedIsFoundByExactlyOneSample() {
    assertEquals(
        1,
        SAMPLES.stream()
            .filter(sample -> !run(sample, selectClass(TenSeeds.class)).failures().isEmpty())
            .count());
  }

  @Test
  void quickAndMarkedTestsRunInEverySample() {
    for (String sample : SAMPLES) {
      assertEquals(List.of("marked", "quick"), run(sample, selectClass(Unsampled.class)).ran());
    }
  }

  @Test
  void methodKeepsItsSampleWhenItRunsAlone() {
    for (String sample : SAMPLES) {
      assertEquals(
          run(sample, selectClass(FiveMethods.class)).ran().contains("second"),
          run(sample, selectMethod(FiveMethods.class, "second")).ran().contains("second"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "16", "", "one"})
  void unknownSampleFailsInsteadOfRunningNothing(String sample) {
    List<String> failures = run(sample, selectClass(TenSeeds.class)).failures();

    assertTrue(failures.getFirst().contains("use a number from 1 to 15"), failures.toString());
  }

  private static Outcome run(String sample, DiscoverySelector tests) {
    String outer = System.getProperty(OPTION, "all");
    var listener = new SummaryGeneratingListener();
    RAN.clear();
    System.setProperty(OPTION, sample);
    try {
      LauncherFactory.create()
          .execute(LauncherDiscoveryRequestBuilder.request().selectors(tests).build(), listener);
    } finally {
      System.setProperty(OPTION, outer);
    }
    return new Outcome(
        RAN.stream().sorted().toList(),
        listener.getSummary().getFailures().stream()
            .map(failure -> failure.getException().toString())
            .toList());
  }

  static class TenSeeds {
    @Tag("slow")
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9})
    void failsInOneSeed(int seed) {
      RAN.add("seed " + seed);
      assertNotEquals(7, seed);
    }
  }

  @Tag("slow")
  static class FiveMethods {
    @Test
    void first() {
      RAN.add("first");
    }

    @Test
    void second() {
      RAN.add("second");
    }

    @Test
    void third() {
      RAN.add("third");
    }

    @TestFactory
    Stream<DynamicTest> factory() {
      return Stream.of(dynamicTest("dynamic", () -> RAN.add("dynamic")));
    }

    @Property(tries = 1)
    @net.jqwik.api.Tag("slow")
    void property() {
      RAN.add("property");
    }
  }

  static class Unsampled {
    @Test
    void quick() {
      RAN.add("quick");
    }

    @Test
    @Tag("slow")
    @Tag("every-sample")
    void marked() {
      RAN.add("marked");
    }
  }
}
