package dev.swarmsim.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.DynamicContainer.dynamicContainer;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.scenario.NetworkModel;
import dev.swarmsim.testkit.ScenarioTests;
import java.nio.file.Path;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Every shipped scenario passes with its own seed and with others, so it does not rely on luck. */
class ShippedScenariosTest {
  private static final RunOptions QUICK = RunOptions.DEFAULT.withWire(NetworkModel.Wire.DIRECT);

  @TestFactory
  Stream<DynamicNode> everyScenarioPasses() {
    return ShippedScenarios.files().stream().map(file -> ScenarioTests.of(file, QUICK));
  }

  /** With five seeds, each sample of the slow tests has every scenario once. */
  static Stream<Arguments> otherSeeds() {
    return ShippedScenarios.files().stream()
        .flatMap(file -> LongStream.rangeClosed(1, 5).mapToObj(seed -> Arguments.of(file, seed)));
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("otherSeeds")
  void everyScenarioPassesWithSeveralSeeds(Path file, long seed) {
    ScenarioTests.assertHolds(ScenarioTests.readSpec(file), QUICK.withSeed(seed));
  }

  @TestFactory
  Stream<DynamicContainer> everyScenarioHasADescription() {
    return ShippedScenarios.files().stream()
        .map(
            file ->
                dynamicContainer(
                    file.getFileName().toString(),
                    Stream.of(
                        dynamicTest(
                            "is named as its file is",
                            () ->
                                assertEquals(
                                    file.getFileName().toString(),
                                    ScenarioTests.readSpec(file).name() + ".yaml")),
                        dynamicTest(
                            "has an about",
                            () -> assertFalse(ScenarioTests.readSpec(file).about().isBlank())))));
  }
}
