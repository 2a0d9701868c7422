package dev.swarmsim.simulator.kube.imported;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.object.TreeJson;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.base.stored.Checksum;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonException;
import dev.swarmsim.simulator.engine.imported.ImportException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/**
 * Reads and writes the text of a cluster file: JSON with one object on each line, and a checksum.
 */
final class ClusterFileFormat {
  private static final String START = "{\"format\": \"swarmsim kubernetes ";

  /**
   * The limit of format 1. Programs may read the objects of such a file, so only a larger one has
   * references in them.
   */
  private static final long MAX_PLAIN_CHARACTERS = 64 << 20;

  private ClusterFileFormat() {}

  /** Writes format 1, which older versions open too, unless the file needs a field of format 2. */
  static String write(ClusterCapture capture, StandIns standIns) {
    var unread = new TreeMap<String, String>();
    capture.unread().forEach((kind, reason) -> unread.put(kind.plural(), reason));
    boolean large = isLarge(capture);
    var text =
        new StringBuilder(
            START
                + (large || !capture.partial().isEmpty() || !standIns.equals(StandIns.NONE) ? 2 : 1)
                + "\"");
    BiConsumer<String, Object> field =
        (name, value) -> text.append(",\n\"" + name + "\": ").append(TreeJson.of(value));
    field.accept("captured", capture.captured().toString());
    field.accept("version", capture.version());
    HashKeyFields.of(capture.hidden()).forEach(field);
    field.accept("notes", capture.notes());
    field.accept("down", capture.down());
    field.accept("unread", Tree.from(unread));
    if (!capture.partial().isEmpty()) {
      var partial = new TreeMap<String, List<String>>();
      capture
          .partial()
          .forEach((kind, namespaces) -> partial.put(kind.plural(), List.copyOf(namespaces)));
      field.accept("partial", Tree.from(partial));
    }
    if (!standIns.equals(StandIns.NONE)) {
      field.accept("standIns", standIns.stored());
    }
    var lists = new TreeMap<ApiKind, List<?>>(capture.objects());
    if (large) {
      var parts = new RepeatedParts();
      lists.values().forEach(objects -> objects.forEach(parts::count));
      lists.replaceAll((_, objects) -> objects.stream().map(parts::shorten).toList());
      writeList("parts", parts.table(), text);
    }
    ImportedKinds.ALL.stream()
        .filter(lists::containsKey)
        .forEach(kind -> writeList(kind.plural(), lists.get(kind), text));
    capture.custom().write(field, (name, items) -> writeList(name, items, text));
    return Checksum.seal(text.append("\n}").toString()) + "\n";
  }

  private static boolean isLarge(ClusterCapture capture) {
    long length = 0;
    for (List<Tree> objects : capture.objects().values()) {
      for (int i = 0; i < objects.size() && length <= MAX_PLAIN_CHARACTERS; i++) {
        length += objects.get(i).toString().length();
      }
    }
    return length > MAX_PLAIN_CHARACTERS;
  }

  private static void writeList(String name, List<?> items, StringBuilder text) {
    text.append(",\n\"" + name + "\": [");
    items.forEach(item -> TreeJson.write(item, TreeJson.separate(text).append("\n  ")));
    text.append("\n]");
  }

  static ClusterFile read(String text) {
    // Another format may have another checksum.
    if (Pattern.compile(Pattern.quote(START) + "(?![12]\")\\d+\"").matcher(text).lookingAt()) {
      throw new ImportException("the format of this cluster file needs a newer swarmsim");
    } else if (Checksum.sealOf(text.strip()) != Checksum.Seal.SOUND) {
      throw new ImportException(
          "not a cluster file, or a damaged or edited one (its checksum does not match); write it"
              + " with swarmsim import");
    }
    try {
      Tree file =
          (Tree)
              Json.parseWhole(
                  text, text.startsWith(START + 1) ? new SharedTrees() : RepeatedParts.resolver());
      return new ClusterFile(text, capture(file), StandIns.of(file.tree("standIns")));
    } catch (JsonException
        | DateTimeException
        | ClassCastException
        | IndexOutOfBoundsException invalid) {
      throw new ImportException("not a cluster file; write it with swarmsim import");
    }
  }

  private static ClusterCapture capture(Tree file) {
    var objects = new TreeMap<ApiKind, List<Tree>>();
    var partial = new TreeMap<ApiKind, SortedSet<String>>();
    var unread = new TreeMap<ApiKind, String>();
    for (ApiKind kind : ImportedKinds.ALL) {
      if (file.has("partial." + kind.plural())) {
        partial.put(kind, new TreeSet<>(file.texts("partial." + kind.plural())));
      }
      if (file.has(kind.plural())) {
        objects.put(
            kind,
            file.trees(kind.plural()).stream()
                .map(object -> ClusterCollector.normal(kind, object, new TreeSet<>()))
                .toList());
      } else {
        unread.put(kind, file.text("unread." + kind.plural(), "not in the file"));
      }
    }
    return new ClusterCapture(
        Instant.parse(file.text("captured")),
        file.text("version"),
        HashKeyFields.read(file),
        objects,
        unread,
        partial,
        file.texts("down"),
        file.texts("notes"),
        CustomResources.of(file));
  }
}
