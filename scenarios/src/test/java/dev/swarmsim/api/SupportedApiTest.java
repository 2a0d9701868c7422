package dev.swarmsim.api;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Holds the rules of {@code api/README.md} for the list of supported types. */
class SupportedApiTest {
  private static final Path ROOT = Path.of("..");

  /** Released records that have a successor. */
  private static final Map<String, String> SUCCESSORS =
      Map.of(
          "raft.host.RaftSettings",
          "raft.host.RaftServerOptions",
          "simulator.scenario.Scenario",
          "simulator.scenario.ScenarioSpec",
          "simulator.scenario.ClusterPlan",
          "simulator.scenario.ClusterLayout",
          "simulator.scenario.Behaviours",
          "simulator.scenario.ContainerBehaviours");

  private static MavenModules modules;
  private static SignatureReader reader;
  private static SupportedTypes supported;

  @BeforeAll
  static void read() throws IOException {
    modules = MavenModules.of(ROOT);
    reader = SignatureReader.of(modules);
    supported = SupportedTypes.of(ROOT, modules);
  }

  @Test
  void everySupportedTypeIsPublic() {
    assertFalse(supported.names().isEmpty());
    assertNone(
        "not a public type",
        supported.names().stream().filter(name -> reader.signatures(name).isEmpty()).toList());
  }

  @Test
  void nextReleaseWouldBindNoFurtherInternalType() throws IOException {
    assertNone("see api/README.md", NextRelease.of(ROOT, ROOT.resolve("api")).problems());
  }

  @Test
  void everyPackageSaysWhatItSupports() throws IOException {
    var wrong = new ArrayList<String>();
    for (MavenModules.Module module : modules.all()) {
      Path root = module.directory().resolve("src/main/java/dev/swarmsim");
      if (!Files.exists(root)) {
        continue;
      }
      try (Stream<Path> files = Files.walk(root)) {
        for (Path file : files.filter(path -> path.endsWith("package-info.java")).toList()) {
          String paragraph =
              paragraphFor(
                  root.relativize(file.getParent())
                      .toString()
                      .replace(file.getFileSystem().getSeparator(), "."),
                  module);
          if (!oneLine(file).contains(paragraph + " */")) {
            wrong.add(ROOT.relativize(file) + " must end with: " + paragraph);
          }
        }
      }
    }

    assertNone("package introductions disagree with api/supported.txt", wrong);
  }

  @Test
  void successorIsAcceptedWhereverItsRecordIs() {
    var missing = new ArrayList<String>();
    SortedMap<String, List<Signature>> all = supportedSignatures();
    SUCCESSORS.forEach((record, successor) -> {
      assertTrue(
          all.get(record).stream().anyMatch(s -> s.text().matches(successor + " to\\w+\\(\\)")),
          record + " does not convert");
      all.forEach((type, signatures) ->
          signatures.stream()
              .filter(signature -> signature.text().matches(".*\\(.*" + record + "[,)].*"))
              .filter(signature -> !isReplaced(type, signature))
              .map(signature ->
                  new Signature(signature.modifiers(), signature.text().replace(record, successor)))
              .filter(overload -> !signatures.contains(overload))
              .forEach(overload -> missing.add(type + ": " + overload)));
    });

    assertNone("overloads are missing", missing);
  }

  /** A released record and its builder need no overloads, nor does a deprecated method. */
  private static boolean isReplaced(String type, Signature signature) {
    return SUCCESSORS.containsKey(type.replaceFirst("Builder$", ""))
        || type.endsWith(".ShrinkResult")
        || signature.text().contains("StoryLine");
  }

  private static SortedMap<String, List<Signature>> supportedSignatures() {
    var all = new TreeMap<String, List<Signature>>();
    var pending = new ArrayDeque<>(supported.names());
    while (!pending.isEmpty()) {
      String type = pending.remove();
      all.put(type, reader.signatures(type).orElseThrow());
      pending.addAll(reader.nestedIn(type));
    }
    return all;
  }

  /** Returns a source file without line breaks, and without the stars that begin comment lines. */
  private static String oneLine(Path source) throws IOException {
    return Files.readString(source).replaceAll("\\s*\n\\s*(\\*(?!/) ?)?", " ");
  }

  private static String paragraphFor(String packageName, MavenModules.Module module)
      throws IOException {
    Pattern inPackage = Pattern.compile(Pattern.quote(packageName) + "\\.\\w+");
    List<String> names =
        supported.names().stream()
            .filter(inPackage.asMatchPredicate())
            .map(name -> "{@code " + name.substring(packageName.length() + 1) + "}")
            .toList();
    if (names.isEmpty()) {
      return NextRelease.INTERNAL;
    }
    boolean whole =
        module.types().stream()
            .filter(inPackage.asMatchPredicate())
            .allMatch(type ->
                supported.contains(type.replaceFirst("OrBuilder$", ""))
                    || reader.signatures(type).isEmpty());
    return whole
        ? "<p>Supported API: all public types."
        : "<p>Supported API: %s. The other types are internal.".formatted(String.join(", ", names));
  }

  private static void assertNone(String advice, List<String> findings) {
    assertTrue(findings.isEmpty(), () -> advice + "\n" + String.join("\n", findings) + "\n");
  }
}
