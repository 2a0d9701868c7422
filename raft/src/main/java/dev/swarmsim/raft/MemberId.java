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

  // Written out: the generated method is slow until the optimising compiler has run.
  @Override
  public boolean equals(Object other) {
    return other instanceof MemberId id && value == id.value;
  }

  @Override
  public int hashCode() {
    return Long.hashCode(value);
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
