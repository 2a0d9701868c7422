package dev.swarmsim.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.scenario.LinkFault;
import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.ShrinkingMode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class ClaimsTest {
  static Stream<String> falseClaims() {
    return PropertyRun.names(FalseClaims.class);
  }

  static Stream<String> trueClaims() {
    return PropertyRun.names(TrueClaims.class);
  }

  @ParameterizedTest
  @MethodSource("falseClaims")
  void falsePropertyFailsAndLeavesItsScenario(String name) {
    PropertyRun run = firstFailure(name, 1);
    assertTrue(
        run.text().contains("scenario: ") && !run.text().contains("does not fail in the same way"),
        run.text());
  }

  @ParameterizedTest
  @MethodSource("trueClaims")
  void truePropertyPasses(String name) {
    PropertyRun run = PropertyRun.of(TrueClaims.class, name, 1, ShrinkingMode.FULL);
    assertTrue(run.passed(), run.text());
  }

  @ParameterizedTest
  @ValueSource(longs = {2, 4, 6, 8, 10})
  void lostWriteShrinksToOnePartitionAndAtMostTwoCommands(long seed) {
    FaultTimeline shrunk = firstFailure("halfOfFourKeepsAcknowledgedServices", seed).timeline();
    List<TimelineEntry> faults =
        shrunk.entries().stream().filter(entry -> !entry.isCommand()).toList();
    assertEquals(1, faults.size(), shrunk.toString());
    assertInstanceOf(LinkFault.Partition.class, faults.getFirst().action());
    assertTrue(shrunk.entries().size() <= 3, shrunk.toString());
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 3, 5})
  void shrinkingBeginsWithTheBlamedFaultAndReportsOnce(long seed) {
    PropertyRun run = firstFailure("singleTaskNeverRunsTwice", seed);

    List<FaultTimeline> step = run.firstShrinkingStep();
    assertEquals(1, step.getLast().entries().size(), step.toString());
    for (String part : List.of("That is because", "scenario: ", "last log lines")) {
      assertEquals(2, run.text().split(part, -1).length, run.text());
    }
  }

  /**
   * The rarest failures are in 4 % of the tries, so 100 tries miss one in 2 % of the runs. A second
   * seed keeps a change of traces from failing this test by chance.
   */
  private static PropertyRun firstFailure(String name, long seed) {
    return Stream.of(seed, seed + 1)
        .map(one -> PropertyRun.of(FalseClaims.class, name, one, ShrinkingMode.FULL))
        .filter(PropertyRun::falsified)
        .findFirst()
        .orElseThrow();
  }
}
