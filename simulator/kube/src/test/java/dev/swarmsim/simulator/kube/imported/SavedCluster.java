package dev.swarmsim.simulator.kube.imported;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.engine.imported.HiddenValues;
import dev.swarmsim.simulator.kubectl.text.ManifestYaml;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The output of a real API server, which tests vary. Each private value in it contains PLANTED.
 *
 * <p>Nodes w1 and w4 are in zone a, w2 in b and w3 in c; w4 is lost. The volume of db-0 is in zone
 * b, and a budget keeps two of the three pods of web.
 */
record SavedCluster(List<Tree> objects) {
  static final HiddenValues KEY = new HiddenValues("0123456789abcdef");
  static final String WEB_ON_W1 = "web-584fc9fd6d-k94k7";

  static SavedCluster shop() {
    try (InputStream in = SavedCluster.class.getResourceAsStream("saved.json")) {
      String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
      return new SavedCluster(json(text).trees("items"));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  static Tree json(String text) {
    return (Tree) Tree.fromJson(Json.parseWhole(text));
  }

  static Tree yaml(String text) {
    return (Tree) ManifestYaml.read(text);
  }

  static ClusterFile imported(String text) {
    var collector = new ClusterCollector();
    collector.read("saved.json", text);
    return ClusterFile.of(
        PrivateValues.hide(collector.capture(collector.savedAt(Instant.EPOCH)), KEY));
  }

  Tree get(String kind, String name) {
    return objects.stream().filter(one -> is(one, kind, name)).findFirst().orElseThrow();
  }

  /** Changes the objects of a kind whose names match a regular expression. */
  SavedCluster edit(String kind, String names, UnaryOperator<Tree> change) {
    return new SavedCluster(
        objects.stream().map(one -> is(one, kind, names) ? change.apply(one) : one).toList());
  }

  SavedCluster without(String kinds, String names) {
    return new SavedCluster(objects.stream().filter(one -> !is(one, kinds, names)).toList());
  }

  SavedCluster plus(Tree object) {
    return new SavedCluster(Stream.concat(objects.stream(), Stream.of(object)).toList());
  }

  private static boolean is(Tree object, String kinds, String names) {
    return object.text("kind").matches(kinds) && object.name().matches(names);
  }

  Tree list() {
    return Tree.of("apiVersion", "v1", "items", objects, "kind", "List");
  }

  ClusterFile imported() {
    return imported(list().toString());
  }
}
