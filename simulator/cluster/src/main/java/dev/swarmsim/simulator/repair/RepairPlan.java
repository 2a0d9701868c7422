package dev.swarmsim.simulator.repair;

import dev.swarmsim.simulator.cluster.quorum.Quorum;
import java.util.List;
import java.util.Optional;

/**
 * What to do next.
 *
 * @param kept the group that the first way keeps or brings back; empty if it must begin another
 * @param first the mildest way
 * @param gone the machines that are off, and whose loss for good needs another way
 * @param ifGone that other way; {@link RepairWay#NONE} while something else is left to try
 */
public record RepairPlan(
    Optional<Quorum> kept, RepairWay first, List<String> gone, RepairWay ifGone) {}
