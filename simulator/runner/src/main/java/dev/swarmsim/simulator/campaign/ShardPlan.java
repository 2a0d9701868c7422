package dev.swarmsim.simulator.campaign;

import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.scenario.SeedRange;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The runs that one process of a campaign is asked for.
 *
 * @param shard its share of the seeds
 * @param seeds the seeds of the whole campaign, by scenario name
 */
public record ShardPlan(Shard shard, SortedMap<String, SeedRange> seeds) {
  public ShardPlan {
    seeds = Collections.unmodifiableSortedMap(new TreeMap<>(seeds));
  }

  /** Returns the number of runs of this shard. */
  public long runs() {
    return seeds.values().stream().mapToLong(shard::count).sum();
  }

  /** Returns the plan of another shard of the same campaign. */
  public ShardPlan sibling(int index) {
    return new ShardPlan(new Shard(index, shard.count()), seeds);
  }

  /** Returns the distinct seed ranges, for messages. */
  public String ranges() {
    return seeds.values().stream()
        .map(SeedRange::toString)
        .distinct()
        .collect(Collectors.joining(", "));
  }

  JsonObject addTo(JsonObject json) {
    var ranges = new TreeMap<String, Object>();
    seeds.forEach((scenario, range) -> ranges.put(scenario, range.toString()));
    return json.put("shard", shard.toString()).put("seeds", ranges);
  }

  /** Reads the fields that {@link #addTo} wrote; empty if they are absent or invalid. */
  static Optional<ShardPlan> ofJson(Object json) {
    if (json instanceof Map<?, ?> map
        && map.get("shard") instanceof String shard
        && map.get("seeds") instanceof Map<?, ?> ranges) {
      var seeds = new TreeMap<String, SeedRange>();
      ranges.forEach((scenario, text) ->
          SeedRange.parse(String.valueOf(text))
              .ifPresent(range -> seeds.put(scenario.toString(), range)));
      return Shard.parse(shard)
          .filter(_ -> seeds.size() == ranges.size())
          .map(valid -> new ShardPlan(valid, seeds));
    }
    return Optional.empty();
  }
}
