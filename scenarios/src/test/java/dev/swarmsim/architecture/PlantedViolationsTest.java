package dev.swarmsim.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.EvaluationResult;
import dev.swarmsim.scheduler.planted.PlantedClock;
import dev.swarmsim.scheduler.planted.PlantedFileAccess;
import dev.swarmsim.scheduler.planted.PlantedOrder;
import dev.swarmsim.scheduler.planted.PlantedRandom;
import dev.swarmsim.scheduler.planted.PlantedThread;
import org.junit.jupiter.api.Test;

/** Each architecture rule must detect a planted violation. */
class PlantedViolationsTest {
  @Test
  void fileAccessInACoreIsDetected() {
    assertBroken(
        ArchitectureRules.CORES_PERFORM_NO_IO, PlantedFileAccess.class, "java.nio.file.Path");
  }

  @Test
  void realClockIsDetected() {
    assertBroken(ArchitectureRules.NO_REAL_CLOCK, PlantedClock.class, "nanoTime");
  }

  @Test
  void onlyUnseededRandomnessIsDetected() {
    EvaluationResult result =
        assertBroken(
            ArchitectureRules.NO_UNSEEDED_RANDOMNESS,
            PlantedRandom.class,
            "SplittableRandom.<init>()");

    assertEquals(1, result.getFailureReport().getDetails().size());
  }

  @Test
  void parallelStreamIsDetected() {
    assertBroken(ArchitectureRules.NO_THREADS, PlantedThread.class, "parallelStream");
  }

  @Test
  void unorderedSetIsDetected() {
    assertBroken(ArchitectureRules.NO_HASH_ORDER, PlantedOrder.class, "java.util.Set.of");
  }

  private static EvaluationResult assertBroken(ArchRule rule, Class<?> planted, String named) {
    EvaluationResult result = rule.evaluate(new ClassFileImporter().importClasses(planted));

    assertTrue(result.hasViolation(), "no violation was found");
    assertTrue(
        result.getFailureReport().toString().contains(named), result.getFailureReport().toString());
    return result;
  }
}
