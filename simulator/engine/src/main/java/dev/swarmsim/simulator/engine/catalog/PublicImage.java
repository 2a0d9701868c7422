package dev.swarmsim.simulator.engine.catalog;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.engine.ImageNameValidator;
import dev.swarmsim.simulator.engine.image.Image;
import dev.swarmsim.simulator.engine.image.ImageConfig;
import dev.swarmsim.simulator.engine.image.Layer;
import dev.swarmsim.simulator.engine.json.ImageDocuments;
import dev.swarmsim.simulator.engine.json.Rfc3339;
import dev.swarmsim.simulator.engine.json.Scratch;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * An image that is derived from its name. Configuration and layers are computed on first use, so a
 * run that never looks at them does not pay for them.
 *
 * <p>It has the layers of its base image and one of its own, because the sizes of the real ones are
 * not known.
 */
public final class PublicImage implements Image {
  private static final long LAST_YEAR = 2025;

  private static final int MAX_CONTENTS = 256;

  /** Shared by all nodes and worlds, because computing the digests takes milliseconds. */
  private static final Map<ImageName, Image> CONTENTS = new ConcurrentHashMap<>();

  private final ImageName name;
  private final String id;
  private final String tagged;
  private ImageConfig config;
  private Image content;

  public PublicImage(ImageName name) {
    this.name = name;
    this.id = name.imageId();
    this.tagged = name.tagged();
  }

  /**
   * Returns the public image that has the same document, or else the argument. This keeps the id of
   * a public image through push, pull, save and load.
   */
  public static Image recognize(Image image) {
    return image.history().stream()
        .skip(Math.max(0, image.history().size() - 1))
        .map(HistoryEntry::comment)
        .filter(comment ->
            image.origin().isPresent() && ImageNameValidator.errorMessage(comment).isEmpty())
        .<Image>map(comment -> new PublicImage(ImageName.of(comment)))
        .filter(known -> known.document().equals(image.document()))
        .findFirst()
        .orElse(image);
  }

  @Override
  public String id() {
    return id;
  }

  @Override
  public ImageConfig config() {
    if (config == null) {
      config = CatalogEntry.of(name).map(CatalogEntry::config).orElse(ImageConfig.EMPTY);
    }
    return config;
  }

  private Image content() {
    content = content == null ? CONTENTS.get(name) : content;
    if (content == null) {
      content =
          CatalogEntry.of(name)
              .map(entry -> wellKnown(entry.variant()))
              .orElseGet(() ->
                  ImageDocuments.create(
                      config(),
                      List.of(Layer.ofPublicImage(name.tagged(), name.sizeBytes())),
                      List.of(new HistoryEntry(date(LAST_YEAR), "", name.tagged(), true))));
      if (CONTENTS.size() >= MAX_CONTENTS) {
        CONTENTS.clear();
      }
      CONTENTS.put(name, content);
    }
    return content;
  }

  private Image wellKnown(CatalogEntry.Variant variant) {
    Image base =
        Optional.of(variant.base())
            .filter(named -> !named.isEmpty())
            .<Image>map(named -> new PublicImage(ImageName.of(named)))
            .filter(image -> image.sizeBytes() < variant.sizeBytes())
            .orElse(Scratch.IMAGE);
    long created = date(variant.year());
    var layers = new ArrayList<>(base.layers());
    layers.add(
        Layer.ofPublicImage(
            name.repository() + ":" + variant.tags().getFirst(),
            variant.sizeBytes() - base.sizeBytes()));
    var history = new ArrayList<HistoryEntry>();
    base.history()
        .forEach(entry ->
            history.add(
                new HistoryEntry(
                    Math.min(created, entry.createdAtNanos()),
                    entry.createdBy(),
                    entry.comment(),
                    entry.hasLayer())));
    long merged = variant.layers() - base.layers().size();
    history.add(
        new HistoryEntry(
            created,
            "ADD " + name.repository() + " /",
            merged > 1 ? merged + " layers as one" : "",
            true));
    List<String> instructions = instructions();
    for (String instruction : instructions) {
      history.add(
          new HistoryEntry(
              created,
              instruction,
              instruction.equals(instructions.getLast()) ? name.tagged() : "",
              false));
    }
    return ImageDocuments.create(config(), layers, history);
  }

  /** Only the year of an image is known, and no image is newer than the start of the simulation. */
  private static long date(long year) {
    return Rfc3339.nanos(
        (year > LAST_YEAR ? LAST_YEAR + "-12-15" : year + "-07-01") + "T00:00:00Z");
  }

  private List<String> instructions() {
    ContainerSpec process = config().process();
    return Stream.concat(
            process.getEnvList().stream()
                .filter(entry -> !entry.startsWith("PATH="))
                .map(entry -> "ENV " + entry),
            Stream.of(
                "VOLUME " + Json.compact(config().volumes()),
                "WORKDIR " + process.getDir(),
                "USER " + process.getUser(),
                "ENTRYPOINT " + Json.compact(process.getCommandList()),
                "EXPOSE " + String.join(" ", config().ports()),
                "STOPSIGNAL " + process.getStopSignal(),
                "CMD " + Json.compact(process.getArgsList())))
        .filter(line -> !line.endsWith(" ") && !line.endsWith(" []"))
        .toList();
  }

  @Override
  public List<Layer> layers() {
    return content().layers();
  }

  @Override
  public List<HistoryEntry> history() {
    return content().history();
  }

  @Override
  public String document() {
    return content().document();
  }

  @Override
  public SortedMap<String, String> files() {
    return Collections.emptySortedMap();
  }

  @Override
  public Optional<String> origin() {
    return Optional.of(tagged);
  }

  @Override
  public boolean isPublic() {
    return true;
  }
}
