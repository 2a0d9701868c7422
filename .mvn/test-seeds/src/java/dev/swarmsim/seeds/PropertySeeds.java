package dev.swarmsim.seeds;

import java.util.Optional;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/**
 * Gives every jqwik property a fixed seed: that of {@code -Dswarmsim.property-seed=N}, or else its
 * own, or else 1. jqwik has no setting for this, so Maven compiles this class into the tests of
 * each module.
 */
public final class PropertySeeds implements AroundPropertyHook {
  private static final String OPTION = "swarmsim.property-seed";

  @Override
  public PropagationMode propagateTo() {
    return PropagationMode.ALL_DESCENDANTS;
  }

  @Override
  public PropertyExecutionResult aroundProperty(
      PropertyLifecycleContext context, PropertyExecutor property) {
    context
        .attributes()
        .setSeed(
            Optional.ofNullable(System.getProperty(OPTION))
                .or(context.attributes()::seed)
                .orElse("1"));
    return property.execute();
  }
}
