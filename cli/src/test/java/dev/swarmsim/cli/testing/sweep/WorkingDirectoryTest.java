package dev.swarmsim.cli.testing.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WorkingDirectoryTest {
  @TempDir private Path temporary;
  private Path directory;

  @BeforeEach
  void createDirectory() throws IOException {
    directory = Files.createDirectories(temporary.resolve("project/app")).toRealPath();
  }

  private Path write(String name) throws IOException {
    Path file = directory.resolve(name).normalize();
    Files.createDirectories(file.getParent());
    return Files.writeString(file, "old");
  }

  private void exceedBudgetIn(String name) throws IOException {
    for (int i = 0; i <= CopyPlan.MAX_ENTRIES; i++) {
      write(name + "/" + i);
    }
  }

  private WorkingDirectory forCommand(String... command) {
    return new WorkingDirectory(directory, List.of(command), false);
  }

  /** The runs lie inside the directory, as with {@code --out .}. */
  private Path newRun() throws IOException {
    return Files.createTempDirectory(directory, "swarmsim-trial-");
  }

  private static void assertChanged(String names, WorkingDirectory working) {
    assertTrue(working.notes().getFirst().endsWith(": " + names), working.notes().toString());
  }

  @Test
  void changeSurvivesARestartButReachesNoOtherRun() throws IOException {
    write("state");
    WorkingDirectory working = forCommand();
    Path run = newRun();

    Files.writeString(working.prepare(run).resolve("state"), "changed");

    assertEquals("changed", Files.readString(working.prepare(run).resolve("state")));
    assertEquals("old", Files.readString(working.prepare(newRun()).resolve("state")));
    assertEquals(List.of(), working.notes());
  }

  @Test
  void copyKeepsModesAndTimesButCanBeDeleted() throws IOException {
    Path tool = write("bin/tool");
    var readOnly = PosixFilePermissions.fromString("r-xr-x---");
    for (Path path : List.of(tool, tool.getParent())) {
      Files.setPosixFilePermissions(path, readOnly);
      Files.setLastModifiedTime(path, FileTime.fromMillis(1_000));
    }

    Path bin = forCommand().prepare(newRun()).resolve("bin");

    assertEquals(readOnly, Files.getPosixFilePermissions(bin.resolve("tool")));
    assertEquals("rwxr-x---", PosixFilePermissions.toString(Files.getPosixFilePermissions(bin)));
    assertEquals(1_000, Files.getLastModifiedTime(bin.resolve("tool")).toMillis());
    assertEquals(1_000, Files.getLastModifiedTime(bin).toMillis());
  }

  @Test
  void absoluteLinkLeadsIntoTheCopy() throws IOException {
    Files.createSymbolicLink(directory.resolve("link"), write("state"));
    Path copy = forCommand().prepare(newRun());
    assertEquals(copy.resolve("state"), copy.resolve("link").toRealPath());
  }

  @Test
  void absoluteArgumentLeadsIntoTheCopy() throws IOException {
    Path alias = Files.createSymbolicLink(temporary.resolve("alias"), directory);
    var command = List.of(alias + "/deploy.sh", "-chdir=" + directory, directory + "2");

    assertEquals(
        List.of("/copy/deploy.sh", "-chdir=/copy", directory + "2"),
        new WorkingDirectory(alias, command, false).redirect(command, Path.of("/copy")));
  }

  @Test
  void projectAndNamedPathsAreCopiedAndOthersLinked() throws IOException {
    write("../base/a");
    write("../../named/a");
    write("../../other/a");
    Files.writeString(directory.resolve("deploy.sh"), "kubectl apply -f \"$HERE/../../named\"");

    Path copy = forCommand("./deploy.sh").prepare(newRun());

    assertTrue(Files.isDirectory(copy.resolve("../base"), LinkOption.NOFOLLOW_LINKS));
    assertTrue(Files.isDirectory(copy.resolve("../../named"), LinkOption.NOFOLLOW_LINKS));
    assertTrue(Files.isSymbolicLink(copy.resolve("../../other")));
  }

  @Test
  void stateIsCopiedEvenBesideLargeFiles() throws IOException {
    exceedBudgetIn("infra/.terraform/modules");
    write("infra/.terraform/terraform.tfstate");
    Files.write(write("infra/.terraform/provider"), new byte[(CopyPlan.MAX_MEBIBYTES << 20) + 1]);
    WorkingDirectory working = forCommand();

    Path copy = working.prepare(newRun()).resolve("infra/.terraform");
    Files.writeString(copy.resolve("terraform.tfstate"), "changed");

    assertTrue(Files.isSymbolicLink(copy.resolve("modules")));
    assertTrue(Files.isSymbolicLink(copy.resolve("provider")));
    assertEquals(List.of(), working.notes());
  }

  @Test
  void changeInASharedDirectoryIsNamed() throws IOException {
    exceedBudgetIn("node_modules");
    WorkingDirectory working = forCommand("node_modules/1");

    Files.writeString(working.prepare(newRun()).resolve("node_modules/1"), "changed");

    assertChanged("node_modules/1", working);
  }

  @Test
  void changeOutsideTheProjectIsNamed() throws IOException {
    Path linked = write("../../linked");
    Files.createSymbolicLink(directory.resolve("link"), linked);
    Path named = linked.resolveSibling("named");
    WorkingDirectory working = forCommand("--state=" + named);

    Files.writeString(linked, "changed");
    Files.createFile(named);

    assertChanged(linked + ", " + named, working);
  }

  @Test
  void createdAndDeletedFilesAreNamedInPlace() throws IOException {
    write("a");
    var working = new WorkingDirectory(directory, List.of(), true);

    Files.move(working.prepare(newRun()).resolve("a"), directory.resolve("b"));

    assertChanged("a, b", working);
  }

  @Test
  void snapshotAtItsLimitLeavesOutDependenciesFirst() throws IOException {
    Path dependencies = write("node_modules/a").getParent();
    write("src/a");

    var snapshot = new FileSnapshot(directory, List.of(), 3);

    assertEquals(Optional.of(dependencies), snapshot.firstUnread());
    assertEquals(Set.of(), snapshot.changed());
  }
}
