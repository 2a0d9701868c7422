package dev.swarmsim.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/**
 * The examples of each release's manual, unchanged, against today's testkit and its dependencies.
 */
@Tag("every-sample")
class ReleasedExamplesTest {
  private static final Path EXAMPLES = Path.of("../api/examples");

  @TempDir private Path classes;

  /** Returns the sources of each project, and only once if projects differ only in their pom. */
  static List<List<String>> projects() throws IOException {
    var projects = new ArrayList<List<String>>();
    try (Stream<Path> releases = Files.list(EXAMPLES)) {
      for (Path release : releases.sorted().toList()) {
        for (String line : Files.readAllLines(release.resolve("projects.txt"))) {
          projects.add(
              Stream.of(line.split(" ", -1)).filter(file -> file.endsWith(".java")).toList());
        }
      }
    }
    return projects.stream().distinct().toList();
  }

  @ParameterizedTest
  @MethodSource("projects")
  void examplesCompile(List<String> project) throws IOException {
    compile(project);
  }

  @ParameterizedTest
  @MethodSource("projects")
  @Tag("slow")
  void examplesPass(List<String> project) throws IOException, ClassNotFoundException {
    List<String> tests = compile(project).stream().filter(name -> name.endsWith("Test")).toList();
    assertNotEquals(List.of(), tests);
    try (var loader =
        new URLClassLoader(new URL[] {classes.toUri().toURL()}, getClass().getClassLoader())) {
      for (String name : tests) {
        var listener = new SummaryGeneratingListener();

        LauncherFactory.create()
            .execute(
                LauncherDiscoveryRequestBuilder.request()
                    .selectors(DiscoverySelectors.selectClass(loader.loadClass(name)))
                    .build(),
                listener);

        var summary = listener.getSummary();
        assertEquals(
            List.of(),
            summary.getFailures().stream()
                .map(failure -> failure.getException().toString())
                .toList(),
            name);
        assertNotEquals(0, summary.getTestsSucceededCount(), name);
      }
    }
  }

  /** Compiles a project's examples, and returns the names of their classes. */
  private List<String> compile(List<String> project) throws IOException {
    var arguments = new ArrayList<>(List.of("-proc:none", "-d", classes.toString()));
    var names = new ArrayList<String>();
    for (String source : project) {
      Path file = EXAMPLES.resolve(source);
      // fabric8 is no dependency of this build; scripts/test-library runs that example.
      if (!Files.readString(file).contains("io.fabric8")) {
        arguments.add(file.toString());
        names.add(file.getFileName().toString().replace(".java", ""));
      }
    }
    var errors = new ByteArrayOutputStream();
    int exitCode =
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, errors, arguments.toArray(String[]::new));
    assertEquals(0, exitCode, errors.toString(StandardCharsets.UTF_8));
    return names;
  }
}
