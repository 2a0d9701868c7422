package dev.swarmsim.simulator.base.archive;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ArchiveFilesTest {
  private static final List<String> CONTENTS = List.of("replicas: 3", "cpu: 8");
  private static final int SECOND_HEADER = 1024;

  @TempDir private Path directory;

  private static byte[] tar() {
    return FileContent.bytes(
        Tar.write(new TreeMap<>(Map.of("/a", CONTENTS.get(0), "/b", CONTENTS.get(1)))));
  }

  private static byte[] zip() throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var zip = new ZipOutputStream(bytes)) {
      zip.setLevel(0);
      for (String content : CONTENTS) {
        zip.putNextEntry(new ZipEntry("file" + content.length()));
        zip.write(content.getBytes(UTF_8));
      }
    }
    return bytes.toByteArray();
  }

  /** Returns the tar archive in two members, of which the first ends between two files. */
  private static byte[] compressed(String format) throws IOException {
    byte[] tar = tar();
    var bytes = new ByteArrayOutputStream();
    for (byte[] part :
        List.of(
            Arrays.copyOf(tar, SECOND_HEADER),
            Arrays.copyOfRange(tar, SECOND_HEADER, tar.length))) {
      try (OutputStream out =
          format.equals("gzip")
              ? new GZIPOutputStream(bytes)
              : new BZip2CompressorOutputStream(bytes, 1)) {
        out.write(part);
      }
    }
    return bytes.toByteArray();
  }

  private static byte[] archive(String format) throws IOException {
    return switch (format) {
      case "tar" -> tar();
      case "zip" -> zip();
      default -> compressed(format);
    };
  }

  private List<String> read(byte[] archive) throws IOException {
    Path file = Files.write(directory.resolve("archive"), archive);
    var contents = new ArrayList<String>();
    ArchiveFiles.read(
        file, (_, _, content) -> contents.add(new String(content.readAllBytes(), UTF_8)));
    return contents;
  }

  private Optional<List<String>> readUnlessRejected(byte[] archive) {
    try {
      return Optional.of(read(archive));
    } catch (IOException | IllegalArgumentException rejected) {
      return Optional.empty();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"tar", "zip", "gzip", "bzip2"})
  void intactArchiveMayBePaddedWithZeros(String format) throws IOException {
    byte[] archive = archive(format);

    assertEquals(CONTENTS, read(archive));
    assertEquals(CONTENTS, read(Arrays.copyOf(archive, 10_240)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"zip", "gzip", "bzip2"})
  void noFlippedBitChangesTheContents(String format) throws IOException {
    byte[] archive = archive(format);
    for (int bit = 0; bit < archive.length * 8; bit++) {
      byte[] damaged = archive.clone();
      damaged[bit / 8] ^= (byte) (1 << (bit % 8));

      assertEquals(CONTENTS, readUnlessRejected(damaged).orElse(CONTENTS), "bit " + bit);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"tar", "zip", "gzip", "bzip2"})
  void archiveThatIsCutOffAnywhereIsRejected(String format) throws IOException {
    byte[] archive = archive(format);
    // The first of tar's two empty blocks is enough.
    int needed = format.equals("tar") ? archive.length - 512 : archive.length;
    for (int length = 0; length < needed; length++) {
      assertEquals(
          Optional.empty(), readUnlessRejected(Arrays.copyOf(archive, length)), length + " bytes");
    }
  }

  @ParameterizedTest
  @ValueSource(bytes = {14, 20, 93, 95})
  void zipWithLzmaZstdOrXzIsUnsupported(byte method) throws IOException {
    byte[] zip = zip();
    // Without the flag for a trailing CRC, the library trusts the method.
    zip[6] = 0;
    zip[8] = method;

    assertThrows(UnsupportedInputException.class, () -> read(zip));
  }

  @Test
  void zipInsideGzipIsUnsupported() throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var gzip = new GZIPOutputStream(bytes)) {
      gzip.write(zip());
    }

    assertThrows(UnsupportedInputException.class, () -> read(bytes.toByteArray()));
  }

  @Test
  void tarWithAChangedHeaderIsRejected() {
    byte[] tar = tar();
    tar[SECOND_HEADER] = 'c';

    assertEquals(
        "the checksum of the header of c is wrong",
        assertThrows(IOException.class, () -> read(tar)).getMessage());
  }

  @Test
  void erasedHeaderDoesNotEndATar() {
    byte[] tar = tar();
    Arrays.fill(tar, SECOND_HEADER, SECOND_HEADER + 512, (byte) 0);

    assertThrows(IOException.class, () -> read(tar));
  }
}
