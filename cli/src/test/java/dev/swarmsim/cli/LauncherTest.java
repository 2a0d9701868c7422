package dev.swarmsim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the launcher in a temporary tree, with a fake Maven and fake JDKs. */
@DisabledOnOs(OS.WINDOWS)
@Timeout(240)
class LauncherTest {
  private static final String JAVA = "bin/java";

  @TempDir private Path directory;
  private LauncherTree tree;

  @BeforeEach
  void build() throws Exception {
    tree = new LauncherTree(directory.toRealPath());
  }

  @Test
  void newestJdkIsChosen() throws Exception {
    tree.jdk("a", "25.0.1");
    Path newest = tree.jdk("b with a space", "27");
    tree.jdk("c", "26.0.1");
    tree.jdk("d", "1.8.0_402");

    assertEquals(newest, chosen());
  }

  @Test
  void jdkInTheMacLayoutIsFound() throws Exception {
    assertEquals(tree.jdk("temurin-25.jdk/Contents/Home", "25.0.1"), chosen());
  }

  @Test
  void javaHomeComesFirst() throws Exception {
    tree.jdk("newer", "26");
    Path expected = tree.jdk("../wanted", "25").normalize();
    tree.set("JAVA_HOME", expected);

    assertEquals(expected, chosen());
  }

  @Test
  void outdatedJavaHomeIsSkipped() throws Exception {
    Path fit = tree.jdk("fit", "25");
    tree.set("JAVA_HOME", tree.jdk("../old", "24.0.2").normalize());

    assertEquals(fit, chosen());
  }

  @Test
  void runtimeWithoutACompilerIsSkipped() throws Exception {
    Path fit = tree.jdk("fit", "25");
    Path runtime = tree.jdk("runtime", "26");
    Files.delete(runtime.resolve("bin/javac"));

    assertEquals(fit, chosen());
  }

  @Test
  void jdkOnThePathPrecedesSearchedDirectories() throws Exception {
    tree.jdk("newer", "26");
    Path onPath = tree.jdk("../on-path", "25").normalize();
    Files.createSymbolicLink(tree.beside("bin").resolve("java"), onPath.resolve(JAVA));

    assertEquals(onPath, chosen());
  }

  @Test
  void jdkThatOnlyMavenKnowsIsFoundDespiteAnOldJavaHome() throws Exception {
    Path hidden = tree.jdk("../the cellar/openjdk", "25").normalize();
    tree.set("JAVA_HOME", tree.jdk("old", "17.0.15"));
    tree.program("java", "echo 'Unable to locate a Java Runtime.' >&2; exit 1");
    tree.program(
        "mvn",
        """
        echo 'Apache Maven 3.10.3'
        echo "Java version: 25, vendor: Azul Systems, Inc., runtime: ${JAVA_HOME:-%s}"
        """
            .formatted(hidden));

    assertEquals(hidden, chosen());
  }

  @Test
  void jdkBehindTheShimOfAVersionManagerIsFound() throws Exception {
    Path hidden = tree.jdk("../installs/25", "25.0.1").normalize();
    tree.program("java", "echo 'Property settings:\n    java.home = " + hidden + "' >&2");

    assertEquals(hidden, chosen());
  }

  @Test
  void outdatedJdkOfMavenIsRejected() throws Exception {
    tree.program("mvn", "echo 'Java version: 17, vendor: A, runtime: " + tree.jdk("a", "17") + "'");

    assertEquals(69, tree.start("version").exitCode());
  }

  @Test
  void jdksWithTheSameDirectoryNameGetSeparateCaches() throws Exception {
    for (String version : List.of("25.0.1", "25.0.2")) {
      tree.set("JAVA_HOME", tree.jdk(version + ".jdk/Contents/Home", version));
      tree.start("version");
    }

    assertEquals(2, tree.caches().size());
  }

