package dev.swarmsim.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/**
 * A library of small types, for the tests of the API's checks. Each source declares the supported
 * type {@code T}, and after {@code ++} it may declare the internal type {@code I}. The fourth
 * source gives {@code raft.T3} and {@code raft.I3}.
 */
record PlantedBuild(MavenModules modules, SupportedTypes supported) {
  /** Splits a table into its rows and cells. */
  static List<List<String>> table(String text) {
    return text.lines()
        .map(line -> Stream.of(line.split("\\|", -1)).map(String::strip).toList())
        .toList();
  }

  static PlantedBuild compile(Path directory, List<String> sources) throws IOException {
    var module = new MavenModules.Module(directory, "library", List.of(), List.of());
    Path files = Files.createDirectories(directory.resolve("src/main/java/dev/swarmsim/raft"));
    var arguments =
        new ArrayList<>(List.of("-proc:none", "-cp", "", "-d", module.classes().toString()));
    var supported = new TreeSet<String>();
    for (int number = 0; number < sources.size(); number++) {
      String numbered = sources.get(number).replaceAll("\\b([TI])(Base)?\\b", "$1" + number + "$2");
      String[] types = numbered.split("\\+\\+", -1);
      for (int i = 0; i < types.length; i++) {
        Path file = files.resolve((i == 0 ? "T" : "I") + number + ".java");
        Files.writeString(file, "package dev.swarmsim.raft; import java.util.List; " + types[i]);
        arguments.add(file.toString());
      }
      supported.add("raft.T" + number);
    }
    assertEquals(
        0,
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, arguments.toArray(String[]::new)));
    return new PlantedBuild(new MavenModules(List.of(module)), new SupportedTypes(supported));
  }

  /** Returns what it promises as a first release, read back from the text of its file. */
  Release firstRelease() {
    Release release = new NextRelease(modules, supported, Manual.EMPTY, List.of()).release();
    return Release.empty().next("first", release.differencesFrom(Release.empty()));
  }
}
