package dev.swarmsim.simulator.advice.kube.audit;

import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.patch.MergePatch;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.audit.Remedy;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.kube.imported.ManifestSet;
import dev.swarmsim.simulator.kubectl.text.GoYaml;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Shows a fix as a diff of YAML. It has only what changes, and the keys and names that lead there,
 * and so no private value.
 */
final class ManifestDiff {
  private final List<String> lines = new ArrayList<>();

  private ManifestDiff() {}

  /**
   * Returns the lines; none if a command of the remedy does something else than to change a
   * manifest.
   */
  static List<String> of(Remedy remedy, AuditedKube cluster, Optional<ManifestSet> manifests) {
    var changed = new LinkedHashMap<Tree, Tree>();
    for (List<String> words : remedy.commands()) {
      Tree target = cluster.target(words);
      // An object with a controller has no manifest of its own.
      Optional<Tree> written =
          manifests
              .flatMap(all -> all.written(target))
              .or(() ->
                  Optional.of(target)
                      .filter(one ->
                          cluster.hasOwnNodes()
                              && !one.isEmpty()
                              && Owners.controller(one).isEmpty()));
      if (written.isEmpty() || !words.getFirst().matches("patch|scale")) {
        return List.of();
      }
      Tree object = changed.getOrDefault(written.get(), written.get());
      if (words.getFirst().equals("patch")) {
        changed.put(
            written.get(),
            MergePatch.strategic(
                ApiKind.of(object).orElseThrow().type(),
                object,
                (Tree) Tree.fromJson(Json.parseWhole(words.getLast()))));
      } else if (object.has("spec.replicas")
          || changed.keySet().stream().noneMatch(one -> one.has("spec.scaleTargetRef"))) {
        changed.put(written.get(), object.with("spec.replicas", Long.parseLong(words.getLast())));
      }
    }
    var diff = new ManifestDiff();
    changed.forEach((before, after) -> {
      diff.lines.add(
          "@@ %s %s, in %s"
              .formatted(
                  before.text("kind"),
                  before.name(),
                  manifests
                      .flatMap(all -> all.origin(before))
                      .map(Object::toString)
                      .orElse(
                          before.namespace().isEmpty()
                              ? "the cluster"
                              : "the namespace " + before.namespace())));
      diff.compare(before, after, "");
    });
    return diff.lines;
  }

  private void compare(Tree before, Tree after, String indent) {
    for (String key : before.putAll(after).keys()) {
      Object old = before.get(key);
      Object now = after.get(key);
      if (Objects.equals(old, now)) {
        continue;
      }
      if (old instanceof Tree first && now instanceof Tree second) {
        lines.add(" " + indent + key + ":");
        compare(first, second, indent + "  ");
      } else if (old instanceof List<?> first && now instanceof List<?> second) {
        lines.add(" " + indent + key + ":");
        compareItems(first, second, indent);
      } else {
        Stream.ofNullable(old).forEach(value -> write("-" + indent, Tree.of(key, value), 0));
        Stream.ofNullable(now).forEach(value -> write("+" + indent, Tree.of(key, value), 0));
      }
    }
  }

  private void compareItems(List<?> before, List<?> after, String indent) {
    before.stream()
        .filter(item -> !after.contains(item) && namesake(item, after).isEmpty())
        .forEach(item -> writeItem("-" + indent, item));
    for (Object item : after) {
      Optional<Tree> old = namesake(item, before);
      if (old.isEmpty()) {
        // The order of such items may matter, so the unchanged ones are shown too.
        writeItem((before.contains(item) ? " " : "+") + indent, item);
      } else if (!old.get().equals(item)) {
        writeItem(" " + indent, Tree.of("name", old.get().get("name")));
        compare(old.get(), (Tree) item, indent + "  ");
      }
    }
  }

  private static Optional<Tree> namesake(Object item, List<?> others) {
    return others.stream()
        .filter(other ->
            item instanceof Tree one
                && one.has("name")
                && other instanceof Tree two
                && one.get("name").equals(two.get("name")))
        .map(Tree.class::cast)
        .findFirst();
  }

  private void writeItem(String prefix, Object item) {
    write(prefix, Tree.of("items", List.of(item)), 1);
  }

  private void write(String prefix, Tree value, int skipped) {
    GoYaml.of(value).lines().skip(skipped).forEach(line -> lines.add(prefix + line));
  }
}
