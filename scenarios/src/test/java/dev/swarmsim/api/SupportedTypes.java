package dev.swarmsim.api;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The list of supported types.
 *
 * @param names top-level types, named as by {@link SignatureReader}
 */
record SupportedTypes(SortedSet<String> names) {
  static final String FILE = "api/supported.txt";

  static SupportedTypes of(Path checkout, MavenModules modules) throws IOException {
    var names = new TreeSet<String>();
    for (String line : Files.readAllLines(checkout.resolve(FILE))) {
      String name = line.replaceFirst("#.*", "").strip().replace("dev.swarmsim.", "");
      if (name.endsWith(".*")) {
        names.addAll(publicTypes(name.replace(".*", ""), modules));
      } else if (!name.isEmpty()) {
        names.add(name);
      }
    }
    return new SupportedTypes(names);
  }

  /** Returns whether a type, or the type around it, is supported. */
  boolean contains(String type) {
    return names.contains(SignatureReader.topLevel(type));
  }

  private static List<String> publicTypes(String packageName, MavenModules modules)
      throws IOException {
    SignatureReader reader = SignatureReader.of(modules);
    var types = new TreeSet<String>();
    for (MavenModules.Module module : modules.all()) {
      types.addAll(module.types());
    }
    return types.stream()
        .filter(type -> type.matches(packageName + "\\.\\w+") && !type.endsWith("OrBuilder"))
        .filter(reader::isPublic)
        .toList();
  }
}
