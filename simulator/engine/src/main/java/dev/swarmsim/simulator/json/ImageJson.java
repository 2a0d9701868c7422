package dev.swarmsim.simulator.json;

import dev.swarmsim.simulator.engine.ImageInfo;
import dev.swarmsim.simulator.time.VirtualClock;
import java.util.List;
import java.util.Map;

/** JSON of images. */
public final class ImageJson {
  private static final long SECOND_NANOS = 1_000_000_000L;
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
  public static Map<String, Object> listed(ImageInfo image) {
    return listed(image, NOT_COUNTED, NOT_COUNTED);
  }

  /** Returns the summary for {@code GET /system/df}. */
  public static Map<String, Object> used(ImageInfo image) {
    return listed(image, image.containers(), 0);
  }

  private static Map<String, Object> listed(ImageInfo image, long containers, long sharedBytes) {
    return new JsonObject()
        .put("Containers", containers)
        .put("Created", second(image))
        .put("Id", image.id())
        .put("Labels", null)
        .put("ParentId", "")
        .put("RepoDigests", image.digests())
        .put("RepoTags", image.tags())
        .put("SharedSize", sharedBytes)
        .put("Size", image.sizeBytes())
        .put("VirtualSize", image.sizeBytes())
        .build();
  }

  private static long second(ImageInfo image) {
    return VirtualClock.EPOCH.getEpochSecond() + image.createdAtNanos() / SECOND_NANOS;
  }

  public static Map<String, Object> inspected(ImageInfo image) {
    Map<String, Object> config =
        new JsonObject()
            .put("Hostname", "")
            .put("User", "")
            .put("Env", null)
            .put("Cmd", null)
            .put("Image", "")
            .put("Volumes", null)
            .put("WorkingDir", "")
            .put("Entrypoint", null)
            .put("Labels", null)
            .build();
    return new JsonObject()
        .put("Id", image.id())
        .put("RepoTags", image.tags())
        .put("RepoDigests", image.digests())
        .put("Parent", "")
        .put("Comment", "")
        .put("Created", Rfc3339.text(image.createdAtNanos()))
        .put("Container", "")
        .put("DockerVersion", "")
        .put("Author", "")
        .put("Config", config)
        .put("ContainerConfig", config)
        .put("Architecture", "amd64")
        .put("Os", "linux")
        .put("Size", image.sizeBytes())
        .put("VirtualSize", image.sizeBytes())
        .put("GraphDriver", new JsonObject().put("Data", null).put("Name", "overlay2").build())
        .put(
            "RootFS",
            new JsonObject().put("Type", "layers").put("Layers", List.of(image.id())).build())
        .put("Metadata", Map.of("LastTagTime", Rfc3339.text(image.createdAtNanos())))
        .build();
  }

  /** Returns the history entry of an image's only layer. */
  public static Map<String, Object> layer(ImageInfo image) {
    return new JsonObject()
        .put("Comment", "")
        .put("Created", second(image))
        .put("CreatedBy", "")
        .put("Id", image.id())
        .put("Size", image.sizeBytes())
        .put("Tags", image.tags())
        .build();
  }

  /** Returns the registry's descriptor of an image. */
  public static Map<String, Object> distribution(String digest) {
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
            List.of(new JsonObject().put("architecture", "amd64").put("os", "linux").build()))
        .build();
  }
}
