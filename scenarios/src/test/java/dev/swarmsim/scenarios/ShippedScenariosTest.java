package dev.swarmsim.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.DynamicContainer.dynamicContainer;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.runner.verdict.RunVerdict;
import dev.swarmsim.simulator.scenario.ContainerBehaviours;
import dev.swarmsim.simulator.scenario.ExpectedVerdict;
import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.NetworkModel;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.testkit.ScenarioTests;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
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

  static Stream<Arguments> otherSeeds() {
    return ShippedScenarios.files().stream()
        .flatMap(file -> LongStream.rangeClosed(1, 5).mapToObj(seed -> Arguments.of(file, seed)));
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("otherSeeds")
  void everyScenarioPassesWithSeveralSeeds(Path file, long seed) {
    ScenarioTests.assertHolds(ScenarioTests.read(file), QUICK.withSeed(seed));
  }

  @TestFactory
  Stream<DynamicContainer> everyScenarioHasADescription() {
    return ShippedScenarios.files().stream()
        .map(file ->
            dynamicContainer(
                file.getFileName().toString(),
                Stream.of(
                    dynamicTest(
                        "is named as its file is",
                        () ->
                            assertEquals(
                                file.getFileName().toString(),
                                ScenarioTests.read(file).name() + ".yaml")),
                    dynamicTest(
                        "has an about",
                        () -> assertFalse(ScenarioTests.read(file).about().isBlank())))));
  }

  /** The scenarios that pass without their faults, each with the reason. */
  private static final Map<String, String> EXEMPT =
      Map.of(
          "a-fault-that-misses", "it shows a fault that has no effect",
          "raft-over-datagrams",
              "Raft hides lost messages from every fact, unless chance causes an election");

  /**
   * The faults of a scenario are its fault steps, or without those the behaviour of its containers.
   */
  private static ScenarioSpec withoutFaults(ScenarioSpec scenario) {
    List<Step> commands =
        scenario.steps().stream().filter(step -> !(step.action() instanceof Fault)).toList();
    return commands.equals(scenario.steps())
        ? scenario.but().containers(ContainerBehaviours.standard()).build()
        : scenario.but().steps(commands).build();
  }

  static Stream<Path> withFaults() {
    return ShippedScenarios.files().stream()
        .filter(file -> {
          ScenarioSpec scenario = ScenarioTests.read(file);
          return !withoutFaults(scenario).equals(scenario);
        });
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("withFaults")
  void anExpectationFailsWithoutTheFaults(Path file) {
    ScenarioSpec scenario = withoutFaults(ScenarioTests.read(file));
    RunVerdict verdict = RunVerdict.of(scenario, ScenarioRunner.run(scenario, QUICK));

    boolean noticed =
        scenario.verdict() instanceof ExpectedVerdict.Holds
            ? verdict.count(RunVerdict.Kind.EXPECTATION, RunVerdict.Entry::failed) > 0
            : !verdict.held();
    assertEquals(!EXEMPT.containsKey(scenario.name()), noticed, verdict::summary);
  }
}
