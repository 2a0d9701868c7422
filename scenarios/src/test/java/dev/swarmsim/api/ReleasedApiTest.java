package dev.swarmsim.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares today's classes with the signatures in {@code api/released}. */
class ReleasedApiTest {
  private static final Path ROOT = Path.of("..");
  private static final Path API = ROOT.resolve("api");

  /** The last release that promised new internal types, or new members of them. */
  private static final String LAST_WITH_INTERNALS = "d5602ce";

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
    var compatibility = new Compatibility(modules, SignatureReader.of(modules));
    List<Release> releases = promises();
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
    try (Stream<Path> files = Files.list(API.resolve("released"))) {
      assertEquals(
          files.sorted().toList(),
          Release.in(API).stream()
              .map(release -> Release.file(API, release.name()))
              .sorted()
              .toList());
    }
  }

  @Test
  void noLaterReleaseBindsMoreOfTheInternalTypes() throws IOException {
    List<Release> releases = Release.in(API);
    Release limit = named(LAST_WITH_INTERNALS, releases);
    Release next = NextRelease.of(ROOT, API).release();
    var later = new ArrayList<>(releases.subList(releases.indexOf(limit) + 1, releases.size()));
    later.add(next);

    for (Release release : later) {
      var supported = new SupportedTypes(release.supported());
      List<String> grown =
          release.types().keySet().stream()
              .filter(type -> !supported.contains(type))
              .filter(type -> !release.types().get(type).equals(limit.types().get(type)))
              .toList();

      assertEquals(List.of(), grown, release.name() + " promises more of these internal types");
    }
  }

  /** Returns the releases, with the growth that can no longer be undone. */
  private static List<Release> promises() throws IOException {
    List<Release> releases = Release.in(API);
    // The first two releases are older than the rule, so the Javadoc of the third speaks for them.
    // That also lets two types grow which only the second has promised.
    for (Release first : releases.subList(0, 2)) {
      first.growing().addAll(releases.get(2).growing());
      first
          .growing()
          .addAll(List.of("server.session.SessionLine", "simulator.lesson.LessonAction"));
    }
    addCasesOfNextRelease(releases, "078c7a8", "simulator.scenario.Action.Command");
    addCasesOfNextRelease(releases, "38a71d5", "simulator.cluster.reason.FactReason.Kind");
    return releases;
  }

  /**
   * Accepts the cases that a type gained without a release's permission. The next release has
   * promised them, so they cannot be removed. Any further case still breaks the promise.
   */
  private static void addCasesOfNextRelease(List<Release> releases, String name, String type) {
    Release release = named(name, releases);
    Release.Type promised = release.types().get(type);
    var signatures = new LinkedHashSet<>(promised.signatures());
    releases.get(releases.indexOf(release) + 1).types().get(type).signatures().stream()
        .filter(Signature::isCase)
        .forEach(signatures::add);
    release.types().put(type, new Release.Type(promised.artifact(), List.copyOf(signatures)));
  }

  private static Release named(String name, List<Release> releases) {
    return releases.stream().filter(one -> one.name().equals(name)).findFirst().orElseThrow();
  }
}
