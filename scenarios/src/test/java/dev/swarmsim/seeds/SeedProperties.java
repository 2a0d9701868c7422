package dev.swarmsim.seeds;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.AddLifecycleHook;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/** The build fixes the seed of every property, without an annotation that asks for it. */
@AddLifecycleHook(
    value = SeedProperties.SeedReader.class,
    propagateTo = PropagationMode.ALL_DESCENDANTS)
class SeedProperties {
  private Optional<String> seed = Optional.empty();

  @Property(tries = 1)
  void propertyWithoutASeedGetsAFixedOne() {
    assertSeedWithoutTheOption("1");
  }

  @Property(tries = 1, seed = "7")
  void propertyKeepsItsOwnSeed() {
    assertSeedWithoutTheOption("7");
  }

  private void assertSeedWithoutTheOption(String expected) {
    assertEquals(Optional.of(System.getProperty("swarmsim.property-seed", expected)), seed);
  }

  /** Reads the seed after all other hooks. */
  static final class SeedReader implements AroundPropertyHook {
    @Override
    public int aroundPropertyProximity() {
      return 100;
    }

    @Override
    public PropertyExecutionResult aroundProperty(
        PropertyLifecycleContext context, PropertyExecutor property) {
      ((SeedProperties) context.testInstance()).seed = context.attributes().seed();
      return property.execute();
    }
  }
}
