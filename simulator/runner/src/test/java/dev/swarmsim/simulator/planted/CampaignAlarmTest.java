package dev.swarmsim.simulator.planted;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs of the default campaign that broke a check once though no bug was planted. */
@Tag("slow")
class CampaignAlarmTest {
  @ParameterizedTest(name = "seed {0}")
  @ValueSource(
      longs = {
        0x3d1c21,
        0x3d770b,
        0x4c52a1,
        0x7a543f,
        0xa82f4e,
        2_043_030,
        13_266_229,
        15_052_177,
        16_035_198
      })
  void seedOfAFormerFalseAlarmPasses(long seed) {
    assertEquals("", new CampaignTrial().apply(seed), "seed " + seed);
  }
}
