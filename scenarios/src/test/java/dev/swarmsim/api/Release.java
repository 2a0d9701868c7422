package dev.swarmsim.api;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.zip.CRC32;

/**
 * All that a release promised. Its file in {@code api/released} has only the differences from the
 * previous release.
 *
 * @param artifacts for each artifact, the artifacts that its users receive, including itself
 * @param types the promised types by name, nested ones included
 * @param supported the top-level types that it supported; recorded since 0.5.0
 * @param growing the enums and sealed types that it allowed to gain cases
 */
record Release(
    String name,
    SortedMap<String, List<String>> artifacts,
    SortedMap<String, Type> types,
    SortedSet<String> supported,
    SortedSet<String> growing) {
  /** Begins a line that the previous release has and this one lacks. */
  private static final String ABSENT = "- ";

  /** A promised type, and the artifact that contained it. */
  record Type(String artifact, List<Signature> signatures) {}

  static Release empty() {
    return new Release("", new TreeMap<>(), new TreeMap<>(), new TreeSet<>(), new TreeSet<>());
  }

  /** Reads the releases of the directory {@code api}, oldest first. */
  static List<Release> in(Path api) throws IOException {
    var releases = new ArrayList<Release>();
    Release release = empty();
    for (String name : Files.readAllLines(api.resolve("releases.txt"))) {
      release = release.next(name, read(file(api, name)));
      releases.add(release);
    }
    return releases;
  }

  static Path file(Path api, String name) {
    return api.resolve("released/" + name + ".txt");
  }

  /** Writes a release's file, and ends it with a checksum. */
  static void write(Path file, String differences) throws IOException {
    Files.writeString(file, differences + checksum(differences));
  }

  /** Rejects a file that has changed, as through a search and replace in the whole project. */
  static String read(Path file) throws IOException {
    String text = Files.readString(file);
    String differences = text.substring(0, text.lastIndexOf('\n', text.length() - 2) + 1);
    if (!text.equals(differences + checksum(differences))) {
      throw new IOException(
          file + " has been edited, but a release's promise cannot change; restore it with git");
    }
    return differences;
  }

  private static String checksum(String text) {
    var crc = new CRC32();
    crc.update(text.getBytes(StandardCharsets.UTF_8));
    return "checksum %08x\n".formatted(crc.getValue());
  }

  /** Returns the release that has the given differences from this one. */
  Release next(String nextName, String differences) {
    var next =
        new Release(
            nextName,
            new TreeMap<>(artifacts),
            new TreeMap<>(types),
            new TreeSet<>(supported),
            new TreeSet<>(growing));
    List<Signature> current = new ArrayList<>();
    for (String line : differences.lines().toList()) {
      List<String> words = List.of(line.split(" ", -1));
      if (line.startsWith("  " + ABSENT)) {
        current.remove(Signature.parse(line.strip().substring(ABSENT.length())));
      } else if (line.startsWith("  ")) {
        current.add(Signature.parse(line));
      } else if (line.startsWith("type ")) {
        current = new ArrayList<>(typeOrEmpty(words.get(1)).signatures());
        next.types.put(words.get(1), new Type(words.get(3), current));
      } else if (line.startsWith("artifact ")) {
        next.artifacts.put(words.get(1), words.subList(3, words.size()));
      } else if (line.startsWith("supported ")) {
        next.supported.add(words.get(1));
      } else if (line.startsWith("growing ")) {
        next.growing.add(words.get(1));
      } else if (line.startsWith(ABSENT + "growing ")) {
        next.growing.remove(words.get(2));
      } else if (line.startsWith(ABSENT + "type ")) {
        next.types.remove(words.get(2));
      } else if (line.startsWith(ABSENT + "artifact ")) {
        next.artifacts.remove(words.get(2));
      } else if (!line.startsWith("#")) {
        throw new IllegalArgumentException("%s: unknown line \"%s\"".formatted(nextName, line));
      }
    }
    return next;
  }

  /** Returns the text that {@link #next} reads. */
  String differencesFrom(Release previous) {
    var text = new StringBuilder("# Written by scripts/record-release; do not edit.\n");
    text.append(lines(ABSENT + "artifact ", previous.artifacts.keySet(), artifacts.keySet()));
    artifacts.forEach((artifact, all) -> {
      if (!all.equals(previous.artifacts.get(artifact))) {
        text.append("artifact %s delivers %s\n".formatted(artifact, String.join(" ", all)));
      }
    });
    text.append(lines(ABSENT + "type ", previous.types.keySet(), types.keySet()));
    types.forEach((typeName, type) -> {
      Type before = previous.typeOrEmpty(typeName);
      String changes =
          lines("  " + ABSENT, before.signatures(), type.signatures())
              + lines("  ", type.signatures(), before.signatures());
      if (!changes.isEmpty() || !type.artifact().equals(before.artifact())) {
        text.append("type %s in %s\n%s".formatted(typeName, type.artifact(), changes));
      }
    });
    text.append(lines("supported ", supported, previous.supported));
    text.append(lines(ABSENT + "growing ", previous.growing, growing));
    text.append(lines("growing ", growing, previous.growing));
    return text.toString();
  }

  private Type typeOrEmpty(String typeName) {
    return types.getOrDefault(typeName, new Type("", List.of()));
  }

  private static <T> String lines(String prefix, Collection<T> items, Collection<T> except) {
    return items.stream()
        .filter(item -> !except.contains(item))
        .map(item -> prefix + item + "\n")
        .collect(Collectors.joining());
  }
}
