package dev.swarmsim.testkit;

import java.util.List;
import net.jqwik.api.Assume;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.AroundTryHook;
import net.jqwik.api.lifecycle.Lifespan;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;
import net.jqwik.api.lifecycle.Store;
import net.jqwik.api.lifecycle.TryExecutionResult;
import net.jqwik.api.lifecycle.TryExecutor;
import net.jqwik.api.lifecycle.TryLifecycleContext;

/** Saves only the shrunk failure of a property as a scenario. jqwik loads it as a service. */
public final class PropertyHook implements AroundPropertyHook, AroundTryHook {
  /** Called by jqwik. */
  public PropertyHook() {}

  @Override
  public PropagationMode propagateTo() {
    return PropagationMode.ALL_DESCENDANTS;
  }

  @Override
  public PropertyExecutionResult aroundProperty(
      PropertyLifecycleContext context, PropertyExecutor property) {
    var running = new RunningProperty(context.extendedLabel(), () -> Assume.that(false));
    Store.create(RunningProperty.class, Lifespan.PROPERTY, () -> running);
    PropertyExecutionResult result = property.execute();
    running.printWarnings();
    if (result.status() == PropertyExecutionResult.Status.ABORTED && running.hasDiscarded()) {
      // jqwik would report a property of one try as skipped, and the build would pass.
      return result.mapToFailed("the tries are exhausted, and no fault had an effect");
    }
    return result
        .throwable()
        .map(error -> result.mapTo(result.status(), running.reported(error)))
        .orElse(result);
  }

  @Override
  public TryExecutionResult aroundTry(
      TryLifecycleContext context, TryExecutor oneTry, List<Object> parameters) {
    Store<RunningProperty> running = Store.get(RunningProperty.class);
    return running.get().during(() -> oneTry.execute(parameters));
  }

  /** Includes the methods with {@code @BeforeTry} and {@code @AfterTry}, which have -10. */
  @Override
  public int aroundTryProximity() {
    return -11;
  }
}
