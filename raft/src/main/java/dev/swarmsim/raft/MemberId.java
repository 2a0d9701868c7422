package dev.swarmsim.raft;

/**
 * Permanent id of a group member. The id of a removed member must not be reused.
 *
 * @param value at least 1; 0 is reserved for "no member"
 */
public record MemberId(long value) implements Comparable<MemberId> {
  public MemberId {
    if (value <= 0) {
      throw new IllegalArgumentException("a member id is 1 or more, not " + value);
    }
  }

  @Override
  public int compareTo(MemberId other) {
    return Long.compare(value, other.value);
  }

  @Override
  public String toString() {
    return Long.toString(value);
  }
}
