package dev.swarmsim.simulator.report;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The diagram's ES modules and style sheets: as files for a server, or linked for a single page.
 */
public final class DiagramAssets {
  private static final Pattern NAME = Pattern.compile("[a-z-]+\\.(js|css)");
  private static final Pattern IMPORT =
      Pattern.compile("(?m)^import (\\{[^}]*}) from \"\\./(?:stage/)?([a-z-]+\\.js)\";");
  private static final Pattern EXPORT =
      Pattern.compile("(?m)^export ((?:async function|function|class|const) (\\w+))");

  private final StringBuilder linked = new StringBuilder("const modules = {};\n");
  private final Set<String> included = new HashSet<>();

  private DiagramAssets() {}

  /** Returns a file such as {@code player.js}; empty if there is none. */
  public static Optional<String> file(String name) {
    boolean exists =
        NAME.matcher(name).matches() && DiagramAssets.class.getResource("stage/" + name) != null;
    return exists ? Optional.of(Asset.text("stage/" + name)) : Optional.empty();
  }

  /** Returns the content of a style element for a page with a diagram. */
  public static String style() {
    return Asset.text("stage/theme.css") + Asset.text("stage/stage.css");
  }

  /**
   * Links a module and the diagram modules that it imports into one script, because a page that is
   * opened as a file cannot import. Supports named imports without {@code as}, and exported
   * declarations.
   *
   * @param entry source text of the module
   */
  public static String script(String entry) {
    var linker = new DiagramAssets();
    String main = linker.resolveImports(entry);
    return linker.linked + main;
  }

  private String resolveImports(String source) {
    return IMPORT
        .matcher(source)
        .replaceAll(
            found -> {
              include(found.group(2));
              return "const $1 = modules[\"$2\"];";
            });
  }

  private void include(String name) {
    if (!included.add(name)) {
      return;
    }
    String source = resolveImports(Asset.text("stage/" + name));
    String exports =
        EXPORT
            .matcher(source)
            .results()
            .map(found -> found.group(2))
            .collect(Collectors.joining(", "));
    linked.append(
        "modules[\"%s\"] = (() => {\n%sreturn {%s};\n})();\n"
            .formatted(name, EXPORT.matcher(source).replaceAll("$1"), exports));
  }
}
