package dev.swarmsim.raft;

/**
 * A member of a Raft group, as listed in its configuration.
 *
 * @param id the member's Raft id
 * @param address address for peers, in the transport's notation (host:port for TCP)
 * @param name application-defined name, may be empty; a swarm stores the node id here
 */
public record Member(MemberId id, String address, String name) implements Comparable<Member> {
  @Override
  public int compareTo(Member other) {
    return id.compareTo(other.id);
  }
}
