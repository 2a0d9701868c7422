package dev.swarmsim.simulator.run.cluster;

import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.WorldChange;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;

/**
 * The events that are too frequent, or too costly to describe, to pass to every {@code Observer}.
 * It receives only those whose method it overrides.
 */
public enum CostlyEvent {
  RECORD("recorded", long.class, long.class, String.class, String.class, long.class, long.class),
  DELIVERY("delivered", long.class, String.class, String.class),
  WORLD_CHANGE("worldChanged", WorldChange.class);

  private static final ClassValue<Set<CostlyEvent>> READ =
      new ClassValue<>() {
        @Override
        protected Set<CostlyEvent> computeValue(Class<?> type) {
          Set<CostlyEvent> read = EnumSet.allOf(CostlyEvent.class);
          read.removeIf(event -> event.methodOf(type).getDeclaringClass() == Observer.class);
          return read;
        }
      };

  private final String method;

  @SuppressWarnings("ImmutableEnumChecker") // Never modified.
  private final Class<?>[] parameters;

  CostlyEvent(String method, Class<?>... parameters) {
    this.method = method;
    this.parameters = parameters;
  }

  /** Returns the name of the method that receives this event. */
  public String methodName() {
    return method;
  }

  /** Returns whether a class of observers has its own method for this event. */
  public boolean isOverriddenBy(Class<?> observer) {
    return READ.get(observer).contains(this);
  }

  /** In a browser, {@link Class#getMethod} would return the overridden method. */
  private Method methodOf(Class<?> type) {
    for (Method candidate : type.getMethods()) {
      if (candidate.getName().equals(method)
          && Arrays.equals(candidate.getParameterTypes(), parameters)) {
        return candidate;
      }
    }
    throw new IllegalStateException(type.getName() + " has no method " + method);
  }
}
