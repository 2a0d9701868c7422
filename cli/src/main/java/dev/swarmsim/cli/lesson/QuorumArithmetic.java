package dev.swarmsim.cli.lesson;

import dev.swarmsim.cli.quorum.QuorumNumbers;

/**
 * The quorum calculation that decides whether a swarm accepts writes.
 *
 * @param managers how many managers the swarm has, dead ones included
 * @param alive how many of them are up
 */
record QuorumArithmetic(int managers, int alive) {
  /** Returns the majority of all managers, including those that are down (Raft §5.2). */
  int majority() {
    return managers / 2 + 1;
  }

  /** Returns how many managers can fail without losing the quorum. */
  int tolerated() {
    return managers - majority();
  }

  /** Returns the calculation as text. */
  String sum() {
    return "%d manager%s: majority %s. Alive: %d."
        .formatted(managers, managers == 1 ? "" : "s", QuorumNumbers.of(managers).sum(), alive);
  }

  /** Returns a sentence on whether the swarm has a quorum. */
  String consequence() {
    if (alive < majority()) {
      return "%d < %d: no leader can be elected, nothing can be committed."
          .formatted(alive, majority());
    }
    int spare = alive - majority();
    return "%d >= %d: the swarm can be changed, and %s may fail."
        .formatted(alive, majority(), spare == 0 ? "no further manager" : spare + " more");
  }
}
