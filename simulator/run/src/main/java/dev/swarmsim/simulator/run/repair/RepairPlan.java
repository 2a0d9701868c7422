package dev.swarmsim.simulator.run.repair;

import dev.swarmsim.simulator.run.quorum.Quorum;
import java.util.List;
import java.util.Optional;

/**
 * The next steps of a repair, with a fallback for machines that turn out to be gone for good.
 *
 * @param kept the group that the first way keeps or brings back; empty if a new group is needed
 * @param first the mildest way
 * @param gone the machines that are off, and that {@code ifGone} assumes to be lost for good
 * @param ifGone the fallback; {@link RepairWay#NONE} while something else is left to try
 */
public record RepairPlan(
    Optional<Quorum> kept, RepairWay first, List<String> gone, RepairWay ifGone) {}
