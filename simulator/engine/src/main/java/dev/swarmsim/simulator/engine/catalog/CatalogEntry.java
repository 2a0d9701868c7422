package dev.swarmsim.simulator.engine.catalog;

import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.engine.image.ImageConfig;
import dev.swarmsim.simulator.engine.json.ImageDocuments;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The facts about one tag of a well-known image, from the resource {@code images.txt}.
 *
 * @param startupLines what its default command prints first
 */
public record CatalogEntry(ImageConfig config, Variant variant, List<String> startupLines) {
  private static final int MAX_PARSED = 1000;

  /** Cache by name and tag, shared by all worlds. */
  private static final Map<String, CatalogEntry> PARSED = new ConcurrentHashMap<>();

  /**
   * A group of tags with about the same content.
   *
   * @param base the image that it extends; empty if none is in the catalog
   */
  public record Variant(List<String> tags, String base, long sizeBytes, long layers, long year) {
    private static Variant parse(Object json) {
      List<?> row = (List<?>) json;
      return new Variant(
          List.of(((String) row.get(0)).split(" ", -1)),
          (String) row.get(1),
          1000 * (Long) row.get(2),
          (Long) row.get(3),
          (Long) row.get(4));
    }

    private int similarity(String tag) {
      return tags.stream().mapToInt(own -> similarity(own, tag)).max().orElseThrow();
    }

    /** A flavour such as {@code alpine} says more about the size than a version does. */
    private static int similarity(String one, String other) {
      int flavours =
          (int)
              Stream.of("alpine", "slim", "fpm", "apache", "jre", "management", "dind")
                  .filter(word -> one.contains(word) == other.contains(word))
                  .count();
      boolean major = one.split("[.-]", 2)[0].equals(other.split("[.-]", 2)[0]);
      int prefix =
          (other.replace('-', '.') + ".").startsWith(one.replace('-', '.') + ".")
              ? one.length()
              : 0;
      return 100 * flavours + prefix + (major ? 1 : 0);
    }
  }

  /** Lazy holder of the unparsed lines of each repository. */
  private static final class Resource {
    private static final SortedMap<String, List<String>> LINES = read();

    private static SortedMap<String, List<String>> read() {
      try (InputStream in = CatalogEntry.class.getResourceAsStream("images.txt")) {
        var blocks = new TreeMap<String, List<String>>();
        for (String block :
            new String(in.readAllBytes(), StandardCharsets.UTF_8).split("\r?\n\r?\n", -1)) {
          List<String> lines = block.lines().toList();
          if (!block.startsWith("#")) {
            blocks.put(lines.getFirst(), lines.subList(1, lines.size()));
          }
        }
        return Collections.unmodifiableSortedMap(blocks);
      } catch (IOException unreadable) {
        throw new UncheckedIOException(unreadable);
      }
    }
  }

  /** Returns the names of the well-known repositories, sorted. */
  public static Set<String> repositories() {
    return Resource.LINES.keySet();
  }

  /** Returns the facts for the most similar tag; empty if the repository is not well known. */
  public static Optional<CatalogEntry> of(ImageName name) {
    if (PARSED.size() >= MAX_PARSED) {
      PARSED.clear();
    }
    return Optional.ofNullable(Resource.LINES.get(name.repository()))
        .map(lines -> PARSED.computeIfAbsent(name.tagged(), _ -> parse(lines, name.tag())));
  }

  /**
   * Returns the variables of which the real entrypoint needs one to initialize its data, the usual
   * one first. Empty if it needs none, or if the arguments run something other than its server.
   */
  public static List<String> requiredVariables(ImageName name, List<String> arguments) {
    List<String> command =
        of(name).map(entry -> List.copyOf(entry.config.process().getArgsList())).orElse(List.of());
    boolean serves =
        arguments.isEmpty()
            || arguments.getFirst().startsWith("-")
            || command.contains(arguments.getFirst());
    if (!serves || arguments.stream().anyMatch(word -> word.matches("--help|--version|-V"))) {
      return List.of();
    }
    return values(Resource.LINES.getOrDefault(name.repository(), List.of()), "requires")
        .flatMap(names -> ((List<?>) names).stream())
        .map(String::valueOf)
        .toList();
  }

  private static CatalogEntry parse(List<String> lines, String tag) {
    Variant variant =
        values(lines, "variant")
            .map(Variant::parse)
            .reduce((best, next) -> next.similarity(tag) > best.similarity(tag) ? next : best)
            .orElseThrow();
    var config = new TreeMap<String, Object>();
    for (String key :
        List.of(
            "Entrypoint",
            "Cmd",
            "ExposedPorts",
            "Volumes",
            "User",
            "WorkingDir",
            "StopSignal",
            "Env",
            "Healthcheck")) {
      boolean isSet = key.equals("ExposedPorts") || key.equals("Volumes");
      Stream.concat(values(lines, key + "@" + variant.tags().getFirst()), values(lines, key))
          .findFirst()
          .ifPresent(value -> config.put(key, isSet ? ImageDocuments.set((List<?>) value) : value));
    }
    return new CatalogEntry(
        ImageDocuments.readConfig(config).withDefaultPath(),
        variant,
        values(lines, "prints").map(String::valueOf).toList());
  }

  private static Stream<Object> values(List<String> lines, String key) {
    return lines.stream()
        .filter(line -> line.startsWith(key + " "))
        .map(line -> Json.parse(line.substring(key.length())));
  }
}
