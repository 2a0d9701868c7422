package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.machine.Injection;
import dev.swarmsim.simulator.scenario.Fault;
import java.util.List;

/**
 * The immediate result of a step's fault.
 *
 * @param began the step, with its targets resolved to machines
 * @param written the fault with targets such as {@code leader}
 * @param misses the targets on which it could do nothing
 */
public record FaultInjected(FaultBegan began, Fault written, List<Injection.Miss> misses) {}
