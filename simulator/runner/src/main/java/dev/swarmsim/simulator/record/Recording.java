package dev.swarmsim.simulator.record;

import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.runner.verdict.RunVerdict;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;
import java.util.OptionalLong;

/**
 * A recorded run.
 *
 * @param result its result
 * @param level detail level of the trace
 * @param trace the trace
 * @param remarks annotations between events; empty below {@link TraceLevel#FULL}
 * @param counters event counts
 * @param lock the scenario that repeats the run, with all choices and targets fixed
 * @param untilNanos when it was stopped early, in virtual nanoseconds; empty if it completed
 */
public record Recording(
    RunResult result,
    RunVerdict verdict,
    TraceLevel level,
    TraceBuffer trace,
    List<Remark> remarks,
    Counters counters,
    ScenarioSpec lock,
    OptionalLong untilNanos) {}
