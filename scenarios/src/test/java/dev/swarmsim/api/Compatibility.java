package dev.swarmsim.api;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Finds changes that break programs written against a release, as source or as binary (JLS chapter
 * 13). It is stricter than the language where that is simpler: a renamed type variable counts.
 */
final class Compatibility {
  private final MavenModules modules;
  private final SignatureReader reader;

  Compatibility(MavenModules modules, SignatureReader reader) {
    this.modules = modules;
    this.reader = reader;
  }

  /** Returns one line for each broken promise. */
  List<String> breaks(Release release) {
    var breaks = new ArrayList<String>();
    release
        .types()
        .forEach((name, promised) -> {
          List<String> problems =
              reader
                  .signatures(name)
                  .map(today -> changes(name, promised, today, release))
                  .orElse(List.of("is gone or no longer public"));
          problems.forEach(problem -> breaks.add(name + " " + problem));
        });
    return breaks;
  }

  private List<String> changes(
      String name, Release.Type promised, List<Signature> today, Release release) {
    var problems = new ArrayList<String>();
    Map<String, Signature> added =
        today.stream().collect(Collectors.toMap(Signature::text, signature -> signature));
    for (Signature before : promised.signatures()) {
      Signature now = added.remove(before.text());
      if (now == null) {
        problems.add("lost or changed: " + before);
      } else if (before.is("static") != now.is("static")
          || !before.modifiers().containsAll(now.modifiers())) {
        problems.add("changed \"%s\" to \"%s\"".formatted(before, now));
      }
    }
    // Programs can neither implement a sealed type nor lose anything by its new methods.
    boolean sealed = promised.signatures().stream().anyMatch(signature -> signature.is("sealed"));
    for (Signature now : today.subList(1, today.size())) {
      if (added.containsKey(now.text())) {
        if (now.is("abstract") && !sealed && !isEnum(today)) {
          problems.add("has a new abstract method: " + now.text());
        } else if (now.isCase() && !release.growing().contains(name)) {
          problems.add(
              "has a new case, but the Javadoc of that release did not say that a switch needs a"
                  + " default: "
                  + now);
        }
      }
    }
    String artifact = modules.containing(name).orElseThrow().artifact();
    release
        .artifacts()
        .forEach((released, delivered) -> {
          if (delivered.contains(promised.artifact())
              && !modules.deliveredBy(released).contains(artifact)) {
            problems.add(
                "is in %s, which users of %s do not receive".formatted(artifact, released));
          }
        });
    return problems;
  }

  private static boolean isEnum(List<Signature> type) {
    return type.getFirst().text().equals("enum");
  }
}
