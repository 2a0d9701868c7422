package dev.swarmsim.simulator.kube.wire;

/**
 * A revision in one history of etcd's store. A restore or a forced new cluster begins another
 * history, in which the same revision means something else.
 *
 * <p>Real programs know only the revision. The history tells the simulation where they go wrong.
 *
 * @param history its number, from 1
 */
public record StorePosition(int history, long revision) {
  /** The position of a client that has read nothing. */
  public static final StorePosition NONE = new StorePosition(0, 0);

  /** Returns the later of this position and a revision. {@link #NONE} stays until a list. */
  public StorePosition advancedTo(long other) {
    return other > revision && !equals(NONE) ? new StorePosition(history, other) : this;
  }
}
