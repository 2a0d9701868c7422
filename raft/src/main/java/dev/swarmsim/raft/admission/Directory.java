package dev.swarmsim.raft.admission;

import dev.swarmsim.raft.MemberId;

/**
 * A directory in which a member has stored its log.
 *
 * @param id drawn when the member first started on it, or {@link #NO_ID}
 */
public record Directory(MemberId member, long id) implements Comparable<Directory> {
  /** The id of each directory and group that a release before 0.7.0 has begun. */
  public static final long NO_ID = 0;

  @Override
  public int compareTo(Directory other) {
    int byMember = member.compareTo(other.member);
    return byMember != 0 ? byMember : Long.compare(id, other.id);
  }
}
