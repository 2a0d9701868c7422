package dev.swarmsim.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class SourceRulesTest {
  private static final int LONGEST_FILE = 600;

  /** The commits of the releases, after which the tests name the files that they wrote. */
  private static final List<String> RELEASES =
      List.of(
          "70f2199", "6a13389", "078c7a8", "393dc52", "7c0d0f5", "38a71d5", "d5602ce", "9950b02");

  @Test
  void everyMainPackageHasAPackageInfo() {
    var silent = new TreeSet<String>();
    var introduced = new TreeSet<String>();

    for (Path source : SourceTree.javaSources()) {
      String[] parts = source.getParent().toString().split("/src/main/java/", 2);
      // The module browser adds classes to packages that belong to TeaVM.
      if (parts.length == 2 && !parts[1].startsWith("org/teavm/")) {
        (source.endsWith("package-info.java") ? introduced : silent).add(parts[1]);
      }
    }
    silent.removeAll(introduced);

    assertEquals(new TreeSet<>(), silent, "packages without a package-info");
  }

  @Test
  void sourcesContainNoTodoMarkers() throws IOException {
    List<String> marks = List.of("TO" + "DO", "FIX" + "ME", "X" + "XX");
    var found = new ArrayList<String>();

    for (Path source : SourceTree.javaSources()) {
      String text = Files.readString(source);
      for (String mark : marks) {
        if (text.contains(mark)) {
          found.add(SourceTree.root().relativize(source) + " says " + mark);
        }
      }
    }

    assertEquals(List.of(), found);
  }

  @Test
  void noSourceFileIsTooLong() throws IOException {
    var tooLong = new ArrayList<String>();

    for (Path source : SourceTree.javaSources()) {
      long lines = Files.readString(source).lines().count();
      if (lines > LONGEST_FILE) {
        tooLong.add(SourceTree.root().relativize(source) + " has " + lines + " lines");
      }
    }

    assertEquals(List.of(), tooLong);
  }

  @Test
  void slowTestsOfAReleasesFilesAreInEverySample() throws IOException {
    var sampled = new ArrayList<Path>();

    for (Path source : SourceTree.javaSources()) {
      String text = Files.readString(source);
      if (text.contains("Tag(\"slow\")")
          && RELEASES.stream().anyMatch(text::contains)
          && !text.contains("\n@Tag(\"every-sample\")")) {
        sampled.add(source.getFileName());
      }
    }

    assertEquals(List.of(), sampled, "these classes name a release; tag them every-sample");
  }

  @Test
  void coverageReportIncludesEveryModule() throws IOException {
    String report = Files.readString(Path.of("pom.xml")).split("<id>coverage</id>", -1)[1];
    var missing = new TreeSet<String>();
    for (String module : SourceTree.modules()) {
      Path directory = SourceTree.root().resolve(module);
      String pom = Files.readString(directory.resolve("pom.xml"));
      String artifact =
          pom.replaceFirst("(?s).*?</parent>.*?(<artifactId>.*?</artifactId>).*", "$1");
      if (Files.exists(directory.resolve("src/main/java")) && !report.contains(artifact)) {
        missing.add(module);
      }
    }

    assertEquals(new TreeSet<>(), missing, "add these to the profile in scenarios/pom.xml");
  }

  @Test
  void onlyPublishedClassesShareASimpleName() {
    var seen = new TreeSet<String>();

    List<String> repeated =
        SourceTree.mainSources().stream()
            .map(source -> source.getFileName().toString().replace(".java", ""))
            .filter(name -> !name.equals("package-info") && !seen.add(name))
            .sorted()
            .toList();

    assertEquals(List.of("Limits", "Member", "Verdict"), repeated);
  }
}
