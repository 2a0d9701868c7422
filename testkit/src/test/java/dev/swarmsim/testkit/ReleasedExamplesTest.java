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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** The examples of a release's manual, unchanged, against today's testkit and its dependencies. */
class ReleasedExamplesTest {
  private static final Path EXAMPLES = Path.of("../api/examples/6a13389");

  @TempDir private Path classes;

  @Test
  void examplesCompile() throws IOException {
    compile();
  }

  @Test
  @Tag("slow")
  void examplesPass() throws IOException, ClassNotFoundException {
    compile();
    try (var loader =
        new URLClassLoader(new URL[] {classes.toUri().toURL()}, getClass().getClassLoader())) {
      for (String name :
          List.of(
              "FailoverTest", "ScenariosTest", "ObserverTest", "ReplicaLimitTest", "TicketsTest")) {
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

  private void compile() throws IOException {
    var arguments = new ArrayList<>(List.of("-proc:none", "-d", classes.toString()));
    try (Stream<Path> files = Files.list(EXAMPLES)) {
      files.map(Path::toString).filter(file -> file.endsWith(".java")).forEach(arguments::add);
    }
    var errors = new ByteArrayOutputStream();
    int exitCode =
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, errors, arguments.toArray(String[]::new));
    assertEquals(0, exitCode, errors.toString(StandardCharsets.UTF_8));
  }
}
