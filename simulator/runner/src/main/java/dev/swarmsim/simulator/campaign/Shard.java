package dev.swarmsim.simulator.campaign;

import dev.swarmsim.simulator.scenario.SeedRange;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One machine's share of a distributed campaign: the seeds that equal {@code index} modulo {@code
 * count}.
 *
 * @param index shard number, from 0
 * @param count number of shards
 */
public record Shard(int index, int count) {
  /** The single shard that has all seeds. */
  public static final Shard WHOLE = new Shard(0, 1);

  private static final Pattern SHAPE = Pattern.compile("([0-9]{1,6})/([0-9]{1,6})");

  public Shard {
    if (count < 1 || index < 0 || index >= count) {
      throw new IllegalArgumentException("a shard is one of 0/N to (N-1)/N");
    }
  }

  /** Parses a text such as {@code 0/4}; empty if it is invalid. */
  public static Optional<Shard> parse(String text) {
    Matcher shape = SHAPE.matcher(text);
    if (!shape.matches()) {
      return Optional.empty();
    }
    int index = Integer.parseInt(shape.group(1));
    int count = Integer.parseInt(shape.group(2));
    return index < count ? Optional.of(new Shard(index, count)) : Optional.empty();
  }

  /** Returns whether a seed belongs to this shard. */
  public boolean takes(long seed) {
    return Math.floorMod(seed, count) == index;
  }

  /** Returns how many of these seeds belong to this shard. */
  long count(SeedRange seeds) {
    return Math.floorDiv(seeds.last() - index, (long) count)
        - Math.floorDiv(seeds.first() - 1 - index, (long) count);
  }

  @Override
  public String toString() {
    return index + "/" + count;
  }
}
