package dev.swarmsim.simulator.container.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The rest of a suspended script. Commands are sequenced through this class, so that a script can
 * resume after a sleep without being evaluated from its start.
 */
final class Continuation {
  /** The rest of a suspended command, given the rest of the command inside it. */
  interface Enclosing {
    ControlFlow finish(Supplier<ControlFlow> inner);
  }

  /** The rest of each command that encloses the current sleep, innermost first. */
  private final List<Enclosing> enclosing = new ArrayList<>();

  private boolean resumable = true;

  /** Passes a command's outcome to {@code rest}: now, or on {@link #resume} if it is suspended. */
  ControlFlow then(ControlFlow flow, UnaryOperator<ControlFlow> rest) {
    if (flow != ControlFlow.SUSPENDED) {
      return rest.apply(flow);
    }
    enclosing.add(inner -> then(inner.get(), rest));
    return flow;
  }

  /** Runs {@code rest} once a command has completed normally, now or after a suspension. */
  ControlFlow ifNext(ControlFlow first, Supplier<ControlFlow> rest) {
    return then(first, flow -> flow == ControlFlow.NEXT ? rest.get() : flow);
  }

  /** Runs numbered iterations until one changes the control flow. */
  ControlFlow repeat(int from, int count, IntFunction<ControlFlow> iteration) {
    for (int i = from; i < count; i++) {
      ControlFlow flow = iteration.apply(i);
      if (flow != ControlFlow.NEXT) {
        int next = i + 1;
        return ifNext(flow, () -> repeat(next, count, iteration));
      }
    }
    return ControlFlow.NEXT;
  }

  /** Adds the rest of the next enclosing command. */
  void add(Enclosing command) {
    enclosing.add(command);
  }

  /** Records that the script is in a construct that saves no continuation. */
  void preventResume() {
    resumable = false;
  }

  boolean isResumable() {
    return resumable;
  }

  /** Runs the rest of the innermost command, and then that of each command around it. */
  ControlFlow resume(Supplier<ControlFlow> innermost) {
    Supplier<ControlFlow> rest = innermost;
    for (Enclosing command : enclosing) {
      Supplier<ControlFlow> inner = rest;
      rest = () -> command.finish(inner);
    }
    enclosing.clear();
    return rest.get();
  }
}
