package dev.swarmsim.simulator.planted;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs of the default campaign that broke a check once though no bug was planted. */
@Tag("slow")
class CampaignAlarmTest {
  private static final List<Long> ALARMED =
      List.of(
          0x3d1c21L,
          0x3d770bL,
          0x4c52a1L,
          0x7a543fL,
          0xa82f4eL,
          2_043_030L,
          13_266_229L,
          15_052_177L,
          16_035_198L);

  @Test
  void seedOfAFormerFalseAlarmPasses() {
    var trial = new CampaignTrial();

    List<Long> alarming = ALARMED.stream().filter(seed -> !trial.apply(seed).isEmpty()).toList();

    assertEquals(List.of(), alarming);
  }
}
