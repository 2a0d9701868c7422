package dev.swarmsim.simulator.engine.json;

import static dev.swarmsim.simulator.base.text.Durations.SECOND_NANOS;

import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.engine.ImageInfo;
import dev.swarmsim.simulator.engine.LocalImage;
import dev.swarmsim.simulator.engine.image.Image;
import dev.swarmsim.simulator.engine.image.Layer;
import dev.swarmsim.simulator.scenario.CpuPlatform;
import java.util.List;
import java.util.Map;

/** JSON of images. */
public final class ImageJson {
  private static final long NOT_COUNTED = -1;
  private static final String MANIFEST_LIST =
      "application/vnd.docker.distribution.manifest.list.v2+json";

  private ImageJson() {}

  /** Returns a search result. */
  public static Map<String, Object> found(String name, boolean official) {
    return new JsonObject()
        .put("star_count", 0)
        .put("is_official", official)
        .put("name", name)
        .put("is_automated", false)
        .put("description", "")
        .build();
  }

  /** Returns the summary used in lists, without shared size and container count. */
  public static Map<String, Object> listed(LocalImage image) {
    return listed(image, NOT_COUNTED, NOT_COUNTED);
  }

  /** Returns the summary for {@code GET /system/df}. */
  public static Map<String, Object> used(LocalImage image, long sharedBytes) {
    return listed(image, image.info().containers(), sharedBytes);
  }

  private static Map<String, Object> listed(LocalImage local, long containers, long sharedBytes) {
    ImageInfo image = local.info();
    boolean unnamed = image.tags().isEmpty() && image.digests().isEmpty();
    return new JsonObject()
        .put("Containers", containers)
        .put("Created", second(image.createdAtNanos()))
        .put("Id", image.id())
        .put("Labels", ImageDocuments.config(local.image().config()).get("Labels"))
        .put("ParentId", local.parentId())
        .put("RepoDigests", unnamed ? List.of("<none>@<none>") : image.digests())
        .put("RepoTags", unnamed ? List.of("<none>:<none>") : image.tags())
        .put("SharedSize", sharedBytes)
        .put("Size", image.sizeBytes())
        .put("VirtualSize", image.sizeBytes())
        .build();
  }

  private static long second(long nanos) {
    return VirtualClock.EPOCH.getEpochSecond() + Math.floorDiv(nanos, SECOND_NANOS);
  }

  public static Map<String, Object> inspected(LocalImage local) {
    ImageInfo image = local.info();
    Image content = local.image();
    Map<String, Object> config = ImageDocuments.config(content.config());
    return new JsonObject()
        .put("Id", image.id())
        .put("RepoTags", image.tags())
        .put("RepoDigests", image.digests())
        .put("Parent", local.parentId())
        .put(
            "Comment",
            content.isPublic() || content.history().isEmpty()
                ? ""
                : content.history().getLast().comment())
        .put("Created", Rfc3339.text(image.createdAtNanos()))
        .put("Container", "")
        .put("DockerVersion", "")
        .put("Author", content.config().author())
        .put("Config", config)
        .put("ContainerConfig", config)
        .put("Architecture", "amd64")
        .put("Os", "linux")
        .put("Size", image.sizeBytes())
        .put("VirtualSize", image.sizeBytes())
        .put("GraphDriver", new JsonObject().put("Data", null).put("Name", "overlay2").build())
        .put(
            "RootFS",
            new JsonObject()
                .put("Type", "layers")
                .put("Layers", content.layers().stream().map(Layer::diffId).toList())
                .build())
        .put("Metadata", Map.of("LastTagTime", Rfc3339.text(image.createdAtNanos())))
        .build();
  }

  /** Returns one entry of an image's history. */
  public static Map<String, Object> history(
      String id, List<String> tags, Image.HistoryEntry entry, long sizeBytes) {
    return new JsonObject()
        .put("Comment", entry.comment())
        .put("Created", second(entry.createdAtNanos()))
        .put("CreatedBy", entry.createdBy())
        .put("Id", id)
        .put("Size", sizeBytes)
        .put("Tags", tags.isEmpty() ? null : tags)
        .build();
  }

  /** Returns the registry's descriptor of an image. */
  public static Map<String, Object> distribution(String digest, List<CpuPlatform> platforms) {
    return new JsonObject()
        .put(
            "Descriptor",
            new JsonObject()
                .put("mediaType", MANIFEST_LIST)
                .put("digest", digest)
                .put("size", 1_000)
                .build())
        .put(
            "Platforms",
            platforms.stream()
                .map(platform ->
                    new JsonObject()
                        .put("architecture", platform.architecture())
                        .put("os", "linux")
                        .build())
                .toList())
        .build();
  }
}
