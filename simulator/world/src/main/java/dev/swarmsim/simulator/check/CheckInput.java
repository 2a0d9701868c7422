package dev.swarmsim.simulator.check;

import java.util.Arrays;
import java.util.List;

/**
 * The events that a {@link Check} may read. It is notified only of those whose method it overrides.
 */
enum CheckInput {
  STARTS("started", MemberStart.class),
  WORLD_CHANGES("worldChanged", Connectivity.class),
  COMMITS("committed", StoreCommit.class),
  CONTROL_CALLS("controlled", ControlCall.class),
  AGENT_TALKS("talked", AgentTalk.class);

  private static final ClassValue<List<CheckInput>> READ =
      new ClassValue<>() {
        @Override
        protected List<CheckInput> computeValue(Class<?> type) {
          return Arrays.stream(values()).filter(input -> input.isReadBy(type)).toList();
        }
      };

  private final String method;
  private final Class<?> event;

  CheckInput(String method, Class<?> event) {
    this.method = method;
    this.event = event;
  }

  static List<CheckInput> readBy(Check check) {
    return READ.get(check.getClass());
  }

  private boolean isReadBy(Class<?> type) {
    try {
      return type.getMethod(method, event).getDeclaringClass() != Check.class;
    } catch (NoSuchMethodException renamed) {
      throw new IllegalStateException("Check has no method " + method, renamed);
    }
  }
}
