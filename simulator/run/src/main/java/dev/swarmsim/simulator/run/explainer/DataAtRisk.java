package dev.swarmsim.simulator.run.explainer;

import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.run.repair.DataCopy;
import dev.swarmsim.simulator.run.repair.DataVersion;
import dev.swarmsim.simulator.run.repair.Inventory;
import dev.swarmsim.simulator.run.repair.RepairGuide;
import dev.swarmsim.simulator.run.repair.RepairStep;
import dev.swarmsim.simulator.run.repair.RepairWay;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Lists the writes that a repair would lose, and plans backups of the data that has them. */
record DataAtRisk(Infrastructure machines, RepairGuide guide, Inventory inventory) {
  /** The maximum number of writes that a note lists. */
  private static final int MAX_WRITES = 20;

  /**
   * Returns steps that back up each data directory in use that has writes which the kept version
   * lacks, since the repair may erase it.
   */
  RepairWay saves(DataVersion kept) {
    var steps = new ArrayList<RepairStep>();
    for (DataCopy copy : inventory.copies()) {
      boolean isAtRisk =
          copy.kind() == DataCopy.Kind.IN_USE
              && machines.machine(copy.machine()).powered()
              && inventory.hasMoreThan(copy, kept)
              && !isSaved(copy);
      List<String> lines = isAtRisk ? guide.save(copy) : List.of();
      if (!lines.isEmpty()) {
        steps.add(
            RepairStep.mild("copy the data of %s", copy.machine(), lines.toArray(String[]::new)));
      }
    }
    return RepairWay.of(steps);
  }

  /**
   * Returns whether an earlier repair step has backed up this data. A user's own backup does not
   * count, since the user's next backup may overwrite it.
   */
  private boolean isSaved(DataCopy inUse) {
    return inventory.copies().stream()
        .filter(copy -> copy.kind() != DataCopy.Kind.IN_USE)
        .filter(copy -> copy.place().contains(RepairGuide.SAVED))
        .filter(
            copy -> copy.kind() == DataCopy.Kind.NAMED || copy.machine().equals(inUse.machine()))
        .anyMatch(copy -> !inventory.hasMoreThan(inUse, copy.version()));
  }

  /** Returns notes on the writes that are lost if the cluster is rebuilt from a copy. */
  RepairWay cost(DataCopy copy, Set<String> gone) {
    if (!guide.knowsWrites()) {
      return RepairWay.note("this loses the writes that " + copy.machine() + " lacks");
    }
    return inventory.lacks(copy.version()).isEmpty()
        ? RepairWay.note(
            "%s has each acknowledged write; a real cluster does not tell you that"
                .formatted(copy.describe()))
        : loss(copy.describe() + " lacks", copy.version(), gone);
  }

  /** Names the writes that a version lacks, and the copies that have any of them. */
  RepairWay loss(String subject, DataVersion version, Set<String> gone) {
    List<String> writes = inventory.lacks(version);
    if (writes.isEmpty()) {
      return RepairWay.NONE;
    }
    String named =
        String.join(", ", writes.subList(0, Math.min(MAX_WRITES, writes.size())))
            + (writes.size() > MAX_WRITES
                ? ", and %d more".formatted(writes.size() - MAX_WRITES)
                : "");
    List<String> holders =
        inventory.copies().stream()
            .filter(copy -> !gone.contains(copy.machine()) && inventory.hasMoreThan(copy, version))
            .map(DataCopy::describe)
            .distinct()
            .toList();
    return new RepairWay(
        List.of(
            "%s these acknowledged writes: %s".formatted(subject, named),
            holders.isEmpty()
                ? "no copy that is left has them"
                : "some or all of them are in " + Prose.list(holders)),
        List.of());
  }
}
