package dev.swarmsim.simulator.container.files;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The names of the files that a public image is known to have, from the resource {@code
 * image-files.txt}. Their contents are not known, and most directories are known only in part.
 */
public final class ImageFiles {
  /** For an image all of whose files are simulated. */
  public static final ImageFiles NONE = new ImageFiles(List.of());

  /** Lazy holder of the images by name. */
  private static final class Resource {
    private static final Map<String, ImageFiles> IMAGES = read();

    private static Map<String, ImageFiles> read() {
      try (InputStream in = ImageFiles.class.getResourceAsStream("image-files.txt")) {
        var images = new TreeMap<String, ImageFiles>();
        String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
        for (String block : text.split("\r?\n\r?\n", -1)) {
          if (!block.startsWith("#")) {
            List<String> lines = block.lines().toList();
            String[] names = lines.getFirst().split(" ", -1);
            var all = new ArrayList<>(names.length > 1 ? images.get(names[1]).lines : NONE.lines);
            all.addAll(lines.subList(1, lines.size()));
            images.put(names[0], new ImageFiles(all));
          }
        }
        return Collections.unmodifiableMap(images);
      } catch (IOException unreadable) {
        throw new UncheckedIOException(unreadable);
      }
    }
  }

  private final List<String> lines;
  private final FileLayer entries;
  private final Set<String> complete = new TreeSet<>();

  private ImageFiles(List<String> lines) {
    this.lines = lines;
    var paths = new TreeMap<String, String>();
    for (String line : lines) {
      List<String> words = List.of(line.split(" ", -1));
      String directory = UnixPaths.asDirectory(words.getFirst());
      words.stream().skip(2).forEach(name -> paths.put(directory + name, ""));
      if (words.get(1).equals("=")) {
        complete.add(words.getFirst());
      }
    }
    this.entries = new FileLayer(paths);
  }

  /** Returns the files of a repository. One that is not listed has the usual directories. */
  public static ImageFiles of(String repository, boolean wellKnown) {
    return Resource.IMAGES.getOrDefault(
        repository, Resource.IMAGES.get(wellKnown ? "linux" : "any"));
  }

  /** Returns these directories without their files, and none of them known completely. */
  public ImageFiles onlyDirectories() {
    return new ImageFiles(
        lines.stream()
            .map(line ->
                line.startsWith("/tmp")
                    ? line
                    : line.replace(" =", " +").replaceAll("(?<= )[\\w.-]+( |$)", "").strip())
            .toList());
  }

  public boolean has(String path) {
    return entries.has(path);
  }

  public boolean isFile(String path) {
    return entries.isFile(path);
  }

  /** Returns the entries below a directory; see {@link FileStore}. */
  public List<String> paths(String directory) {
    return entries.paths(directory);
  }

  /** Returns whether the image is known to have nothing in a directory but its {@link #paths}. */
  public boolean listsAll(String directory) {
    return has(directory)
        ? complete.contains(directory)
        : !directory.equals("/") && listsAll(UnixPaths.resolve(directory, ".."));
  }
}
