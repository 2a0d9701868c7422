package dev.swarmsim.api;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Derives what a built release promises. {@code scripts/record-release} runs it. */
final class ReleaseSignatures {
  private static final Pattern CODE = Pattern.compile("(?s)```.*?```|`[^`]*`");
  private static final Pattern WORD = Pattern.compile("\\w+");

  private ReleaseSignatures() {}

  /**
   * Writes a release's file. Arguments: its built checkout, the directory {@code api} with the
   * earlier releases, and its name.
   */
  public static void main(String[] arguments) throws IOException {
    Path checkout = Path.of(arguments[0]);
    Path api = Path.of(arguments[1]);
    List<String> leftOut =
        Files.readAllLines(api.resolve("left-out.txt")).stream()
            .map(line -> line.replaceFirst("#.*", "").strip())
            .toList();
    MavenModules modules = MavenModules.of(checkout);
    Set<String> words = wordsInCode(checkout);
    words.removeAll(leftOut);
    var named = new ArrayList<String>();
    for (MavenModules.Module module : modules.all()) {
      typesOf(module).stream()
          .filter(type -> words.contains(type.substring(type.lastIndexOf('.') + 1)))
          .forEach(named::add);
    }
    SupportedTypes supported = SupportedTypes.of(checkout, modules);
    named.addAll(supported.names());
    Release release = reachableFrom(named, leftOut, modules, SignatureReader.of(modules));
    Release previous = Release.in(api).getLast();
    Files.writeString(Release.file(api, arguments[2]), release.differencesFrom(previous));
    for (String type : release.types().keySet()) {
      if (!previous.types().containsKey(type) && !supported.contains(type)) {
        System.out.println("promised, but not supported (see api/left-out.txt): " + type);
      }
    }
  }

  /** Returns the given types and all that their signatures lead to, with their nested types. */
  static Release reachableFrom(
      Collection<String> named,
      Collection<String> leftOut,
      MavenModules modules,
      SignatureReader reader) {
    Release release = Release.empty();
    modules
        .all()
        .forEach(
            module ->
                release
                    .artifacts()
                    .put(module.artifact(), List.copyOf(modules.deliveredBy(module.artifact()))));
    var pending = new ArrayDeque<>(named);
    while (!pending.isEmpty()) {
      String name = pending.remove();
      if (!release.types().containsKey(name) && !leftOut.contains(name)) {
        reader
            .signatures(name)
            .ifPresent(
                signatures -> {
                  release
                      .types()
                      .put(
                          name,
                          new Release.Type(
                              modules.containing(name).orElseThrow().artifact(), signatures));
                  signatures.forEach(
                      signature -> pending.addAll(SignatureReader.typesIn(signature)));
                  pending.addAll(reader.nestedIn(name));
                });
      }
    }
    return release;
  }

  /** Returns the top-level types that a module has compiled, whether public or not. */
  static List<String> typesOf(MavenModules.Module module) throws IOException {
    Path root = module.classes().resolve("dev/swarmsim");
    if (!Files.exists(root)) {
      return List.of();
    }
    try (Stream<Path> files = Files.walk(root)) {
      return files
          .map(
              file ->
                  root.relativize(file)
                      .toString()
                      .replace(root.getFileSystem().getSeparator(), "."))
          .filter(name -> name.matches("[\\w.]+\\.class"))
          .map(name -> name.replaceFirst("\\.class$", ""))
          .toList();
    }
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
