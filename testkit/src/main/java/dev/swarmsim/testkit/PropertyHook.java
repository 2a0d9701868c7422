package dev.swarmsim.testkit;

import java.util.List;
import java.util.Optional;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.AroundTryHook;
import net.jqwik.api.lifecycle.CannotFindStoreException;
import net.jqwik.api.lifecycle.Lifespan;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;
import net.jqwik.api.lifecycle.Store;
import net.jqwik.api.lifecycle.TryExecutionResult;
import net.jqwik.api.lifecycle.TryExecutor;
import net.jqwik.api.lifecycle.TryLifecycleContext;

/**
 * Reports the coverage of a property, and saves its shrunk failure as a scenario. jqwik loads it as
 * a service.
 */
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
    boolean shrinks = !context.attributes().shrinking().equals(Optional.of(ShrinkingMode.OFF));
    var running = new RunningProperty(context.targetMethod(), context.extendedLabel(), shrinks);
    Store.create(RunningProperty.class, Lifespan.PROPERTY, () -> running);
    return running.end(property.execute());
  }

  @Override
  public TryExecutionResult aroundTry(
      TryLifecycleContext context, TryExecutor oneTry, List<Object> parameters) {
    Store<RunningProperty> running;
    try {
      running = Store.get(RunningProperty.class);
    } catch (CannotFindStoreException ended) {
      // jqwik still shrinks a property that has reached its time limit.
      return TryExecutionResult.satisfied();
    }
    return running.get().run(oneTry, parameters);
  }

  /** Includes the methods with {@code @BeforeTry} and {@code @AfterTry}, which have -10. */
  @Override
  public int aroundTryProximity() {
    return -11;
  }
}
