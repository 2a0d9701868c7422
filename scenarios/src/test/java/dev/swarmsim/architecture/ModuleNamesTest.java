package dev.swarmsim.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A module has one name: that of its directory, its artifact and its root package. */
class ModuleNamesTest {
  /** The packages outside their module's root. The manual shows them, and TeaVM names its own. */
  private static final Map<String, List<String>> OTHER_ROOTS =
      Map.of(
          "simulator/swarm", List.of("dev.swarmsim.simulator.check"),
          "simulator/runner",
              List.of("dev.swarmsim.simulator.campaign", "dev.swarmsim.simulator.record"),
          "raft-testkit", List.of("dev.swarmsim.testkit.raft"),
          "browser", List.of("org.teavm.classlib"));

  static Stream<String> modules() {
    return Stream.concat(SourceTree.modules().stream(), Stream.of("raft-bench", "browser"));
  }

  private static SortedSet<String> packages(String module) {
    Path root = SourceTree.root().resolve(module + "/src/main/java");
    var packages = new TreeSet<String>();
    for (Path source : SourceTree.mainSources()) {
      if (source.startsWith(root)) {
        packages.add(root.relativize(source.getParent()).toString().replaceAll("[/\\\\]", "."));
      }
    }
    return packages;
  }

  @ParameterizedTest
  @MethodSource("modules")
  void artifactIsNamedAfterItsDirectory(String module) throws IOException {
    String pom = Files.readString(SourceTree.root().resolve(module + "/pom.xml"));

    assertEquals(
        "swarmsim-" + Path.of(module).getFileName(),
        pom.replaceFirst("(?s).*?</parent>.*?<artifactId>(.*?)<.*", "$1"));
  }

  @ParameterizedTest
  @MethodSource("modules")
  void packagesAreBelowTheNameOfTheirDirectory(String module) {
    var roots = new ArrayList<>(OTHER_ROOTS.getOrDefault(module, List.of()));
    roots.add("dev.swarmsim." + module.replace('/', '.').replace("-", ""));

    SortedSet<String> outside = packages(module);
    roots.forEach(root -> outside.removeIf(name -> (name + ".").startsWith(root + ".")));

    assertEquals(new TreeSet<>(), outside);
  }

  @Test
  void noPackageIsInTwoModules() {
    var owners = new TreeMap<String, List<String>>();
    modules()
        .forEach(module ->
            packages(module)
                .forEach(name -> owners.computeIfAbsent(name, _ -> new ArrayList<>()).add(module)));
    assertTrue(owners.containsKey("dev.swarmsim.simulator.run"), owners::toString);

    owners.values().removeIf(modules -> modules.size() == 1);

    assertEquals(Map.of(), owners);
  }

  @Test
  void nothingIsDeprecated() throws IOException {
    var deprecated = new ArrayList<Path>();
    for (Path source : SourceTree.javaSources()) {
      if (Files.readString(source).contains("@" + Deprecated.class.getSimpleName())) {
        deprecated.add(source.getFileName());
      }
    }

    assertEquals(List.of(), deprecated, "delete the old name; see api/README.md");
  }

  @Test
  void supportedTypesKeepTheirNames() throws IOException, ClassNotFoundException {
    for (String name : Files.readAllLines(SourceTree.root().resolve("api/supported.txt"))) {
      if (name.matches("[\\w.]+")) {
        Class<?> type = Class.forName(name, false, getClass().getClassLoader());
        assertTrue(Modifier.isPublic(type.getModifiers()), name);
      }
    }
  }
}
