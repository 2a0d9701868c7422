package dev.swarmsim.simulator.run;

import java.lang.reflect.Method;
import java.util.EnumSet;
import java.util.Set;

/**
 * The events that are too frequent, or too costly to describe, to pass to every {@link Observer}.
 * It receives only those whose method it overrides.
 */
enum CostlyEvent {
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

  boolean isReadBy(Observer observer) {
    return READ.get(observer.getClass()).contains(this);
  }

  private Method methodOf(Class<?> type) {
    try {
      return type.getMethod(method, parameters);
    } catch (NoSuchMethodException renamed) {
      throw new IllegalStateException("Observer has no method " + method, renamed);
    }
  }
}
