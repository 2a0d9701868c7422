package dev.swarmsim.raft;

/**
 * Index and term of a log entry.
 *
 * <p>Positions are ordered as §5.4.1 of the Raft paper compares logs: the later term is more up to
 * date; within a term, the longer log is.
 *
 * @param index starts at 1; 0 is the position before the first entry
 * @param term starts at 1; 0 for index 0
 */
public record LogPosition(long index, long term) implements Comparable<LogPosition> {
  /** The position before the first entry of every log. */
  public static final LogPosition ORIGIN = new LogPosition(0, 0);

  // Written out, as in MemberId.
  @Override
  public boolean equals(Object other) {
    return other instanceof LogPosition position
        && index == position.index
        && term == position.term;
  }

  @Override
  public int hashCode() {
    return 31 * Long.hashCode(index) + Long.hashCode(term);
  }

  @Override
  public int compareTo(LogPosition other) {
    int byTerm = Long.compare(term, other.term);
    return byTerm != 0 ? byTerm : Long.compare(index, other.index);
  }

  @Override
  public String toString() {
    return index + "@" + term;
  }
}
