package dev.swarmsim.api;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the types that the manual names in code, on which its readers may therefore rely. */
final class ManualNames {
  private static final Pattern CODE = Pattern.compile("(?s)```.*?```|`[^`]*`");
  private static final Pattern WORD = Pattern.compile("\\w+");

  private ManualNames() {}

  /** Returns the public top-level types, except those whose names {@code api} leaves out. */
  static List<String> types(Path checkout, Path api, MavenModules modules) throws IOException {
    Set<String> words = wordsInCode(checkout);
    for (String line : Files.readAllLines(api.resolve("left-out.txt"))) {
      words.remove(line.replaceFirst("#.*", "").strip());
    }
    SignatureReader reader = SignatureReader.of(modules);
    var named = new TreeSet<String>();
    for (MavenModules.Module module : modules.all()) {
      for (String type : module.types()) {
        if (words.contains(type.substring(type.lastIndexOf('.') + 1)) && reader.isPublic(type)) {
          named.add(type);
        }
      }
    }
    return List.copyOf(named);
  }

  private static Set<String> wordsInCode(Path checkout) throws IOException {
    var pages =
        new ArrayList<>(
            List.of(checkout.resolve("README.md"), checkout.resolve("scenarios/README.md")));
    try (Stream<Path> files = Files.walk(checkout.resolve("docs"))) {
      files.filter(file -> file.toString().endsWith(".md")).forEach(pages::add);
    }
    var words = new TreeSet<String>();
    for (Path page : pages) {
      CODE.matcher(Files.readString(page))
          .results()
          .flatMap(code -> WORD.matcher(code.group()).results())
          .forEach(word -> words.add(word.group()));
    }
    return words;
  }
}
