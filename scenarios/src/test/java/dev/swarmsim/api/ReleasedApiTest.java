package dev.swarmsim.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares today's classes with the signatures in {@code api/released}. */
class ReleasedApiTest {
  private static final Path ROOT = Path.of("..");

  /**
   * Records that gained components between the first two releases. Neither shape can be restored
   * without breaking the other, so the second holds. The old constructors and accessors still
   * exist.
   */
  private static final Pattern GREW_BEFORE_THE_RULE =
      Pattern.compile(
          "70f2199: \\S+\\.(RaftConfig|http\\.Limits|NodeGroup|NodePlan) lost or changed:"
              + " record\\(.*");

  @Test
  void everyReleasedSignatureStillHolds() throws IOException {
    MavenModules modules = MavenModules.of(ROOT);
    var compatibility =
        new Compatibility(modules, SignatureReader.of(modules), type -> mayGrow(type, modules));
    List<Release> releases = Release.in(ROOT.resolve("api"));
    var breaks = new ArrayList<String>();

    for (Release release : releases) {
      compatibility.breaks(release).forEach(problem -> breaks.add(release.name() + ": " + problem));
    }

    breaks.removeIf(GREW_BEFORE_THE_RULE.asMatchPredicate());
    assertFalse(releases.isEmpty());
    assertTrue(
        breaks.isEmpty(),
        () ->
            "programs written against a release would break; see api/README.md\n"
                + String.join("\n", breaks)
                + "\n");
  }

  @Test
  void everyRecordedReleaseIsListed() throws IOException {
    Path api = ROOT.resolve("api");
    try (Stream<Path> files = Files.list(api.resolve("released"))) {
      assertEquals(
          files.sorted().toList(),
          Release.in(api).stream()
              .map(release -> Release.file(api, release.name()))
              .sorted()
              .toList());
    }
  }

  /** Protobuf's enums grow by its own rules; other types must say so in their Javadoc. */
  private static boolean mayGrow(String type, MavenModules modules) {
    var declared =
        Pattern.compile(
            "needs a default((?!\\*/).)*\\*/[^{;]*(enum|interface|class) %s\\b"
                .formatted(type.substring(type.lastIndexOf('.') + 1)));
    return modules
        .source(type)
        .map(source -> declared.matcher(oneLine(source)).find())
        .orElse(true);
  }

  /** Returns a source file without line breaks, and without the stars that begin comment lines. */
  static String oneLine(Path source) {
    try {
      return Files.readString(source).replaceAll("\\s*\n\\s*(\\*(?!/) ?)?", " ");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
