package dev.swarmsim.simulator.campaign;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/**
 * Set of (scenario, seed) pairs. Needs about one bit per run, since a campaign's seeds are
 * contiguous. Other threads may read it if it was filled before they started.
 */
public final class RunSet {
  private static final int BLOCK = 1024;

  private final Map<String, Map<Long, BitSet>> blocks = new HashMap<>();

  /**
   * Adds a run.
   *
   * @return false if it was already present
   */
  public boolean add(String scenario, long seed) {
    BitSet block =
        blocks
            .computeIfAbsent(scenario, name -> new HashMap<>())
            .computeIfAbsent(Math.floorDiv(seed, BLOCK), number -> new BitSet());
    int place = Math.floorMod(seed, BLOCK);
    boolean added = !block.get(place);
    block.set(place);
    return added;
  }

  /** Returns whether the run is in the set. */
  boolean contains(String scenario, long seed) {
    BitSet block = blocks.getOrDefault(scenario, Map.of()).get(Math.floorDiv(seed, BLOCK));
    return block != null && block.get(Math.floorMod(seed, BLOCK));
  }
}