  @Test
  void withoutAJdkOneLineSaysWhatToDo() throws Exception {
    var result = tree.start("version");

    assertEquals(69, result.exitCode());
    assertEquals(
        "swarmsim: needs a JDK of 25 or newer and found none; install one or set JAVA_HOME to it\n",
        result.err());
    assertEquals(0, tree.builds());
  }

  @Test
  void onlyTheFirstStartBuilds() throws Exception {
    Path jdk = tree.jdk("fit", "25");

    var first = tree.start("run", "a file.yaml");
    var second = tree.start("run", "a file.yaml");

    assertTrue(first.err().startsWith("swarmsim: building (first use):"), first.err());
    assertEquals("", second.err());
    assertEquals(1, tree.builds());
    assertTrue(second.out().startsWith(jdk.resolve(JAVA) + "\n"), second.out());
    assertTrue(
        second.out().endsWith(tree.file("cli/target/swarmsim.jar") + "\nrun\na file.yaml\n"),
        second.out());
  }

  @Test
  void changedSourceTriggersABuildButAChangedTestDoesNot() throws Exception {
    tree.jdk("fit", "25");
    tree.start("version");
    FileTime later = FileTime.from(Instant.now().plusSeconds(3600));

    Path test = tree.file("raft/src/test/RaftTest.java");
    LauncherTree.write(test, "");
    Files.setLastModifiedTime(test, later);
    tree.start("version");
    assertEquals(1, tree.builds());

    for (String module : List.of("raft", "scheduler", "kubernetes", "simulator", "server", "cli")) {
      Path source = tree.file(module + "/src/main/Some.java");
      LauncherTree.write(source, "");
      Files.setLastModifiedTime(source, later);
      var changed = tree.start("version");
      assertTrue(changed.err().startsWith("swarmsim: building (sources changed):"), module);
      Files.delete(source);
    }
  }

  @Test
  void launcherWorksThroughASymlink() throws Exception {
    tree.jdk("fit", "25");
    Path near = Files.createSymbolicLink(tree.beside("near"), Path.of("my tools", "swarmsim"));
    Path far = Files.createSymbolicLink(tree.beside("bin").resolve("swarmsim"), near);

    var result = tree.start(far, "version");

    assertEquals(0, result.exitCode());
    assertTrue(
        result.out().contains(tree.file("cli/target/swarmsim.jar").toString()), result.out());
    assertTrue(result.out().contains("-Dswarmsim.command=swarmsim\n"), result.out());
    assertTrue(tree.start(near, "version").out().contains("-Dswarmsim.command=" + near));
  }

  @Test
  void searchGetsOtherCompilerOptionsThanARun() throws Exception {
    tree.jdk("fit", "25");
    tree.start("version");
    LauncherTree.write(tree.caches().getFirst(), "classes");
    tree.set("SWARMSIM_JVM", "-XX:MaxInlineLevel=15");

    String search = tree.start("fuzz").out();
    String run = tree.start("run").out();

    assertFalse(search.contains("-XX:TieredStopAtLevel=1"), search);
    assertTrue(search.contains("-XX:MaxInlineLevel=8"), search);
    assertTrue(search.indexOf("Level=8") < search.indexOf("Level=15"), "the last one counts");
    assertTrue(search.contains("-XX:-AOTReplayTraining"), search);
    assertFalse(run.contains("-XX:-AOTReplayTraining"), run);
    assertTrue(run.contains("-XX:TieredStopAtLevel=1"), run);
    assertFalse(run.contains("-XX:MaxInlineLevel=8"), run);
  }

  @Test
  void campaignWithSeedsBeginsWithoutTheOptimisingCompiler() throws Exception {
    tree.jdk("fit", "25");

    String first = tree.start("fuzz", "drain", "--seeds", "1..100").out();
    String timed = tree.start("fuzz", "--seeds", "1..100", "--time", "1m").out();
    tree.set("SWARMSIM_LONG_SEARCH", "1");
    String again = tree.start("fuzz", "drain", "--seeds", "1..100").out();

    for (String option : List.of("-XX:TieredStopAtLevel=1", "-Dswarmsim.launcher=")) {
      assertTrue(first.contains(option), first);
      assertFalse(timed.contains(option), timed);
      assertFalse(again.contains(option), again);
    }
  }

