package dev.swarmsim.api;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What a release promised: the content of a file in {@code api/released}.
 *
 * @param artifacts for each artifact, the artifacts that its users receive, including itself
 * @param types the promised types by name, nested ones included
 */
record Release(
    String name, SortedMap<String, List<String>> artifacts, SortedMap<String, Type> types) {
  /** A promised type, and the artifact that contained it. */
  record Type(String artifact, List<Signature> signatures) {}

  static List<Release> in(Path directory) throws IOException {
    var releases = new ArrayList<Release>();
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.sorted().toList()) {
        releases.add(
            parse(file.getFileName().toString().replace(".txt", ""), Files.readString(file)));
      }
    }
    return releases;
  }

  static Release parse(String name, String text) {
    var release = new Release(name, new TreeMap<>(), new TreeMap<>());
    List<Signature> current = new ArrayList<>();
    for (String line : text.lines().toList()) {
      List<String> words = List.of(line.split(" ", -1));
      if (line.startsWith("  ")) {
        current.add(Signature.parse(line));
      } else if (line.startsWith("type ")) {
        current = new ArrayList<>();
        release.types.put(words.get(1), new Type(words.get(3), current));
      } else if (line.startsWith("artifact ")) {
        release.artifacts.put(words.get(1), words.subList(3, words.size()));
      } else if (!line.startsWith("#")) {
        throw new IllegalArgumentException("%s: unknown line \"%s\"".formatted(name, line));
      }
    }
    return release;
  }

  /** Returns the text that {@link #parse} reads. */
  String text() {
    var text = new StringBuilder();
    artifacts.forEach(
        (artifact, all) ->
            text.append("artifact %s delivers %s\n".formatted(artifact, String.join(" ", all))));
    types.forEach(
        (typeName, type) -> {
          text.append("type %s in %s\n".formatted(typeName, type.artifact()));
          type.signatures().forEach(signature -> text.append("  ").append(signature).append('\n'));
        });
    return text.toString();
  }
}
