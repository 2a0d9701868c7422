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
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** The examples of the last release's manual, unchanged, against today's testkit. */
@Tag("every-sample")
class ReleasedExamplesTest {
  private static final Path EXAMPLES = Path.of("../api/examples");

  @TempDir private Path classes;

  @ParameterizedTest
  @ValueSource(strings = {".", "clients", "raft"})
  void examplesCompile(String project) throws IOException {
    compile(project);
  }

  @ParameterizedTest
  @ValueSource(strings = {".", "clients", "raft"})
  @Tag("slow")
  void examplesPass(String project) throws IOException, ClassNotFoundException {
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
  private List<String> compile(String project) throws IOException {
    var arguments = new ArrayList<>(List.of("-proc:none", "-d", classes.toString()));
    var names = new ArrayList<String>();
    List<Path> sources;
    try (Stream<Path> files = Files.list(EXAMPLES.resolve(project))) {
      sources = files.filter(file -> file.toString().endsWith(".java")).sorted().toList();
    }
    for (Path file : sources) {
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
