package dev.swarmsim.simulator.engine.image;

import dev.swarmsim.simulator.base.archive.ArchiveBudget;
import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.base.archive.FileTrees;
import dev.swarmsim.simulator.base.archive.Tar;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The changes of one instruction to a file system. Deletions are whiteout files, as in the OCI
 * image specification.
 *
 * <p>Files that the simulation does not know, such as those of a public image, are represented by a
 * marker in {@code /.swarmsim}. It carries their size through push, pull, save and load, and
 * containers do not see it.
 *
 * @param diffId the digest of the uncompressed archive
 * @param blob the archive, as {@link FileContent}
 */
public record Layer(String diffId, String blob, SortedMap<String, String> files, long sizeBytes) {
  private static final String MARKERS = "/.swarmsim/";
  private static final String UNKNOWN = MARKERS + "unknown";
  private static final String ORIGIN = MARKERS + "origin/";
  private static final String WHITEOUT = ".wh.";
  private static final String OPAQUE_WHITEOUT = ".wh..wh..opq";

  public Layer {
    files = Collections.unmodifiableSortedMap(files);
  }

  /** Creates a layer that adds or replaces files. */
  public static Layer of(SortedMap<String, String> files) {
    String blob = Tar.write(files);
    return new Layer(
        FileContent.digest(blob), blob, new TreeMap<>(files), FileTrees.sizeBytes(files));
  }

  /** Creates the top layer of a public image. */
  public static Layer ofPublicImage(String name, long sizeBytes) {
    return of(
        new TreeMap<>(
            Map.of(ORIGIN + name, FileContent.omitted(sizeBytes, FileContent.digest(name)))));
  }

  /** Returns the marker for files of unknown size that a command would have written. */
  public static Map<String, String> unknownFiles(String command) {
    return Map.of(UNKNOWN, FileContent.omitted(0, FileContent.digest(command)));
  }

  /**
   * Reads a layer from its archive.
   *
   * @param diffIdIfOmitted used if the archive was too large to keep, and so cannot be decompressed
   */
  public static Layer read(String blob, String diffIdIfOmitted) {
    if (FileContent.isOmitted(blob)) {
      return new Layer(
          diffIdIfOmitted, blob, new TreeMap<>(Map.of(UNKNOWN, blob)), FileContent.sizeBytes(blob));
    }
    SortedMap<String, String> files = Tar.read(blob, ArchiveBudget.IMAGES);
    return new Layer(Tar.uncompressedDigest(blob), blob, files, FileTrees.sizeBytes(files));
  }

  /** Returns the files and whiteouts that turn one file system into another. */
  public static SortedMap<String, String> difference(
      Map<String, String> before, Map<String, String> after) {
    var remaining = new TreeMap<>(after);
    var changes = new TreeMap<>(after);
    changes.entrySet().removeIf(file -> file.getValue().equals(before.get(file.getKey())));
    for (String entry : before.keySet()) {
      if (after.containsKey(entry)) {
        continue;
      }
      String path = FileTrees.resolve("/", entry);
      if (!FileTrees.isDirectory(remaining, path)) {
        changes.put(FileTrees.resolve(FileTrees.parent(path), WHITEOUT + FileTrees.name(path)), "");
      }
    }
    return changes;
  }

  /** Returns the file system that a stack of layers forms. */
  public static SortedMap<String, String> flatten(List<Layer> layers) {
    var all = new TreeMap<String, String>();
    layers.forEach(layer -> layer.applyTo(all));
    FileTrees.below(all, MARKERS).clear();
    return all;
  }

  private void applyTo(SortedMap<String, String> lower) {
    var added = new TreeMap<>(files);
    for (String path : files.keySet()) {
      String name = FileTrees.name(path);
      if (name.startsWith(WHITEOUT)) {
        String removed =
            FileTrees.resolve(
                FileTrees.parent(path),
                name.equals(OPAQUE_WHITEOUT) ? "." : name.substring(WHITEOUT.length()));
        lower.remove(removed);
        FileTrees.below(lower, removed).clear();
        added.remove(path);
      }
    }
    lower.putAll(added);
  }

  /** Returns the markers of the files that the simulation does not know. */
  public SortedMap<String, String> markers() {
    return FileTrees.below(files, MARKERS);
  }

  /** Returns the name of the public image whose top layer this is. */
  public Optional<String> origin() {
    return FileTrees.below(files, ORIGIN).keySet().stream()
        .filter(path -> !path.endsWith("/"))
        .findFirst()
        .map(path -> path.substring(ORIGIN.length()));
  }

  /** Returns the digest under which a registry stores the layer. */
  public String digest() {
    return FileContent.digest(blob);
  }
}
