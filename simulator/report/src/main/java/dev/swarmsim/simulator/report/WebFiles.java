package dev.swarmsim.simulator.report;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files of all pages, from the resource directory {@code dev/swarmsim/web}: one by one for a
 * server, or linked into a single page, because a page that is opened as a file cannot import.
 *
 * <p>A path is a directory and a name, as in {@code player/player.js}.
 */
public final class WebFiles {
  private static final String ROOT = "/dev/swarmsim/web/";
  private static final Pattern PATH = Pattern.compile("[a-z]+/[a-z-]+\\.(js|css|html)");
  private static final String RELATIVE_PATH =
      "\"\\.(?:\\./(?<directory>[a-z]+))?/(?<name>[a-z.-]+)\";";
  private static final Pattern IMPORT =
      Pattern.compile("(?m)^import (?<names>\\{[^}]*}) from " + RELATIVE_PATH);
  private static final Pattern STYLE_IMPORT = Pattern.compile("(?m)^@import " + RELATIVE_PATH);
  private static final Pattern EXPORT =
      Pattern.compile("(?m)^export ((?:async function|function|class|const) (\\w+))");

  /** A path in quotes: relative to its own file, or to a page. */
  private static final Pattern REFERENCE =
      Pattern.compile(
          "\"(?:\\.|(?:\\.\\.|web)/(?<directory>[a-z]+))/(?<name>[a-z-]+\\.(?:js|css))\"");

  /** Comments that fill whole lines, which are mostly types. */
  private static final Pattern DOC_COMMENT =
      Pattern.compile("(?ms)^ */\\*\\*[^*]*+(?:\\*(?!/)[^*]*+)*+\\*/\\n");

  private final StringBuilder linked = new StringBuilder();
  private final Set<String> included = new HashSet<>();

  private WebFiles() {}

  /** Returns a file; empty if there is none. */
  public static Optional<String> find(String path) {
    return PATH.matcher(path).matches() ? resource(path) : Optional.empty();
  }

  private static Optional<String> resource(String path) {
    try (InputStream file = WebFiles.class.getResourceAsStream(ROOT + path)) {
      return file == null
          ? Optional.empty()
          : Optional.of(new String(file.readAllBytes(), StandardCharsets.UTF_8));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /**
   * Returns a file.
   *
   * @throws IllegalStateException if it is missing from the build
   */
  public static String text(String path) {
    return find(path)
        .orElseThrow(() -> new IllegalStateException(path + " is missing from this build"));
  }

  /** Returns the licence of the library that the pages load, for a site that copies it. */
  public static String libraryLicence() {
    return "== Prism ==\n\n" + resource("prism/LICENSE").orElseThrow();
  }

  /** Joins style sheets and those that they import, each once. */
  public static String style(String... paths) {
    var linker = new WebFiles();
    Stream.of(paths).forEach(linker::includeStyle);
    return linker.linked.toString();
  }

  /**
   * Links a module and all that it imports into one script. Supports named imports without {@code
   * as} and without cycles, and exported declarations.
   */
  public static String script(String path) {

    var linker = new WebFiles();
    String main = linker.resolveImports(path, text(path));
    return "const modules = {};\n" + linker.linked + main;
  }

  /** Returns the scripts and style sheets that a page names, and all that those may load. */
  public static SortedSet<String> neededBy(String html) {
    var paths = new TreeSet<String>();
    addNeeded("/", html, paths);
    return paths;
  }

  private static void addNeeded(String path, String source, Set<String> paths) {
    Matcher reference = REFERENCE.matcher(DOC_COMMENT.matcher(source).replaceAll(""));
    while (reference.find()) {
      String needed = resolve(path, reference);
      if (paths.add(needed)) {
        addNeeded(needed, text(needed), paths);
      }
    }
  }

  private void includeStyle(String path) {
    if (included.add(path)) {
      String own =
          STYLE_IMPORT
              .matcher(text(path))
              .replaceAll(found -> {
                includeStyle(resolve(path, found));
                return "";
              });
      linked.append(own);
    }
  }

  private String resolveImports(String path, String source) {
    return IMPORT
        .matcher(DOC_COMMENT.matcher(source).replaceAll(""))
        .replaceAll(found -> {
          String imported = resolve(path, found);
          includeModule(imported);
          return "const ${names} = modules[\"" + imported + "\"];";
        });
  }

  private void includeModule(String path) {
    if (!included.add(path)) {
      return;
    }
    String source = resolveImports(path, text(path));
    String exports =
        EXPORT
            .matcher(source)
            .results()
            .map(found -> found.group(2))
            .collect(Collectors.joining(", "));
    linked.append(
        "modules[\"%s\"] = (() => {\n%sreturn {%s};\n})();\n"
            .formatted(path, EXPORT.matcher(source).replaceAll("$1"), exports));
  }

  private static String resolve(String importer, MatchResult found) {
    String own = importer.substring(0, importer.indexOf('/'));
    return Objects.requireNonNullElse(found.group("directory"), own) + "/" + found.group("name");
  }
}