  @Test
  void usersJvmOptionsReplaceThoseThatConflict() throws Exception {
    tree.jdk("fit", "25");
    tree.start("version");
    LauncherTree.write(tree.caches().getFirst(), "classes");
    String usual = tree.start("version").out();
    tree.set("SWARMSIM_JVM", "-XX:+UseG1GC -Xshare:off");
    String changed = tree.start("version").out();

    for (String option : List.of("-XX:+UseSerialGC", "-XX:AOTCache=")) {
      assertTrue(usual.contains(option), usual);
      assertFalse(changed.contains(option), changed);
    }
  }

  @Test
  void failedBuildShowsCompilerErrorsOnce() throws Exception {
    tree.jdk("fit", "25");
    tree.maven(
        """
        for i in 1 2; do echo '[ERROR] /home/of/Raft.java:[3,5] cannot find symbol'; done
        echo '[ERROR]   symbol:   class Term'
        echo '[ERROR] -> [Help 1]'
        echo '[ERROR]   mvn <args> -rf :raft'
        exit 1
        """);

    var result = tree.start("version");

    assertEquals(70, result.exitCode());
    assertEquals(
        """
        swarmsim: building (first use):
        [ERROR] /home/of/Raft.java:[3,5] cannot find symbol
        [ERROR]   symbol:   class Term
        swarmsim: the build failed; all of it is in %s
        """
            .formatted(tree.file("cli/target/build.log")),
        result.err());
    assertFalse(Files.exists(tree.lock()));
  }

  @Test
  void buildFailureWithoutCompilerErrorsShowsTheEndOfTheLog() throws Exception {
    tree.jdk("fit", "25");
    tree.maven("echo '[ERROR] no route to the repository'; exit 1");

    var result = tree.start("version");

    assertEquals(70, result.exitCode());
    assertTrue(result.err().contains("\n[ERROR] no route to the repository\n"), result.err());
  }

  @Test
  void concurrentStartWaitsForTheRunningBuild() throws Exception {
    tree.jdk("fit", "25");
    lockHeldBy(ProcessHandle.current().pid());

    Process waiting = tree.begin(tree.launcher(), "version");
    String output = firstError(waiting);
    LauncherTree.write(tree.file("cli/target/swarmsim.jar"), "");
    LauncherTree.write(tree.file("cli/target/built"), "");
    Files.delete(tree.lock().resolve("holder"));
    Files.delete(tree.lock());
    var result = LauncherTree.end(waiting);

    assertEquals(
        "swarmsim: another start is building; waiting for it (its lock: " + tree.lock() + ")",
        output);
    assertEquals(0, result.exitCode());
    assertEquals(0, tree.builds());
    assertFalse(Files.exists(tree.lock()));
  }

  @Test
  void lockOfADeadProcessIsRemoved() throws Exception {
    tree.jdk("fit", "25");
    Process gone = new ProcessBuilder("true").start();
    gone.waitFor();
    lockHeldBy(gone.pid());

    var result = tree.start("version");

    assertEquals(0, result.exitCode());
    assertEquals(1, tree.builds());
    assertFalse(Files.exists(tree.lock()));
  }

  private Path chosen() throws Exception {
    tree.set("SWARMSIM_PRINT_JDK", "1");
    var result = tree.start("version");
    assertEquals("", result.err());
    assertEquals(0, tree.builds());
    return Path.of(result.out().stripTrailing());
  }

  private void lockHeldBy(long process) throws Exception {
    Process uname = new ProcessBuilder("uname", "-n").start();
    String machine = LauncherTree.end(uname).out();
    LauncherTree.write(tree.lock().resolve("holder"), process + " " + machine);
  }

  private static String firstError(Process process) throws Exception {
    var reader =
        new BufferedReader(
            new InputStreamReader(process.getErrorStream(), StandardCharsets.UTF_8), 128);
    return reader.readLine();
  }
}
