package dev.swarmsim.raft.recorded;

import dev.swarmsim.raft.storage.MemoryDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Files that a member of an earlier version left.
 *
 * @param files content by path, as in {@code raft/log-00000000000000000001.wal}
 */
record Recording(SortedMap<String, byte[]> files) {
  static final String ENTRIES = "entries";
  static final String SNAPSHOT = "snapshot";
  static final String CUT = "cut";
  static final List<String> MEMBERS =
      List.of("key-values/member-1", "key-values/member-2", "key-values/member-3");

  private static final Path ROOT = Path.of("src/test/resources/recorded/swl1-ssn1-70f2199");

  static Recording of(String name) {
    return in(ROOT.resolve(name));
  }

  static Recording in(Path directory) {
    var files = new TreeMap<String, byte[]>();
    try (Stream<Path> found = Files.walk(directory)) {
      for (Path file : found.filter(Files::isRegularFile).toList()) {
        files.put(directory.relativize(file).toString(), Files.readAllBytes(file));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new Recording(files);
  }

  MemoryDisk disk() {
    var disk = new MemoryDisk();
    files.forEach(disk::put);
    return disk;
  }

  void copyTo(Path directory) throws IOException {
    for (var file : files.entrySet()) {
      Path copy = directory.resolve(file.getKey());
      Files.createDirectories(copy.getParent());
      Files.write(copy, file.getValue());
    }
  }
}
