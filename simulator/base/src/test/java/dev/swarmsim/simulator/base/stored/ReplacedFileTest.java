package dev.swarmsim.simulator.base.stored;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(OS.WINDOWS)
class ReplacedFileTest {
  @TempDir private Path directory;

  private static void write(Path path, boolean commit) throws IOException {
    try (var file = ReplacedFile.open(path, false)) {
      file.write('n');
      if (commit) {
        file.commit();
      }
    }
  }

  @Test
  void unfinishedFileLeavesOnlyTheOldOne() throws IOException {
    Path old = Files.writeString(directory.resolve("report"), "old");

    write(old, false);
    write(directory.resolve("other"), false);

    assertEquals("old", Files.readString(old));
    try (Stream<Path> files = Files.list(directory)) {
      assertEquals(List.of(old), files.toList());
    }
  }

  @Test
  void linkAndThePermissionsOfItsTargetStay() throws IOException {
    Path old = Files.writeString(directory.resolve("report"), "old");
    var permissions = PosixFilePermissions.fromString("rw-rw--w-");
    Files.setPosixFilePermissions(old, permissions);
    Path link = Files.createSymbolicLink(directory.resolve("link"), old.getFileName());

    write(link, true);

    assertTrue(Files.isSymbolicLink(link));
    assertEquals("n", Files.readString(old));
    assertEquals(permissions, Files.getPosixFilePermissions(old));
  }

  @Test
  void privateFileDropsThePermissionsOfTheOldOne() throws IOException {
    Path old = Files.writeString(directory.resolve("key"), "old");

    ReplacedFile.write(old, true, "new");

    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(old)));
  }

  @Test
  void newFileHasTheUsualPermissions() throws IOException {
    Path usual = Files.createFile(directory.resolve("usual"));

    ReplacedFile.write(directory.resolve("report"), false, "new");

    assertEquals(
        Files.getPosixFilePermissions(usual),
        Files.getPosixFilePermissions(directory.resolve("report")));
  }

  @Test
  void linkMayNameAFileThatDoesNotExistYet() throws IOException {
    write(Files.createSymbolicLink(directory.resolve("link"), Path.of("report")), true);

    assertEquals("n", Files.readString(directory.resolve("report")));
  }
}
