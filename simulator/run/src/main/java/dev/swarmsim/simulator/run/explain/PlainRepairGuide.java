package dev.swarmsim.simulator.run.explain;

import dev.swarmsim.simulator.run.quorum.Quorum;
import dev.swarmsim.simulator.run.quorum.QuorumMember;
import dev.swarmsim.simulator.run.quorum.RaftGroupTable;
import dev.swarmsim.simulator.run.repair.DataCopy;
import dev.swarmsim.simulator.run.repair.DataVersion;
import dev.swarmsim.simulator.run.repair.Inventory;
import dev.swarmsim.simulator.run.repair.RepairGuide;
import dev.swarmsim.simulator.run.repair.RepairStep;
import dev.swarmsim.simulator.run.repair.RepairWay;
import dev.swarmsim.simulator.run.repair.WriteJournal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The advice for a plug-in that supplies only the commands of a {@link QuorumRepair}. */
final class PlainRepairGuide implements RepairGuide {
  private final QuorumRepair commands;
  private final Inventory inventory;

  PlainRepairGuide(QuorumRepair commands, RaftGroupTable groups) {
    this.commands = commands;
    var copies = new ArrayList<DataCopy>();
    for (QuorumMember member : groups.members()) {
      if (member.state() != QuorumMember.State.LOST && !commands.hasLostData(member.name())) {
        copies.add(
            new DataCopy(
                DataCopy.Kind.IN_USE,
                member.name(),
                "log",
                "",
                new DataVersion(member.group(), 0),
                Optional.of(member.id())));
      }
    }
    this.inventory = new Inventory(groups, copies, new WriteJournal());
  }

  @Override
  public Inventory inventory() {
    return inventory;
  }

  @Override
  public RepairWay revive(
      DataCopy copy, Set<String> gone, Function<DataCopy, List<RepairStep>> prepare) {
    List<String> lines = commands.force(copy.machine());
    if (lines.isEmpty()) {
      return RepairWay.NONE;
    }
    var steps = new ArrayList<>(prepare.apply(copy));
    steps.add(
        new RepairStep(RepairStep.Kind.LAST_RESORT, "force a new cluster", copy.machine(), lines));
    return RepairWay.of(steps);
  }

  @Override
  public RepairWay withoutCopy(String machine) {
    List<String> lines = commands.restore(machine);
    return lines.isEmpty()
        ? RepairWay.NONE
        : new RepairWay(
            List.of("this needs a backup, and loses the writes since then"),
            List.of(
                new RepairStep(RepairStep.Kind.LAST_RESORT, "restore a backup", machine, lines)));
  }

  @Override
  public boolean knowsWrites() {
    return false;
  }

  @Override
  public RepairWay rebuild(Quorum group, Set<String> gone) {
    List<String> lost =
        group.votes().stream()
            .filter(one -> gone.contains(one.machine()) || inventory.dataOf(group, one).isEmpty())
            .map(QuorumMember.Voter::machine)
            .toList();
    int added = Math.max(0, TOLERANT_VOTERS - group.votes().size()) + lost.size();
    List<String> lines = added == 0 ? List.of() : commands.replace(lost, lost, added);
    return lines.isEmpty()
        ? RepairWay.NONE
        : RepairWay.of(
            List.of(
                new RepairStep(
                    RepairStep.Kind.MEMBERSHIP, "add voters", group.reach().getFirst(), lines)));
  }
}
