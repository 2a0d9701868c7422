package dev.swarmsim.simulator.engine.json;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonException;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.image.Image;
import dev.swarmsim.simulator.engine.image.ImageConfig;
import dev.swarmsim.simulator.engine.image.Layer;
import dev.swarmsim.simulator.engine.image.LayeredImage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads and writes the configuration file of an image (OCI image specification, config.md). */
public final class ImageDocuments {
  private static final int MAX_LAYERS = 125;
  private static final int MAX_LENGTH = 256 << 10;

  private ImageDocuments() {}

  /** Creates an image with its document. */
  public static Image create(
      ImageConfig config, List<Layer> layers, List<Image.HistoryEntry> history) {
    String document =
        Json.escaped(
            new JsonObject()
                .put("architecture", "amd64")
                .putIfAny("author", config.author())
                .put("config", config(config))
                .put(
                    "created",
                    Rfc3339.text(history.isEmpty() ? 0 : history.getLast().createdAtNanos()))
                .put("history", history.stream().map(ImageDocuments::entry).toList())
                .put("os", "linux")
                .put(
                    "rootfs",
                    new JsonObject()
                        .put("type", "layers")
                        .put("diff_ids", layers.stream().map(Layer::diffId).toList())
                        .build())
                .build());
    if (layers.size() > MAX_LAYERS) {
      throw new EngineException(500, "max depth exceeded");
    }
    if (document.length() > MAX_LENGTH) {
      throw new EngineException(
          400, "the image's configuration and history are larger than 256 KiB, swarmsim's limit");
    }
    return new LayeredImage(document, config, layers, history);
  }

  /** Creates the child of an image, with one more layer unless no file changes. */
  public static Image extend(
      Image parent,
      ImageConfig config,
      SortedMap<String, String> changes,
      long nowNanos,
      String createdBy,
      String comment) {
    var layers = new ArrayList<>(parent.layers());
    if (!changes.isEmpty()) {
      layers.add(Layer.of(changes));
    }
    var history = new ArrayList<>(parent.history());
    history.add(new Image.HistoryEntry(nowNanos, createdBy, comment, !changes.isEmpty()));
    return create(config, layers, history);
  }

  private static Map<String, Object> entry(Image.HistoryEntry entry) {
    return new JsonObject()
        .put("created", Rfc3339.text(entry.createdAtNanos()))
        .putIfAny("created_by", entry.createdBy())
        .putIfAny("comment", entry.comment())
        .putIfAny("empty_layer", !entry.hasLayer())
        .build();
  }

  static Map<String, Object> config(ImageConfig config) {
    ContainerSpec spec = config.process();
    Map<String, Object> json = ContainerTypes.CONFIG.read(Map.of());
    // The order of the keys is part of the id of an image.
    json.remove("Labels");
    json.putAll(
        new JsonObject()
            .put("User", spec.getUser())
            .putIfAny("ExposedPorts", set(config.ports()))
            .putIfAny("Env", spec.getEnvList())
            .putIfAny("Cmd", spec.getArgsList())
            .putIfAny("Healthcheck", ContainerSpecShapes.CONTAINER.write(spec).get("Healthcheck"))
            .putIfAny("Volumes", set(config.volumes()))
            .put("WorkingDir", spec.getDir())
            .putIfAny("Entrypoint", spec.getCommandList())
            .putIfAny("OnBuild", config.onBuild())
            .put("Labels", spec.getLabelsCount() == 0 ? null : new TreeMap<>(spec.getLabelsMap()))
            .putIfAny("StopSignal", spec.getStopSignal())
            .putIfAny("Shell", config.shell())
            .build());
    return json;
  }

  /** Returns a set as Go writes it: an object with empty values. */
  public static Map<String, Object> set(Collection<?> members) {
    var set = new TreeMap<String, Object>();
    members.forEach(member -> set.put(member.toString(), Map.of()));
    return set;
  }

  /** Parses the {@code Config} of an image or container. */
  public static ImageConfig readConfig(Object tree) {
    JsonFields fields = JsonFields.root("Config", tree);
    return new ImageConfig(
        ContainerCreateJson.process(fields).build(),
        List.copyOf(fields.tree("ExposedPorts").keySet()),
        List.copyOf(fields.tree("Volumes").keySet()),
        fields.texts("OnBuild"),
        fields.texts("Shell"),
        "");
  }

  /** Returns the digests that a document expects of its uncompressed layers. */
  public static List<String> diffIds(String document) {
    return JsonFields.root("Image", Json.parse(document))
        .object("rootfs", "RootFS")
        .map(root -> root.texts("diff_ids"))
        .orElse(List.of());
  }

  /**
   * Parses a document.
   *
   * @throws JsonException if it is malformed
   */
  public static Image read(String document, List<Layer> layers) {
    JsonFields fields = JsonFields.root("Image", Json.parse(document));
    var history = new ArrayList<Image.HistoryEntry>();
    for (JsonFields entry : fields.objects("history", "History")) {
      history.add(
          new Image.HistoryEntry(
              created(entry),
              entry.text("created_by").orElse(""),
              entry.text("comment").orElse(""),
              !entry.flag("empty_layer").orElse(false)));
    }
    long described = history.stream().filter(Image.HistoryEntry::hasLayer).count();
    if (described > layers.size()) {
      throw new JsonException("too many non-empty layers in History section");
    }
    for (long i = described; i < layers.size(); i++) {
      history.add(new Image.HistoryEntry(created(fields), "", "", true));
    }
    return new LayeredImage(
        document,
        readConfig(fields.tree("config")).withAuthor(fields.text("author").orElse("")),
        layers,
        history);
  }

  /** Reproducible builds write Go's zero time, which is too early for nanoseconds in a long. */
  private static long created(JsonFields fields) {
    return Rfc3339.nanos(
        fields
            .text("created")
            .filter(time -> !time.startsWith("0001-"))
            .orElse("1970-01-01T00:00:00Z"));
  }
}
