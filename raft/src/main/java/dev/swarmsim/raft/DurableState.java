package dev.swarmsim.raft;

import java.util.List;
import java.util.Optional;

/**
 * State that a member recovers from its disk at startup.
 *
 * @param hardState term, vote and commit hint
 * @param snapshot the latest snapshot, if any
 * @param entries the entries after the snapshot, without gaps
 */
public record DurableState(HardState hardState, Optional<Snapshot> snapshot, List<Entry> entries) {
  /** State of a new member that waits for a leader to add it to a group. */
  public static final DurableState EMPTY =
      new DurableState(HardState.INITIAL, Optional.empty(), List.of());

  public DurableState {
    entries = List.copyOf(entries);
  }

  /**
   * Returns the initial state of a new group: entry 1 lists the members and is already committed.
   * All initial members must start from the same state.
   */
  public static DurableState founding(Configuration configuration) {
    return new DurableState(
        new HardState(1, Optional.empty(), 1),
        Optional.empty(),
        List.of(new Entry(1, 1, new Entry.Membership(configuration))));
  }
}
