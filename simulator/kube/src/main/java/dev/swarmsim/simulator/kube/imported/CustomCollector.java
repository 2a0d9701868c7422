package dev.swarmsim.simulator.kube.imported;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.engine.imported.HiddenValues;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Collects the {@link CustomResources} of a cluster. It never keeps their values. */
public final class CustomCollector {
  /** Room for the hashes of about 100,000 objects. Further objects are stored without hashes. */
  private static final long MAX_HASH_BYTES = 32 << 20;

  private final HiddenValues key;
  private final SortedMap<String, CustomDefinition> definitions = new TreeMap<>();
  private final SortedMap<String, CustomObject> objects = new TreeMap<>();
  private final SortedMap<String, String> unread = new TreeMap<>();
  private final Set<String> complete = new TreeSet<>();
  private long bytes;

  CustomCollector(HiddenValues key) {
    this.key = key;
  }

  /**
   * Adds an object from saved output if it is a definition, a custom resource or a role. Returns
   * whether it was added.
   */
  boolean offer(Tree object) {
    boolean isDefinition =
        object.text("apiVersion").equals(ApiKind.DEFINITION.resource().apiVersion())
            && object.text("kind").equals(ApiKind.DEFINITION.kind());
    boolean isRole = ApiKind.of(object).filter(CustomResources.ROLES::contains).isPresent();
    if (object.name().isEmpty()
        || !object.has("metadata.uid")
        || !(isDefinition || isRole || CustomResources.isOne(object))) {
      return false;
    }
    try {
      if (isDefinition) {
        add(CustomDefinition.of(object));
      } else {
        add(CustomObject.of(key, object));
      }
      return true;
    } catch (ClassCastException scrubbed) {
      // The tool that made a dump may have replaced a part of an object with a string.
      return false;
    }
  }

  public void add(CustomDefinition definition) {
    definitions.put(definition.kind(), definition);
  }

  public void add(CustomObject object) {
    bytes += object.stored().sizeBytes();
    objects.put(object.id(), bytes > MAX_HASH_BYTES ? object.withoutHashes() : object);
  }

  /** Returns the names of the definitions that serve a version. */
  public List<String> served() {
    return definitions.values().stream()
        .filter(definition -> !definition.versions().isEmpty())
        .map(CustomDefinition::name)
        .toList();
  }

  /** Records that a list was read completely. The name is the one that kubectl was given. */
  public void complete(String name) {
    complete.add(name);
  }

  /** Records why a list could not be read. */
  public void skip(String name, String reason) {
    unread.put(name, reason);
  }

  /**
   * Returns the collected resources. A reference to a service is kept only if that service and port
   * exist, since the text might otherwise be a private value.
   *
   * @param services the cluster's services, by their keys
   */
  CustomResources capture(Map<String, Tree> services) {
    Stream.concat(CustomResources.FIXED_LISTS.stream(), served().stream())
        .filter(name -> !complete.contains(name))
        .forEach(name -> unread.putIfAbsent(name, CustomResources.NOT_SAVED));
    objects.replaceAll((_, object) ->
        object.withServices(
            object.services().stream()
                .filter(one -> services.containsKey(one.key()))
                .filter(one -> one.fits(services.get(one.key())))
                .toList()));
    return new CustomResources(
        objects.isEmpty() ? HiddenValues.NONE : key, definitions, objects, unread);
  }
}
