package dev.swarmsim.simulator.advice.recovery;

import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.rehearsal.Finding;
import dev.swarmsim.simulator.advice.rehearsal.NodeInventory;
import dev.swarmsim.simulator.advice.rehearsal.ServiceImpact;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;
import java.util.function.Supplier;

/**
 * What one run of a way to recover has shown.
 *
 * @param works whether every step was accepted, and there is a quorum afterwards
 * @param nodes draws what has moved between the nodes
 */
public record RecoveryResult(
    boolean works,
    List<Block.Command> commands,
    List<Finding> losses,
    List<? extends ServiceImpact> impacts,
    NodeInventory<?> after,
    Supplier<Block> nodes,
    ScenarioSpec run) {}
