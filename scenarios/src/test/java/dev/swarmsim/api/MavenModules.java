package dev.swarmsim.api;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The modules of a checkout and their dependencies on each other, from its poms. */
record MavenModules(List<MavenModules.Module> all) {
  /**
   * A module that builds a jar.
   *
   * @param formerNames old artifact ids that are relocated to this one
   * @param dependencies the artifacts that it passes on to its users at compile time
   */
  record Module(
      Path directory, String artifact, List<String> formerNames, List<String> dependencies) {
    Path classes() {
      return directory.resolve("target/classes");
    }

    /** Returns the top-level types that it has compiled, whether public or not. */
    List<String> types() throws IOException {
      Path root = classes().resolve("dev/swarmsim");
      if (!Files.exists(root)) {
        return List.of();
      }
      String separator = root.getFileSystem().getSeparator();
      try (Stream<Path> files = Files.walk(root)) {
        return files
            .map(file -> root.relativize(file).toString().replace(separator, "."))
            .filter(name -> name.matches("[\\w.]+\\.class"))
            .map(name -> name.replaceFirst("\\.class$", ""))
            .toList();
      }
    }
  }

  static MavenModules of(Path checkout) throws IOException {
    String pom =
        Files.readString(checkout.resolve("pom.xml"))
            .replaceAll("(?s)<parent>.*?</parent>|<build>.*?</build>|<!--.*?-->", "");
    var all = new ArrayList<Module>();
    for (String child : elements(pom, "module")) {
      // Its classes are only input for the compiler to JavaScript.
      if (!child.equals("browser")) {
        all.addAll(of(checkout.resolve(child)).all());
      }
    }
    if (all.isEmpty()) {
      List<String> dependencies =
          elements(pom, "dependency").stream()
              .filter(
                  dependency -> elements(dependency, "scope").stream().allMatch("compile"::equals))
              .filter(dependency -> !elements(dependency, "optional").contains("true"))
              .map(dependency -> elements(dependency, "artifactId").getFirst())
              .toList();
      all.add(
          new Module(
              checkout,
              elements(pom, "artifactId").getFirst(),
              elements(pom, "swarmsim.former.name"),
              dependencies));
    }
    return new MavenModules(all);
  }

  /**
   * Returns our artifacts that a user of an artifact receives; none if there is no such artifact.
   */
  SortedSet<String> deliveredBy(String artifact) {
    var delivered = new TreeSet<String>();
    addDelivered(artifact, delivered);
    return delivered;
  }

  private void addDelivered(String artifact, SortedSet<String> delivered) {
    for (Module module : all) {
      boolean named = module.artifact().equals(artifact) || module.formerNames().contains(artifact);
      if (named && delivered.add(module.artifact())) {
        module.dependencies().forEach(dependency -> addDelivered(dependency, delivered));
      }
    }
  }

  /** Returns the module that has compiled a type, named as by {@link SignatureReader}. */
  Optional<Module> containing(String type) {
    String file = SignatureReader.topLevelPath(type) + ".class";
    return all.stream().filter(module -> Files.exists(module.classes().resolve(file))).findFirst();
  }

  /** Returns the source of the top-level type around a type; empty if it is generated. */
  Optional<Path> source(String type) {
    String file = "src/main/java/" + SignatureReader.topLevelPath(type) + ".java";
    return all.stream()
        .map(module -> module.directory().resolve(file))
        .filter(Files::exists)
        .findFirst();
  }

  private static List<String> elements(String xml, String name) {
    return Pattern.compile("(?s)<%1$s>(.*?)</%1$s>".formatted(name))
        .matcher(xml)
        .results()
        .map(match -> match.group(1))
        .toList();
  }
}
