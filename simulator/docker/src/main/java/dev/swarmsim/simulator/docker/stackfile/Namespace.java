package dev.swarmsim.simulator.docker.stackfile;

import dev.swarmsim.scheduler.model.Annotations;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The names and labels of a stack's objects (docker/cli, {@code cli/compose/convert}).
 *
 * @param name the stack's name
 */
public record Namespace(String name) {
  /** The label that says to which stack an object belongs. */
  public static final String LABEL = "com.docker.stack.namespace";

  /** The label that keeps a service's image as the file names it. */
  public static final String IMAGE_LABEL = "com.docker.stack.image";

  /** Returns the stack that an object of the swarm belongs to; empty for none. */
  public static String of(Annotations annotations) {
    return annotations.getLabelsOrDefault(LABEL, "");
  }

  /** Prefixes a name with the stack's name. */
  public String scope(String object) {
    return name + "_" + object;
  }

  /** Adds the stack's label. */
  SortedMap<String, String> labels(Map<String, String> own) {
    var labels = new TreeMap<>(own);
    labels.put(LABEL, name);
    return labels;
  }

  /**
   * Returns the name of a network, volume, secret or config: the explicit one, or else the scoped
   * key.
   */
  String nameOf(String key, ComposeValue.Mapping definition) {
    return definition.has("name") ? definition.text("name") : scope(key);
  }
}
