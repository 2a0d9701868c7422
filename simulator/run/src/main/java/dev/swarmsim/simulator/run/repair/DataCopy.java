package dev.swarmsim.simulator.run.repair;

import dev.swarmsim.raft.MemberId;
import java.util.Optional;

/**
 * One copy of the cluster's data.
 *
 * @param machine empty for a {@link Kind#NAMED} backup
 * @param place its path, or its name
 * @param entry its path inside an archive; empty if the place is not an archive
 * @param member the member that can continue with it, without a risk to committed writes
 */
public record DataCopy(
    Kind kind,
    String machine,
    String place,
    String entry,
    DataVersion version,
    Optional<MemberId> member) {
  /** Where a copy lies. Of two that have the same writes, the earlier kind is preferred. */
  public enum Kind {
    /** The directory with which the machine's member runs, or would start. */
    IN_USE,
    /** Another directory of a member. */
    DIRECTORY,
    /** A snapshot or an archive. */
    FILE,
    /** A backup outside the machines, from the fault {@code backup}. */
    NAMED
  }

  /** Returns where it is, such as {@code m1:/root/swarm.tgz}. */
  public String describe() {
    return kind == Kind.NAMED ? "the backup \"" + place + "\"" : machine + ":" + place;
  }
}
