package dev.swarmsim.simulator.campaign;

import dev.swarmsim.simulator.scenario.SeedRange;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * Set of (scenario, seed) pairs. Needs about one bit per run, since a campaign's seeds are
 * contiguous. Other threads may read it if it was filled before they started.
 */
public final class RunSet {
  private static final int BLOCK = 1024;

  private final Map<String, NavigableMap<Long, BitSet>> blocks = new HashMap<>();

  /**
   * Adds a run.
   *
   * @return false if it was already present
   */
  public boolean add(String scenario, long seed) {
    BitSet block =
        blocks
            .computeIfAbsent(scenario, _ -> new TreeMap<>())
            .computeIfAbsent(Math.floorDiv(seed, BLOCK), _ -> new BitSet());
    int place = Math.floorMod(seed, BLOCK);
    boolean added = !block.get(place);
    block.set(place);
    return added;
  }

  /** Returns the seeds of a scenario that are in a range. */
  LongStream seeds(String scenario, SeedRange range) {
    return blocksOf(scenario)
        .subMap(Math.floorDiv(range.first(), BLOCK), true, Math.floorDiv(range.last(), BLOCK), true)
        .entrySet()
        .stream()
        .flatMapToLong(
            block -> block.getValue().stream().mapToLong(bit -> block.getKey() * BLOCK + bit))
        .filter(seed -> seed >= range.first() && seed <= range.last());
  }

  private NavigableMap<Long, BitSet> blocksOf(String scenario) {
    return blocks.getOrDefault(scenario, Collections.emptyNavigableMap());
  }

  /** Returns whether the run is in the set. */
  boolean contains(String scenario, long seed) {
    BitSet block = blocksOf(scenario).get(Math.floorDiv(seed, BLOCK));
    return block != null && block.get(Math.floorMod(seed, BLOCK));
  }
}
