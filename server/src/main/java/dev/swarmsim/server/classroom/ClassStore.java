package dev.swarmsim.server.classroom;

import dev.swarmsim.server.journal.PrivateFiles;
import dev.swarmsim.simulator.base.stored.Checksum;
import dev.swarmsim.simulator.base.stored.ReplacedFile;
import dev.swarmsim.simulator.base.stored.StoredLines;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import java.io.Closeable;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The directory in which a class survives its process. Thread-safe.
 *
 * <p>{@code class.jsonl} is a map from keys to JSON objects. Each change appends a line with a
 * checksum, without buffering, so a killed process loses none. Opening it drops the lines that were
 * replaced, and the directories in {@code swarms} that no value names as its {@code directory}.
 */
public final class ClassStore implements AutoCloseable {
  private static final String FORMAT = "swarmsim class 1";
  private static final String FILE = "class.jsonl";
  private static final String LOCK = "class.lock";
  private static final String SWARMS = "swarms";

  /** A stored JSON object. */
  record Value(Map<?, ?> fields) {
    String text(String name) {
      return fields.get(name) instanceof String text ? text : "";
    }

    long number(String name) {
      return fields.get(name) instanceof Number number ? number.longValue() : 0;
    }

    int integer(String name) {
      return Math.toIntExact(number(name));
    }

    boolean flag(String name) {
      return Boolean.TRUE.equals(fields.get(name));
    }

    List<?> list(String name) {
      return fields.get(name) instanceof List<?> list ? list : List.of();
    }
  }

  private final Optional<Path> directory;
  private final SortedMap<String, Value> values = new TreeMap<>();
  private final List<Closeable> open = new ArrayList<>();
  private OutputStream out = OutputStream.nullOutputStream();
  private volatile String problem = "";
  private boolean continued;

  private ClassStore(Optional<Path> directory) {
    this.directory = directory;
  }

  /** Returns a store that writes nothing. */
  public static ClassStore none() {
    return new ClassStore(Optional.empty());
  }

  /** Opens the class in a directory, or begins one if the directory is empty or missing. */
  public static ClassStore open(Path directory) throws ClassStoreException {
    var store = new ClassStore(Optional.of(directory));
    try {
      store.lock(directory);
      if (Files.exists(directory.resolve(FILE))) {
        store.read(directory.resolve(FILE));
        store.continued = true;
      }
      store.rewrite(directory);
      store.deleteUnusedSwarms();
      return store;
    } catch (IOException unusable) {
      store.close();
      throw new ClassStoreException(
          "cannot store the class in \"%s\": %s; choose another directory"
              .formatted(directory, reason(unusable)));
    } catch (ClassStoreException unusable) {
      store.close();
      throw unusable;
    }
  }

