package dev.swarmsim.simulator.run.repair;

import dev.swarmsim.simulator.run.quorum.Quorum;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** The orchestrator-specific part of the repair advice, for one instant. It is read-only. */
public interface RepairGuide {
  /** The fewest voters that survive a failure. */
  int TOLERANT_VOTERS = 3;

  /** A part of the name of each copy that {@link #save} makes. */
  String SAVED = "before";

  Inventory inventory();

  /** Returns whether the inventory has all backups and writes. */
  default boolean knowsWrites() {
    return true;
  }

  /** Returns the repair for when no usable copy is known, to run on a former voter's machine. */
  default RepairWay withoutCopy(String machine) {
    return RepairWay.NONE;
  }

  /** Returns the ports that its members and nodes need. */
  default List<Integer> ports() {
    return List.of();
  }

  /** Returns whether a group has begun because a member was started without its data. */
  default boolean isAccident(long group) {
    return false;
  }

  /**
   * Returns what keeps a member from running with a copy that is on its machine, in the order of
   * repair. Power, pauses, stopped services and the network are left out.
   *
   * @param hasQuorum whether its group commits without it
   */
  default List<Absence> absences(DataCopy data, boolean hasQuorum) {
    return List.of();
  }

  /** Returns what a machine that has no vote in a working group needs before anything else. */
  default List<Absence> absencesOfNode(String machine, Quorum group) {
    return List.of();
  }

  /** Returns whether a machine would start its member with the wrong data, or has done so. */
  default boolean startsWithWrongData(DataCopy data) {
    return false;
  }

  /** Returns whether a member that starts without its data may vote under its old id. */
  default boolean votesWithoutData() {
    return false;
  }

  /** Returns whether a machine would remove the members of a group, once they reach it. */
  default boolean wouldRemove(String machine, Quorum group) {
    return false;
  }

  /** Returns the steps that keep another cluster from harming a group once the two connect. */
  default List<RepairStep> beforeContact(Quorum group) {
    return List.of();
  }

  /** Returns the steps for a group that has its quorum, and still does not work. */
  default List<RepairStep> unblock(Quorum group) {
    return List.of();
  }

  /** Returns commands that copy the data in use to a place that no later step erases. */
  default List<String> save(DataCopy inUse) {
    return List.of();
  }

  /**
   * Makes a copy the data of a cluster with one member.
   *
   * @param gone the machines that can only be replaced; any other machine that is off must be
   *     started
   * @param prepare returns the mild steps after which the member of a copy runs
   * @return no steps, and the reason as a note, if that is impossible
   */
  RepairWay revive(DataCopy copy, Set<String> gone, Function<DataCopy, List<RepairStep>> prepare);

  /**
   * Removes the lost voters of a working group, lets stray machines join it, and adds voters. When
   * it is called, each voter that has its data either takes part or is gone.
   *
   * @param gone the machines that can only be replaced
   */
  RepairWay rebuild(Quorum group, Set<String> gone);

  /** Returns the machines that are off, have no vote, and could be replaced by new voters. */
  default List<String> replaceable(Quorum group) {
    return List.of();
  }
}
