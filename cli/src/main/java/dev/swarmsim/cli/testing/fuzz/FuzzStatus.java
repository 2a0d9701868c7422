package dev.swarmsim.cli.testing.fuzz;

import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.campaign.Shard;
import dev.swarmsim.simulator.campaign.ShardPlan;
import dev.swarmsim.simulator.campaign.ShardStatus;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** {@code fuzz --status}: progress over all shards, without reading their results. */
final class FuzzStatus {
  private FuzzStatus() {}

  /** Returns one line for each campaign that has a shard in these directories. */
  static List<String> lines(List<Path> named) {
    var campaigns = new LinkedHashMap<ShardPlan, Map<Shard, ShardStatus>>();
    for (Path file : ResultFiles.of(named)) {
      ShardStatus.beside(file)
          .ifPresent(status ->
              campaigns
                  .computeIfAbsent(status.plan().sibling(0), _ -> new LinkedHashMap<>())
                  .put(status.plan().shard(), status));
    }
    if (campaigns.isEmpty()) {
      throw new UserErrorException(
          ExitCode.USAGE,
          "found no started campaign; --status needs a directory written by --out or --shared");
    }
    return campaigns.entrySet().stream()
        .map(campaign -> line(campaign.getKey(), campaign.getValue().values()))
        .toList();
  }

  private static String line(ShardPlan plan, Collection<ShardStatus> shards) {
    long ended = shards.stream().filter(shard -> shard.endedBy().isPresent()).count();
    return String.format(
        Locale.ROOT,
        "%,d of %s, %,d failed; shards: %d ended, %d running or killed, %d not started",
        shards.stream().mapToLong(ShardStatus::runs).sum(),
        Prose.count(new ShardPlan(Shard.WHOLE, plan.seeds()).runs(), "run"),
        shards.stream().mapToLong(ShardStatus::failures).sum(),
        ended,
        shards.size() - ended,
        plan.shard().count() - shards.size());
  }
}
