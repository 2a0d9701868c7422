package dev.swarmsim.simulator.engine.dockerd;

import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.base.archive.FileTrees;
import dev.swarmsim.simulator.base.archive.Tar;
import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.EngineContent;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.builder.ConfigInstructions;
import dev.swarmsim.simulator.engine.image.BaseDirectories;
import dev.swarmsim.simulator.engine.image.Image;
import dev.swarmsim.simulator.engine.image.ImageConfig;
import dev.swarmsim.simulator.engine.image.Layer;
import dev.swarmsim.simulator.engine.json.ContainerJson;
import dev.swarmsim.simulator.engine.json.ImageDocuments;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Copies files from and to a container, and turns its file system into an archive or an image. */
public final class ContainerArchives {
  private final EngineContent content;
  private final ImageBackend images;
  private final VirtualClock clock;
  private final String reference;
  private final Container container;
  private final Image image;

  ContainerArchives(
      EngineContent content,
      ContainerBackend containers,
      ImageBackend images,
      VirtualClock clock,
      String reference) {
    this.content = content;
    this.images = images;
    this.clock = clock;
    this.reference = reference;
    this.container = containers.find(reference);
    this.image = containers.image(container);
  }

  /**
   * A file or directory.
   *
   * @param content as {@link FileContent}; empty for a directory
   */
  public record PathStat(String name, boolean isDirectory, String content) {}

  /** Returns what is at a path; empty if nothing is. */
  public Optional<PathStat> find(String path) {
    SortedMap<String, String> files = content.files(container);
    String resolved = FileTrees.resolve("/", path);
    String name =
        FileTrees.name(path).equals(".") || resolved.equals("/") ? "." : FileTrees.name(resolved);
    return BaseDirectories.isDirectory(image, files, resolved)
            || resolved.equals(container.task().getSpec().getContainer().getDir())
        ? Optional.of(new PathStat(name, true, ""))
        : Optional.ofNullable(files.get(resolved)).map(text -> new PathStat(name, false, text));
  }

  /** Like {@link #find}, but fails with Docker's error. */
  public PathStat stat(String path) {
    return find(path)
        .orElseThrow(() ->
            new EngineException(
                404, "Could not find the file %s in container %s".formatted(path, reference)));
  }

  /**
   * Returns a file or directory, moved to its name in the root. Fails instead of returning a
   * placeholder for a file.
   */
  public SortedMap<String, String> read(String path) {
    if (content.isUnknown(container, FileTrees.resolve("/", path))) {
      throw EngineException.notSimulated(
          501, "the image may have " + path + ", but its files are not simulated");
    }
    PathStat stat = stat(path);
    SortedMap<String, String> files =
        FileTrees.moved(content.files(container), FileTrees.resolve("/", path), "/" + stat.name());
    files.forEach((name, text) -> {
      if (FileContent.isOmitted(text)) {
        throw EngineException.notSimulated(501, FileContent.whyOmitted(name.substring(1)));
      }
    });
    if (stat.isDirectory()) {
      files.put("/" + stat.name() + "/", "");
    }
    return files;
  }

  /** Unpacks files into an existing directory. */
  public void write(String directory, SortedMap<String, String> files) {
    if (!stat(directory).isDirectory()) {
      throw DaemonErrors.invalid("extraction point is not a directory");
    }
    SortedMap<String, String> existing = content.files(container);
    SortedMap<String, String> moved =
        FileTrees.moved(files, "/", FileTrees.resolve("/", directory));
    for (String entry : moved.keySet()) {
      String path = FileTrees.resolve("/", entry);
      if (entry.endsWith("/")
          ? existing.containsKey(path)
          : FileTrees.isDirectory(existing, path)) {
        throw DaemonErrors.invalid(
            entry.endsWith("/")
                ? "cannot overwrite non-directory \"" + path + "\" with directory"
                : "cannot overwrite directory \"" + path + "\" with non-directory");
      }
    }
    content.write(container, moved);
  }

  /** Returns the root file system as an archive, in the form of {@link FileContent}. */
  public String export() {
    var files = new TreeMap<>(content.rootFiles(container));
    image.layers().forEach(layer -> files.putAll(layer.markers()));
    files.put("/.dockerenv", "");
    return Tar.write(files);
  }

  /**
   * Creates an image from the container's files and configuration, and returns its id.
   *
   * @param name empty for none
   * @param overrides settings that replace those of the container
   * @param changes Dockerfile instructions that are applied last
   */
  public String commit(String name, ImageConfig overrides, List<String> changes, String comment) {
    ImageConfig own =
        ImageDocuments.readConfig(ContainerJson.inspected(container, image).get("Config"));
    ImageConfig merged =
        own.withProcess(_ -> own.applyTo(overrides.process()).toBuilder())
            .plusPorts(overrides.ports())
            .plusVolumes(overrides.volumes())
            .withShell(image.config().shell())
            .withAuthor(overrides.author());
    return images.add(
        ImageDocuments.extend(
            image,
            ConfigInstructions.applyChanges(merged, changes),
            Layer.difference(image.files(), content.rootFiles(container)),
            clock.nowNanos(),
            String.join(" ", own.process().getArgsList()),
            comment),
        image.id(),
        name);
  }
}
