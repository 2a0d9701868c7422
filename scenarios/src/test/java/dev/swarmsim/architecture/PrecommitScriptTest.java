package dev.swarmsim.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code scripts/precommit} on empty modules, with scripts in the place of its tools. */
class PrecommitScriptTest {
  private static final String ENGINE =
      "simulator/engine/src/main/java/dev/swarmsim/simulator/engine/";

  @TempDir private Path root;

  @BeforeEach
  void createProject() throws IOException {
    write("scripts/precommit", Files.readString(SourceTree.root().resolve("scripts/precommit")));
    for (String tool : List.of("format", "lint", "test")) {
      write("scripts/" + tool, "#!/bin/sh\n");
    }
    write("git", "#!/bin/sh\n[ \"$3\" != diff ] || cat changes\n");
    for (String module : SourceTree.modules()) {
      createModule(module);
    }
  }

  private void createModule(String module) throws IOException {
    write(module + "/pom.xml", "");
    Files.createDirectories(root.resolve(module + "/src/test"));
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(root.resolve(name).getParent());
    assertTrue(Files.writeString(root.resolve(name), text).toFile().setExecutable(true));
  }

  private String run(int exitCode, String... changes) throws IOException, InterruptedException {
    write("changes", String.join("\n", changes) + "\n");
    var command = new ProcessBuilder("bash", root + "/scripts/precommit").redirectErrorStream(true);
    command.environment().put("PATH", root + ":" + System.getenv("PATH"));
    Process process = command.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(exitCode, process.waitFor(), output);
    return output;
  }

  /** Returns the modules that have one of the files for which Maven's profiles look. */
  private List<String> marked(String mark) {
    return SourceTree.modules().stream()
        .filter(module -> Files.exists(root.resolve(module + "/target/" + mark)))
        .sorted()
        .toList();
  }

  @Test
  void changedCodeIsAlsoTestedByTheModulesOfItsRow() throws Exception {
    run(0, "simulator/kubectl/src/main/java/KubectlApply.java");

    assertEquals(List.of("simulator/kubectl"), marked("changed"));
    assertEquals(List.of("simulator/kube", "simulator/kubectl"), marked("tested"));
  }

  @Test
  void changedTestRunsOnlyItsModuleWhateverRanBefore() throws Exception {
    run(0, ENGINE + "json/ContainerJson.java");
    run(0, "simulator/kubectl/src/test/java/KubectlLineTest.java");

    assertEquals(List.of("simulator/kubectl"), marked("tested"));
  }

  @Test
  void rowOfAPackageTakesThePlaceOfItsModulesRow() throws Exception {
    run(0, ENGINE + "imported/source/Dump.java");
    List<String> alone = marked("tested");
    run(0, ENGINE + "imported/source/Dump.java", ENGINE + "json/ContainerJson.java");

    assertEquals(List.of("cli", "simulator/engine"), alone);
    assertTrue(marked("tested").containsAll(List.of("cli", "server")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"format", "lint", "test"})
  void failureOfAnyToolIsShownAndFailsTheCheck(String tool) throws Exception {
    write("scripts/" + tool, "#!/bin/sh\necho broken; exit 1\n");
    write("raft/src/main/java/A.java", "");

    String output = run(1, "raft/src/main/java/A.java");

    assertTrue(output.contains("broken\nprecommit FAILED"), output);
  }

  @Test
  void moduleWithoutARowIsRejected() throws Exception {
    createModule("fresh");

    assertTrue(run(2, "fresh/src/main/java/A.java").contains("fresh has no row"));
  }

  @Test
  void everyModuleHasARowThatNamesOnlyModules() throws Exception {
    run(0, SourceTree.modules().stream().map(name -> name + "/src/main/A").toArray(String[]::new));
  }

  @Test
  void everyPackageWithARowExists() throws Exception {
    String script = Files.readString(root.resolve("scripts/precommit"));
    List<MatchResult> rows =
        Pattern.compile("(?m)^([a-z/-]+) (\\w+):").matcher(script).results().toList();

    assertFalse(rows.isEmpty());
    for (MatchResult row : rows) {
      try (Stream<Path> files = Files.walk(SourceTree.root().resolve(row.group(1) + "/src/main"))) {
        assertTrue(files.anyMatch(file -> file.endsWith(row.group(2))), row.group());
      }
      run(0, "%s/src/main/java/%s/A.java".formatted(row.group(1), row.group(2)));
    }
  }
}