  private void lock(Path root) throws IOException, ClassStoreException {
    PrivateFiles.createDirectories(root);
    if (!Files.exists(root.resolve(FILE)) && !Files.exists(root.resolve(LOCK))) {
      try (Stream<Path> files = Files.list(root)) {
        if (files.findAny().isPresent()) {
          throw new ClassStoreException(
              "\"%s\" has other files and no class; choose an empty or new directory"
                  .formatted(root));
        }
      }
    }
    FileChannel channel =
        FileChannel.open(root.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    open.add(channel);
    if (!tryLock(channel)) {
      throw new ClassStoreException(
          "the class in \"%s\" is being served; stop that server first".formatted(root));
    }
  }

  private static boolean tryLock(FileChannel channel) throws IOException {
    try {
      return channel.tryLock() != null;
    } catch (OverlappingFileLockException ours) {
      return false;
    }
  }

  private void read(Path file) throws IOException, ClassStoreException {
    try (StoredLines lines = StoredLines.open(file)) {
      String format =
          lines.next().flatMap(ClassStore::parse).map(line -> line.text("format")).orElse("");
      if (!format.equals(FORMAT)) {
        throw new ClassStoreException(
            "%s:1: expected the format \"%s\"%s"
                .formatted(
                    file,
                    FORMAT,
                    format.isEmpty()
                        ? "; restore the file from a copy, or choose another directory"
                        : ", not \"" + format + "\"; use the version of swarmsim that wrote it"));
      }
      for (var line = lines.next(); line.isPresent(); line = lines.next()) {
        Optional<Value> change = parse(line.get());
        if (change.isPresent()) {
          apply(change.get());
        } else if (line.get().state() != StoredLines.State.CUT_OFF) {
          throw new ClassStoreException(
              "%s:%d: the line is damaged; delete it to continue without that change"
                  .formatted(file, line.get().number()));
        }
      }
    }
  }

  private static Optional<Value> parse(StoredLines.Line line) {
    return Checksum.sealOf(line.text()) == Checksum.Seal.SOUND
            && Json.parseWhole(line.text()) instanceof Map<?, ?> fields
        ? Optional.of(new Value(fields))
        : Optional.empty();
  }

  private void apply(Value change) {
    if (change.fields().get("value") instanceof Map<?, ?> fields) {
      values.put(change.text("key"), new Value(fields));
    } else {
      values.remove(change.text("key"));
    }
  }

  /** Writes the present values to a file that only its owner can read, because of the tokens. */
  private void rewrite(Path root) throws IOException {
    try (var file = ReplacedFile.open(root.resolve(FILE), true)) {
      out = file;
      write(new JsonObject().put("format", FORMAT));
      for (Map.Entry<String, Value> entry : values.entrySet()) {
        write(new JsonObject().put("key", entry.getKey()).put("value", entry.getValue().fields()));
      }
      file.commit();
    }
    out = new FileOutputStream(root.resolve(FILE).toFile(), true);
    open.addFirst(out);
  }

  private void deleteUnusedSwarms() throws IOException {
    Set<String> used =
        values.values().stream().map(value -> value.text("directory")).collect(Collectors.toSet());
    try (Stream<Path> all = Files.list(PrivateFiles.createDirectories(swarmDirectory("")))) {
      all.filter(swarm -> !used.contains(swarm.getFileName().toString()))
          .toList()
          .forEach(this::delete);
    }
  }

  /** Returns whether the directory had a class when it was opened. */
  public boolean isContinued() {
    return continued;
  }

  /** Returns the directory; empty if nothing is stored. */
  Optional<Path> directory() {
    return directory;
  }

  /** Returns the directory of a swarm's journals. Only for a store with a directory. */
  Path swarmDirectory(String name) {
    return directory.orElseThrow().resolve(SWARMS).resolve(name);
  }

  synchronized Optional<Value> get(String key) {
    return Optional.ofNullable(values.get(key));
  }

  /** Returns the values whose keys begin with a word. */
  synchronized List<Value> all(String word) {
    return List.copyOf(values.subMap(word + " ", word + "!").values());
  }

  /** Returns the secret of this name, which is created at the first call. */
  synchronized String secret(String name) {
    String key = "secret " + name;
    String secret = get(key).map(value -> value.text("token")).orElseGet(AccessCodes::token);
    put(key, new JsonObject().put("token", secret));
    return secret;
  }

  synchronized void put(String key, JsonObject value) {
    var stored = new Value(value.build());
    if (directory.isPresent() && !stored.equals(values.put(key, stored))) {
      append(new JsonObject().put("key", key).put("value", stored.fields()));
    }
  }

  synchronized void remove(String key) {
    if (values.remove(key) != null) {
      append(new JsonObject().put("key", key));
    }
  }

  /** A full disk ends the storing, but not the class. No line may follow an incomplete one. */
  private void append(JsonObject line) {
    try {
      write(line);
    } catch (IOException unwritable) {
      out = OutputStream.nullOutputStream();
      failed(unwritable);
    }
  }

  private void write(JsonObject line) throws IOException {
    out.write((Checksum.seal(Json.compact(line.build())) + "\n").getBytes(StandardCharsets.UTF_8));
  }

  /** Deletes a directory of journals, unless the stored values may still name it. */
  void delete(Path tree) {
    if (problem.isEmpty() && Files.exists(tree)) {
      try (Stream<Path> files = Files.walk(tree)) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.deleteIfExists(file);
        }
      } catch (IOException | UncheckedIOException inUse) {
        // The next start deletes it, because no value names it.
      }
    }
  }

  /** Notes that a part of the class could not be written. */
  void failed(IOException cause) {
    problem =
        "The class is no longer stored completely: " + reason(cause) + ". Download the results.";
  }

  /** Returns why the stored class is incomplete; empty if it is complete. */
  public String problem() {
    return problem;
  }

  private static String reason(IOException failure) {
    return switch (failure) {
      case AccessDeniedException denied -> "permission denied";
      case FileAlreadyExistsException file -> "it is not a directory";
      default -> String.valueOf(failure.getMessage());
    };
  }

  @Override
  public synchronized void close() {
    out = OutputStream.nullOutputStream();
    for (Closeable file : open) {
      try {
        file.close();
      } catch (IOException unwritable) {
        // Nothing is lost: there is no buffer.
      }
    }
  }
}
