package dev.swarmsim.simulator.swarm.world.node;

import dev.swarmsim.scheduler.store.Store;

/** What a Raft group has committed. It stays known while all its managers are off. */
public final class CommittedState {
  private long index = -1;
  private Store store;
  private int voters;
  private long highestTerm;

  /** Records a member's state, unless a state with at least this applied index is already known. */
  public void applied(long appliedIndex, Store applied, int committedVoters) {
    if (appliedIndex > index) {
      index = appliedIndex;
      store = applied;
      voters = committedVoters;
    }
  }

  public void reached(long term) {
    highestTerm = Math.max(highestTerm, term);
  }

  public Store store() {
    return store;
  }

  public int voters() {
    return voters;
  }

  public long highestTerm() {
    return highestTerm;
  }
}
