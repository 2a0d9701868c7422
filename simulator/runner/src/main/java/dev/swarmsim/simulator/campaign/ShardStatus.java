package dev.swarmsim.simulator.campaign;

import dev.swarmsim.simulator.base.stored.Checksum;
import dev.swarmsim.simulator.base.stored.ReplacedFile;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonException;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;

/**
 * Summary of a results file, stored beside it, so that progress costs one small read per shard.
 *
 * @param runs number of stored runs
 * @param failures how many of them did not hold
 * @param endedBy why the process stopped; empty if it is running or was killed
 */
public record ShardStatus(
    ShardPlan plan, long runs, long failures, Optional<CampaignStopReason> endedBy) {
  /** Name of the file in the output directory. */
  public static final String FILE = "status.json";

  private static final long SCHEMA_VERSION = 1;

  /** Replaces the file in a directory atomically. */
  public void write(Path directory) throws IOException {
    JsonObject json =
        plan.addTo(new JsonObject().put("schemaVersion", SCHEMA_VERSION))
            .put("runs", runs)
            .put("failures", failures);
    endedBy.ifPresent(reason -> json.put("endedBy", reason.toString()));
    ReplacedFile.write(
        directory.resolve(FILE), false, Checksum.seal(Json.compact(json.build())) + "\n");
  }

  /** Reads the file beside a results file; empty if it is missing or damaged. */
  public static Optional<ShardStatus> beside(Path results) {
    try {
      String line = Files.readString(results.resolveSibling(FILE)).strip();
      if (Checksum.sealOf(line) == Checksum.Seal.SOUND
          && Json.parse(line) instanceof Map<?, ?> map
          && map.get("schemaVersion") instanceof Long version
          && version == SCHEMA_VERSION
          && map.get("runs") instanceof Long runs
          && map.get("failures") instanceof Long failures) {
        Optional<CampaignStopReason> endedBy =
            Arrays.stream(CampaignStopReason.values())
                .filter(reason -> reason.toString().equals(map.get("endedBy")))
                .findFirst();
        return ShardPlan.ofJson(map).map(plan -> new ShardStatus(plan, runs, failures, endedBy));
      }
      return Optional.empty();
    } catch (IOException | JsonException unreadable) {
      return Optional.empty();
    }
  }
}
