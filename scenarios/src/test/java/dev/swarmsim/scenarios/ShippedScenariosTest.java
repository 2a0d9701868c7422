package dev.swarmsim.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.DynamicContainer.dynamicContainer;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.scenario.NetworkModel;
import dev.swarmsim.testkit.ScenarioTests;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Every shipped scenario passes with its own seed and with others, so it does not rely on luck. */
class ShippedScenariosTest {
  private static final RunOptions QUICK = RunOptions.DEFAULT.withWire(NetworkModel.Wire.DIRECT);

  @TestFactory
  Stream<DynamicNode> everyScenarioPasses() {
    return ShippedScenarios.files().stream().map(file -> ScenarioTests.of(file, QUICK));
  }

  @TestFactory
  @Tag("slow")
  Stream<DynamicNode> everyScenarioPassesWithSeveralSeeds() {
    return ShippedScenarios.files().stream()
        .map(file -> ScenarioTests.of(file, QUICK, 1, 2, 3, 4, 5));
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
