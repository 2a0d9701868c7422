package dev.swarmsim.architecture;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The sources of all modules. */
final class SourceTree {
  private static final List<String> MODULES =
      List.of(
          "raft",
          "scheduler",
          "kubernetes",
          "simulator/base",
          "simulator/scenario",
          "simulator/engine",
          "simulator/container",
          "simulator/docker",
          "simulator/machine",
          "simulator/run",
          "simulator/swarm",
          "simulator/kubectl",
          "simulator/kube",
          "simulator/runner",
          "simulator/report",
          "simulator/advice",
          "simulator/lessons",
          "server",
          "sweep",
          "cli",
          "raft-testkit",
          "testkit",
          "scenarios");

  private SourceTree() {}

  /** Returns the modules' directories, relative to the root. */
  static List<String> modules() {
    return MODULES;
  }

  /** Returns the project's directory. Tests run in a module's directory. */
  static Path root() {
    return Path.of("").toAbsolutePath().getParent();
  }

  /** Every Java source, main and test, in order of path. Includes the optional modules. */
  static List<Path> javaSources() {
    return Stream.concat(
            MODULES.stream(),
            Stream.of("raft-bench", "browser", ".mvn/test-seeds", ".mvn/test-costs"))
        .flatMap(SourceTree::javaSources)
        .sorted()
        .toList();
  }

  /** Returns the Java sources without tests. */
  static List<Path> mainSources() {
    return javaSources().stream()
        .filter(file -> root().relativize(file).toString().contains("/src/main/"))
        .toList();
  }

  /** Returns the Markdown pages of the manual. */
  static List<Path> pages() throws IOException {
    Stream<Path> top =
        Stream.of(
                "README",
                "ARCHITECTURE",
                "CONTRIBUTING",
                "CHANGELOG",
                "SECURITY",
                "raft-bench/README",
                "scenarios/README",
                "scripts/README")
            .map(name -> root().resolve(name + ".md"));
    try (Stream<Path> docs = Files.walk(root().resolve("docs"))) {
      return Stream.concat(top, docs.filter(file -> file.toString().endsWith(".md")))
          .sorted()
          .toList();
    }
  }

  private static Stream<Path> javaSources(String module) {
    Path sources = root().resolve(module).resolve("src");
    if (!Files.exists(sources)) {
      return Stream.empty();
    }
    try (Stream<Path> files = Files.walk(sources)) {
      return files.filter(file -> file.toString().endsWith(".java")).toList().stream();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
