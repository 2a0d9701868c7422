package dev.swarmsim.simulator.run.repair;

import dev.swarmsim.simulator.run.quorum.Quorum;
import dev.swarmsim.simulator.run.quorum.QuorumMember;
import dev.swarmsim.simulator.run.quorum.RaftGroupTable;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The Raft groups of a world at one instant, with all copies of their data. */
public final class Inventory {
  private final RaftGroupTable table;
  private final List<Quorum> groups;
  private final List<DataCopy> copies;
  private final WriteJournal journal;

  /** Cache for {@code lacks}. It is never iterated, so its order does not matter. */
  private final Map<DataVersion, List<String>> lacking = new HashMap<>();

  public Inventory(RaftGroupTable table, List<DataCopy> copies, WriteJournal journal) {
    this.table = table;
    this.groups = table.groups();
    this.copies = List.copyOf(copies);
    this.journal = journal;
  }

  /** Returns all groups, the most relevant first. */
  public List<Quorum> groups() {
    return groups;
  }

  /** Returns the groups that have a quorum, and that clients can use. */
  public List<Quorum> committing() {
    return groups.stream().filter(table::commits).toList();
  }

  public List<DataCopy> copies() {
    return copies;
  }

  public WriteJournal journal() {
    return journal;
  }

  /** Returns the copy that a machine's member uses. */
  public Optional<DataCopy> inUse(String machine) {
    return copies.stream()
        .filter(copy -> copy.kind() == DataCopy.Kind.IN_USE && copy.machine().equals(machine))
        .findFirst();
  }

  /** Returns the copy with which a voter can continue; empty if it is lost. */
  public Optional<DataCopy> dataOf(Quorum group, QuorumMember.Voter voter) {
    return copies.stream()
        .filter(copy -> copy.version().group() == group.group())
        .filter(copy -> copy.member().equals(Optional.of(voter.id())))
        .min(Comparator.comparing(DataCopy::kind));
  }

  /** Returns the data of each voter that still has it. */
  public List<DataCopy> dataOfVoters(Quorum group) {
    return group.votes().stream().flatMap(voter -> dataOf(group, voter).stream()).toList();
  }

  /** Returns the acknowledged writes that a version lacks. */
  public List<String> lacks(DataVersion version) {
    return lacking.computeIfAbsent(version, journal::lacks);
  }

  public List<String> lacks(Quorum group) {
    return lacks(DataVersion.latest(group.group()));
  }

  /**
   * Returns whether a copy has anything that a version lacks. An object counts even if a later
   * write elsewhere has changed or removed it.
   */
  public boolean hasMoreThan(DataCopy copy, DataVersion other) {
    return !Set.copyOf(lacks(copy.version())).containsAll(lacks(other))
        || !journal.objects(other).containsAll(journal.objects(copy.version()));
  }
}
