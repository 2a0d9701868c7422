package dev.swarmsim.simulator.run.explainer;

import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.run.quorum.Quorum;
import dev.swarmsim.simulator.run.repair.DataCopy;
import dev.swarmsim.simulator.run.repair.DataVersion;
import dev.swarmsim.simulator.run.repair.Inventory;
import dev.swarmsim.simulator.run.repair.RepairGuide;
import dev.swarmsim.simulator.run.repair.WriteJournal;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * Decides which Raft group a repair keeps, and in which order it tries the copies of the data.
 *
 * @param canRevive whether a cluster can be rebuilt from a copy, given the machines that are gone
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

  /**
   * Returns the best group that commits or can regain its quorum; empty if a cluster must be forced
   * or restored.
   */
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

  /**
   * Returns whether any group accepts writes, not counting an {@linkplain #isImpostor impostor}.
   */
  boolean isAnyWorking() {
    return inventory.committing().stream().anyMatch(group -> !isImpostor(group, Set.of()));
  }

  private boolean isOn(String machine) {
    return cluster.infrastructure().machine(machine).powered();
  }

  /** Returns a sort key that prefers the older of two unrelated clusters, unless it is empty. */
  private long seniority(Quorum group) {
    return isUsed(group) ? inventory.journal().root(group.group()) : Long.MAX_VALUE;
  }

  private boolean isUsed(Quorum group) {
    return !inventory.journal().objects(DataVersion.latest(group.group())).isEmpty();
  }

  private boolean canReturn(Quorum group, Set<String> gone) {
    List<DataCopy> voters = voters(group, gone);
    // A running member votes until it stops, even if it could not restart with its data.
    long votes =
        Stream.concat(voters.stream().map(DataCopy::machine), group.reach().stream())
            .distinct()
            .count();
    return votes >= group.need()
        && voters.stream().anyMatch(data -> cluster.view().servesClients(data.machine()));
  }

  /**
   * Returns whether a group has begun empty, and must give way to the data of an earlier cluster. A
   * group that was created on purpose and has objects gives way only to the data of a member, not
   * to a backup.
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

  /** Returns the usable copies, sorted by fewest missing writes, and then by ease of use. */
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
