package dev.swarmsim.simulator.container;

import dev.swarmsim.scheduler.model.TaskSpec;
import dev.swarmsim.simulator.scenario.Behaviour;
import dev.swarmsim.simulator.scenario.NodePlan;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Time and exit code with which a container exits on its own or is killed for running out of memory
 * (OOM, exit code 137).
 *
 * <p>The earlier of two events applies: the exit that the scenario or the command specifies, and
 * the time at which memory use exceeds the limit.
 *
 * @param afterNanos time since the container's start
 * @param code the exit code
 * @param outOfMemory whether the kernel's OOM killer ends the container
 */
record PlannedExit(long afterNanos, int code, boolean outOfMemory) {

  /** Plans the exit of a container started at {@code nowNanos}; empty if it runs forever. */
  static Optional<PlannedExit> of(
      Behaviour behaviour,
      TaskSpec spec,
      Supplier<Optional<CommandModel.End>> commandExit,
      long nowNanos,
      NodePlan node,
      RandomGenerator random) {
    Optional<PlannedExit> exit =
        behaviour.exits().isEmpty()
            ? commandExit.get().map(end -> new PlannedExit(end.afterNanos(), end.code(), false))
            : drawExit(behaviour, nowNanos, random);
    Optional<PlannedExit> killed =
        behaviour.memory().flatMap(memory -> outOfMemory(memory, limit(spec, node), random));
    if (exit.isPresent() && killed.isPresent()) {
      return killed.get().afterNanos() < exit.get().afterNanos() ? killed : exit;
    }
    return exit.or(() -> killed);
  }

  /** Returns the memory of a container, from the same draws as {@link #of}. */
  static Optional<MemoryUse> memoryUse(
      Behaviour behaviour, long startedNanos, Supplier<RandomGenerator> stream) {
    return behaviour
        .memory()
        .map(memory -> {
          RandomGenerator random = stream.get();
          if (!behaviour.exits().isEmpty()) {
            var _ = drawExit(behaviour, startedNanos, random);
          }
          return new MemoryUse(memory, startedNanos, memory.every().draw(random));
        });
  }

  private static Optional<PlannedExit> drawExit(
      Behaviour behaviour, long nowNanos, RandomGenerator random) {
    double drawn = random.nextDouble();
    for (Behaviour.Exit exit : behaviour.exits()) {
      drawn -= exit.chance();
      if (drawn < 0) {
        return nowNanos > exit.untilNanos()
            ? Optional.empty()
            : Optional.of(new PlannedExit(exit.after().draw(random), exit.code(), false));
      }
    }
    return Optional.empty();
  }

  private static long limit(TaskSpec spec, NodePlan node) {
    long limit = spec.getLimits().getMemoryBytes();
    return limit > 0 ? Math.min(limit, node.memoryBytes()) : node.memoryBytes();
  }

  /**
   * Plans the OOM kill. When memory use exceeds the limit, the kernel sends SIGKILL (signal 9), so
   * the exit code is 128 + 9 = 137.
   */
  private static Optional<PlannedExit> outOfMemory(
      Behaviour.Memory memory, long limitBytes, RandomGenerator random) {
    long every = memory.every().draw(random);
    long room = limitBytes - memory.startsBytes();
    if (room < 0) {
      return Optional.of(new PlannedExit(0, ContainerLifecycle.KILLED, true));
    }
    if (memory.growsBytes() == 0) {
      return Optional.empty();
    }
    long steps = room / memory.growsBytes() + 1;
    long after =
        every > 0 && steps > Long.MAX_VALUE / 4 / every ? Long.MAX_VALUE / 4 : steps * every;
    return Optional.of(new PlannedExit(after, ContainerLifecycle.KILLED, true));
  }
}
