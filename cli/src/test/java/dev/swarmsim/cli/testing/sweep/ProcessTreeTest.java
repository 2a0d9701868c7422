package dev.swarmsim.cli.testing.sweep;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ProcessTreeTest {
  @Test
  void unknownProcessorTimeCountsAsBusy() {
    var unknown = Map.of(ProcessHandle.current(), Optional.<Duration>empty());
    assertTrue(ProcessTree.isBusy(unknown, unknown));
  }

  @Test
  void knownProcessorTimeCountsAsBusyOnlyIfItGrows() {
    var before = Map.of(ProcessHandle.current(), Optional.of(Duration.ZERO));
    var later = Map.of(ProcessHandle.current(), Optional.of(Duration.ofMillis(10)));
    assertFalse(ProcessTree.isBusy(before, before));
    assertTrue(ProcessTree.isBusy(before, later));
  }
}
