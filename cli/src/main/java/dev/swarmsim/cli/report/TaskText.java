package dev.swarmsim.cli.report;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A parsed log line about a task: {@code web.3 running} has a service, a slot and a state.
 *
 * @param service its service
 * @param slot its slot, or its node for a global service
 * @param state its new state
 */
record TaskText(String service, String slot, String state) {
  private static final Pattern TEXT = Pattern.compile("([\\w-]+)\\.(\\S+?):? (.+)");

  /** Transient states before running, which the condensed log omits. */
  private static final List<String> TRANSIENT_STATES =
      List.of(
          "new", "allocated", "pending", "assigned", "accepted", "preparing", "ready", "starting");

  /** Parses a line; empty if it has another form. */
  static Optional<TaskText> of(String text) {
    Matcher matcher = TEXT.matcher(text);
    return matcher.matches()
        ? Optional.of(new TaskText(matcher.group(1), matcher.group(2), matcher.group(3)))
        : Optional.empty();
  }

  /** Returns whether the state is transient. */
  boolean isTransient() {
    return TRANSIENT_STATES.contains(state);
  }
}
