package dev.swarmsim.simulator.cluster;

import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.simulator.cluster.quorum.Quorum;
import dev.swarmsim.simulator.repair.DataCopy;
import dev.swarmsim.simulator.repair.DataVersion;
import dev.swarmsim.simulator.repair.Inventory;
import dev.swarmsim.simulator.repair.RepairGuide;
import dev.swarmsim.simulator.repair.WriteJournal;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * Decides which Raft group a repair keeps, and in which order it tries the copies of the data.
 *
 * @param canRevive whether a copy can become a cluster again without some machines
 */
record DataChoice(
    SimCluster cluster,
    RepairGuide guide,
    Inventory inventory,
    BiPredicate<DataCopy, Set<String>> canRevive) {
  /** Returns the data of the voters that are not gone. */
  List<DataCopy> voters(Quorum group, Set<String> gone) {
    return inventory.dataOfVoters(group).stream()
        .filter(data -> !gone.contains(data.machine()))
        .toList();
  }

  /** Returns the group that commits or can come back; empty if only a last resort is left. */
  Optional<Quorum> kept(Set<String> gone) {
    Comparator<Quorum> byLoss =
        Comparator.comparingLong(this::seniority)
            .thenComparingInt(group -> inventory.lacks(group).size())
            .thenComparing(group -> !group.isReached())
            .thenComparingInt(group -> group.isReached() ? 0 : guide.beforeContact(group).size())
            .thenComparingInt(group -> -group.reach().size());
    return inventory.groups().stream()
        .filter(group ->
            inventory.committing().contains(group)
                || (!group.isReached() && canReturn(group, gone)))
        .filter(group -> !isImpostor(group, gone))
        .min(byLoss);
  }

  /** Returns whether a group takes writes that is more than an accident. */
  boolean isAnyWorking() {
    return inventory.committing().stream().anyMatch(group -> !isImpostor(group, Set.of()));
  }

  private boolean isOn(String machine) {
    return cluster.infrastructure().machine(machine).powered();
  }

  /** Of two clusters that share no data, the earlier one counts, unless it has no objects. */
  private long seniority(Quorum group) {
    return isUsed(group) ? inventory.journal().root(group.group()) : Long.MAX_VALUE;
  }

  private boolean isUsed(Quorum group) {
    return !inventory.journal().objects(DataVersion.latest(group.group())).isEmpty();
  }

  private boolean canReturn(Quorum group, Set<String> gone) {
    List<DataCopy> voters = voters(group, gone);
    // A member that runs has a vote until it stops, even if its data will not last.
    long votes =
        Stream.concat(voters.stream().map(DataCopy::machine), group.reach().stream())
            .distinct()
            .count();
    return votes >= group.need()
        && voters.stream().anyMatch(data -> cluster.view().servesClients(data.machine()));
  }

  /**
   * Returns whether a group has begun empty, and must give way to the data of an earlier cluster.
   * One that was begun on purpose and has objects does not give way to a mere backup.
   */
  boolean isImpostor(Quorum group, Set<String> gone) {
    WriteJournal journal = inventory.journal();
    boolean isUsed = isUsed(group);
    return guide.isAccident(group.group())
        || sources(gone)
            .filter(copy -> journal.root(copy.version().group()) < journal.root(group.group()))
            .filter(copy -> !isUsed || copy.member().isPresent())
            .filter(copy -> !journal.objects(copy.version()).isEmpty())
            .filter(copy -> inventory.lacks(copy.version()).size() <= inventory.lacks(group).size())
            .anyMatch(copy -> isRevivable(copy, gone));
  }

  private boolean isRevivable(DataCopy copy, Set<String> gone) {
    return canRevive.test(copy, gone)
        || inventory.groups().stream()
            .anyMatch(group -> group.group() == copy.version().group() && canReturn(group, gone));
  }

  /** Returns the copies, those first that lack the least and are the easiest to use. */
  Stream<DataCopy> sources(Set<String> gone) {
    return inventory.copies().stream()
        .filter(copy -> !gone.contains(copy.machine()))
        .filter(copy -> !guide.isAccident(copy.version().group()))
        .sorted(
            Comparator.comparingInt((DataCopy copy) -> inventory.lacks(copy.version()).size())
                .thenComparing(copy -> copy.kind() != DataCopy.Kind.NAMED && !isOn(copy.machine()))
                .thenComparing(DataCopy::kind)
                .thenComparingLong(copy -> -copy.version().group())
                .thenComparingLong(copy -> -copy.version().position())
                .thenComparing(this::lastEntry, Comparator.reverseOrder()));
  }

  private LogPosition lastEntry(DataCopy copy) {
    return copy.kind() == DataCopy.Kind.IN_USE
        ? cluster
            .view()
            .member(copy.machine())
            .map(raft -> raft.log().last())
            .orElse(LogPosition.ORIGIN)
        : LogPosition.ORIGIN;
  }
}
