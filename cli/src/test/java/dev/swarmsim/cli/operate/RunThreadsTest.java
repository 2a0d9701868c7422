package dev.swarmsim.cli.operate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunThreadsTest {

  @ParameterizedTest
  @CsvSource({
    "16, 6000, 40, 40, 16",
    "16, 3000, 600, 400, 3",
    "16, 300, 150, 100, 1",
    "16, 300, 290, 100, 1"
  })
  void runsUseAllCoresForWhichTheHeapHasRoom(
      int cores, long maxMiB, long usedMiB, long copyMiB, int threads) {
    assertEquals(threads, RunThreads.count(cores, maxMiB << 20, usedMiB << 20, copyMiB << 20));
  }
}
