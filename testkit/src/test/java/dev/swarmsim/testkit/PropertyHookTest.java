package dev.swarmsim.testkit;

import static dev.swarmsim.testkit.Failures.assertContains;
import static dev.swarmsim.testkit.Failures.assertReproduces;
import static dev.swarmsim.testkit.Failures.file;
import static dev.swarmsim.testkit.Failures.message;
import static java.time.Duration.ZERO;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.Target;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.AddLifecycleHook;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

@AddLifecycleHook(
    value = PropertyHookTest.MustFail.class,
    propagateTo = PropagationMode.ALL_DESCENDANTS)
class PropertyHookTest {
  /** Set by each property: what its failure and the saved files must be. */
  private BiConsumer<String, List<Path>> expected;

  @Property(tries = 50)
  void onlyTheShrunkFailureLeavesAFile(@ForAll FaultTimeline faults) {
    expected =
        (message, files) -> {
          assertEquals(List.of(file(message)), files);
          List<Step> steps = assertReproduces(message).steps();
          assertEquals(1, steps.size());
          assertEquals(ofSeconds(2).toNanos(), steps.getFirst().endNanos());
        };

    SimulatedSwarm.of(1, 1).start().alwaysUnder(faults, ZERO, "up(w1)");
  }

  @Property(tries = 3)
  void propertyWhoseFaultsNeverHappenFails(@ForAll long seed) {
    expected = (message, _) -> assertContains("exhausted", message);
    var noTarget = new NodeFault.Kill(Target.Group.WORKERS);

    SimulatedSwarm.of(1, 0)
        .seed(seed)
        .start()
        .alwaysUnder(FaultTimeline.of(ZERO, noTarget, ofSeconds(1)), "writable");
  }

  @Example
  void exampleWhoseFaultsNeverHappenFails() {
    propertyWhoseFaultsNeverHappenFails(1);
  }

  /** Runs around {@link PropertyHook}, and passes a property that fails as expected. */
  static final class MustFail implements AroundPropertyHook {
    @Override
    public int aroundPropertyProximity() {
      return -1;
    }

    @Override
    public PropertyExecutionResult aroundProperty(
        PropertyLifecycleContext context, PropertyExecutor property) throws IOException {
      Path directory = Files.createTempDirectory(Path.of("target"), "failures").toAbsolutePath();
      String original = System.getProperty(FailureFiles.PROPERTY, "");
      System.setProperty(FailureFiles.PROPERTY, directory.toString());
      PropertyExecutionResult result = property.execute();
      System.setProperty(FailureFiles.PROPERTY, original);

      assertEquals(PropertyExecutionResult.Status.FAILED, result.status());
      var test = (PropertyHookTest) context.testInstance();
      try (Stream<Path> files = Files.list(directory)) {
        test.expected.accept(result.throwable().orElseThrow().toString(), files.toList());
      }
      return result.mapToSuccessful();
    }
  }
}
