package dev.swarmsim.simulator.base.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TarTest {
  private static SortedMap<String, String> tree(String path, String content) {
    return new TreeMap<>(Map.of(path, content));
  }

  @Test
  void everyKindOfContentSurvivesAnArchive() {
    SortedMap<String, String> files = tree("/text", "größer\r\n");
    files.put("/binary", FileContent.of(new byte[] {0, -1, -2}));
    files.put("/large", FileContent.of(new byte[2 << 20]));
    files.put("/link", FileContent.link("../text"));
    files.put("/omitted", FileContent.omitted(5_000_000_000L, FileContent.digest("")));
    files.put("/" + "ü".repeat(200) + "/", "");
    assertEquals(files, Tar.read(Tar.write(files), ArchiveBudget.IMAGES));
  }

  /** Image ids and so trace hashes depend on these bytes. */
  @Test
  void archiveHasTheSameDigestEverywhere() {
    assertEquals(
        "sha256:8a249980ae2eb17452ad902e08a1c355ca3256a048ad471cb9e9c9ebdedb6a39",
        FileContent.digest(Tar.write(tree("/" + "a".repeat(120), "b"))));
  }

  @Test
  void largestFilesLoseTheirContentFirst() {
    SortedMap<String, String> files = tree("/a", "a".repeat(900));
    files.put("/b", "b".repeat(200));
    files.put("/c", "c".repeat(5000));
    SortedMap<String, String> read = Tar.read(Tar.write(files), new ArchiveBudget(1000, 1000));
    assertEquals(
        List.of(true, false, true), read.values().stream().map(FileContent::isOmitted).toList());
    assertEquals(FileTrees.digest(files), FileTrees.digest(read));
    assertEquals(6100, FileTrees.sizeBytes(read));
  }

  @Test
  void pathsStayBelowTheRoot() {
    assertEquals(tree("/x", "1"), Tar.read(Tar.write(tree("/../../x", "1")), ArchiveBudget.FILES));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 511, 600, 1600})
  void truncatedArchiveIsRejected(int length) {
    SortedMap<String, String> files = tree("/a", "a".repeat(1000));
    files.put("/b", "b");
    String cut = FileContent.of(Arrays.copyOf(FileContent.bytes(Tar.write(files)), length));
    assertEquals(
        "Error processing tar file(exit status 1): unexpected EOF",
        assertThrows(ArchiveException.class, () -> Tar.read(cut, ArchiveBudget.FILES))
            .getMessage());
  }
}
