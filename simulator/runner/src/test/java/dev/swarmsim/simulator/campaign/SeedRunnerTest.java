package dev.swarmsim.simulator.campaign;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SeedRunnerTest {
  @ParameterizedTest
  @ValueSource(ints = {2, 7, 8, 20, 100})
  void everyShardRepeatsAboutOneRunInTwenty(int shards) {
    for (int index = 0; index < shards; index++) {
      long repeated =
          LongStream.iterate(index, seed -> seed + shards)
              .limit(2000)
              .filter(SeedRunner::isRepeated)
              .count();

      assertTrue(repeated > 80 && repeated < 120, "shard " + index + ": " + repeated);
    }
  }
}
