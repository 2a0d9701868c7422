package dev.swarmsim.simulator.engine.dockerd;

import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.base.archive.FileTrees;
import dev.swarmsim.simulator.base.archive.Tar;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonException;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.engine.ImageProgress;
import dev.swarmsim.simulator.engine.builder.ConfigInstructions;
import dev.swarmsim.simulator.engine.catalog.PublicImage;
import dev.swarmsim.simulator.engine.image.Image;
import dev.swarmsim.simulator.engine.image.ImageConfig;
import dev.swarmsim.simulator.engine.image.Layer;
import dev.swarmsim.simulator.engine.json.ImageDocuments;
import dev.swarmsim.simulator.engine.json.Scratch;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Saves, loads and imports images (moby, image/tarexport). */
public final class ImageArchives {
  private static final String MANIFEST = "/manifest.json";

  private final Engine engine;
  private final ImageBackend images;
  private final VirtualClock clock;

  ImageArchives(Engine engine, ImageBackend images, VirtualClock clock) {
    this.engine = engine;
    this.images = images;
    this.clock = clock;
  }

  /**
   * Returns an archive of images as {@link FileContent}. A name without a tag selects all its tags.
   */
  public String save(List<String> references) {
    var tagsById = new LinkedHashMap<String, SortedSet<String>>();
    for (String reference : references) {
      List<String> tags = images.tags(reference);
      for (String selected : tags.isEmpty() ? List.of(reference) : tags) {
        SortedSet<String> saved =
            tagsById.computeIfAbsent(images.find(selected).id(), _ -> new TreeSet<>());
        if (!tags.isEmpty()) {
          saved.add(selected);
        }
      }
    }
    var files = new TreeMap<String, String>();
    var manifest = new ArrayList<Object>();
    tagsById.forEach((id, tags) -> {
      Image image = images.local(id).image();
      manifest.add(
          new JsonObject()
              .put("Config", addBlob(files, image.document()))
              .put("RepoTags", tags.isEmpty() ? null : List.copyOf(tags))
              .put(
                  "Layers",
                  image.layers().stream().map(layer -> addBlob(files, layer.blob())).toList())
              .build());
    });
    files.put(MANIFEST, Json.compact(manifest) + "\n");
    return Tar.write(files);
  }

  private static String addBlob(Map<String, String> files, String blob) {
    String path = "blobs/sha256/" + Image.hex(FileContent.digest(blob));
    files.put("/" + path, blob);
    return path;
  }

  /** Loads the images of an unpacked archive, after verifying their layers. */
  public void load(SortedMap<String, String> files, Consumer<ImageProgress> progress) {
    if (!files.containsKey(MANIFEST)) {
      throw DaemonErrors.invalid(
          "open manifest.json: no such file or directory; for an archive from docker export, use"
              + " docker import");
    }
    Consumer<String> out = line -> progress.accept(new ImageProgress.Text(line + "\n"));
    try {
      if (!(Json.parse(files.get(MANIFEST)) instanceof List<?> entries)
          || !entries.stream().allMatch(Map.class::isInstance)) {
        throw new JsonException("manifest.json is not a list of images");
      }
      entries.forEach(entry -> load(files, (Map<?, ?>) entry, out));
    } catch (JsonException malformed) {
      throw DaemonErrors.invalid("invalid manifest: " + malformed.getMessage());
    }
  }

  private void load(SortedMap<String, String> files, Map<?, ?> entry, Consumer<String> out) {
    Image image = read(files, entry);
    List<String> tags = texts(entry.get("RepoTags"));
    tags.forEach(ImageBackend::requireTag);
    engine.content().add(image, "");
    if (image.layers().stream().map(Layer::blob).anyMatch(FileContent::isOmitted)) {
      out.accept("swarmsim keeps only the size and digest of large layers, not their files");
    }
    for (String tag : tags) {
      engine
          .images()
          .find(tag)
          .filter(old -> !old.id().equals(image.id()))
          .ifPresent(old ->
              out.accept(
                  "The image %s already exists, renaming the old one with ID %s to empty string"
                      .formatted(tag, old.id())));
      images.tag(image.id(), tag);
      out.accept("Loaded image: " + ImageName.of(tag).tagged());
    }
    if (tags.isEmpty()) {
      out.accept("Loaded image ID: " + image.id());
    }
  }

  private static Image read(SortedMap<String, String> files, Map<?, ?> entry) {
    String document = file(files, String.valueOf(entry.get("Config")));
    List<String> diffIds = ImageDocuments.diffIds(document);
    List<String> paths = texts(entry.get("Layers"));
    if (paths.size() != diffIds.size()) {
      throw DaemonErrors.invalid(
          "invalid manifest, layers length mismatch: expected "
              + diffIds.size()
              + ", got "
              + paths.size());
    }
    var layers = new ArrayList<Layer>();
    for (int i = 0; i < paths.size(); i++) {
      String blob = file(files, paths.get(i));
      String digest = FileContent.digest(blob);
      // An omitted blob may be compressed. Then only the digest in its path can be verified.
      Layer layer =
          Layer.read(blob, paths.get(i).contains(Image.hex(digest)) ? diffIds.get(i) : digest);
      if (!layer.diffId().equals(diffIds.get(i))) {
        throw DaemonErrors.invalid(
            "invalid diffID for layer "
                + i
                + ": expected \"%s\", got \"%s\"".formatted(diffIds.get(i), layer.diffId()));
      }
      layers.add(layer);
    }
    return PublicImage.recognize(ImageDocuments.read(document, layers));
  }

  /** Reads a file of the archive. Docker saves a repeated layer as a link. */
  private static String file(Map<String, String> files, String name) {
    String path = FileTrees.resolve("/", name);
    String content =
        files.get(
            FileContent.linkTarget(files.getOrDefault(path, ""))
                .map(link -> FileTrees.resolve(FileTrees.parent(path), link))
                .orElse(path));
    if (content == null) {
      throw DaemonErrors.invalid("open " + name + ": no such file or directory");
    }
    return content;
  }

  private static List<String> texts(Object json) {
    return json instanceof List<?> items ? items.stream().map(String::valueOf).toList() : List.of();
  }

  /**
   * Creates an image of one layer and returns its id.
   *
   * @param name empty for none
   * @param changes Dockerfile instructions for its configuration
   */
  public String importFiles(
      SortedMap<String, String> files, String name, List<String> changes, String message) {
    return images.add(
        ImageDocuments.extend(
            Scratch.IMAGE,
            ConfigInstructions.applyChanges(ImageConfig.EMPTY, changes),
            files,
            clock.nowNanos(),
            "",
            message.isEmpty() ? "Imported from -" : message),
        "",
        name);
  }
}
