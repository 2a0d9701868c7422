package dev.swarmsim.simulator.engine.json;

import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonException;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.engine.image.Image;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The manifest of an image in a registry (Image Manifest V2, Schema 2, or its OCI equivalent).
 *
 * @param config the digest of the image's document; empty in an index
 * @param layers the digests of its layers, lowest first
 * @param platforms in an index, the digests of manifests by platform, such as {@code linux/amd64}
 */
public record ImageManifest(
    String mediaType, String config, List<String> layers, SortedMap<String, String> platforms) {
  public static final String MEDIA_TYPE = "application/vnd.docker.distribution.manifest.v2+json";

  /**
   * Returns the manifest of an image. Layers are not compressed, so that their digests do not
   * depend on the JDK's zlib.
   */
  public static String write(Image image) {
    return Json.pretty(
        new JsonObject()
            .put("schemaVersion", 2)
            .put("mediaType", MEDIA_TYPE)
            .put(
                "config",
                descriptor("application/vnd.docker.container.image.v1+json", image.document()))
            .put(
                "layers",
                image.layers().stream()
                    .map(layer ->
                        descriptor(
                            "application/vnd.docker.image.rootfs.diff.tar"
                                + (layer.digest().equals(layer.diffId()) ? "" : ".gzip"),
                            layer.blob()))
                    .toList())
            .build(),
        "   ");
  }

  private static Map<String, Object> descriptor(String type, String blob) {
    return new JsonObject()
        .put("mediaType", type)
        .put("size", FileContent.sizeBytes(blob))
        .put("digest", FileContent.digest(blob))
        .build();
  }

  /**
   * Parses a manifest or an index.
   *
   * @throws JsonException if it is neither
   */
  public static ImageManifest read(String text) {
    JsonFields fields = JsonFields.root("Manifest", Json.parse(text));
    boolean index = fields.has("manifests");
    if (!index && !fields.has("config")) {
      throw new JsonException("unsupported manifest format");
    }
    var platforms = new TreeMap<String, String>();
    for (JsonFields entry : fields.objects("manifests", "Descriptor")) {
      Map<String, Object> platform = entry.tree("platform");
      platforms.putIfAbsent(platform.get("os") + "/" + platform.get("architecture"), digest(entry));
    }
    return new ImageManifest(
        fields
            .text("mediaType")
            .filter(type -> type.matches("[\\w.+/-]+"))
            .orElse("application/vnd.oci.image." + (index ? "index" : "manifest") + ".v1+json"),
        fields.object("config", "Descriptor").map(ImageManifest::digest).orElse(""),
        fields.objects("layers", "Descriptor").stream().map(ImageManifest::digest).toList(),
        platforms);
  }

  private static String digest(JsonFields descriptor) {
    return descriptor
        .text("digest")
        .filter(ImageManifest::isDigest)
        .orElseThrow(() -> new JsonException("invalid checksum digest format"));
  }

  public static boolean isDigest(String text) {
    return text.matches("sha256:[0-9a-f]{64}");
  }
}
