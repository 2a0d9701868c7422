package dev.swarmsim.simulator.run.cluster;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The objects that a cluster has or has had. The history is needed because an empty list proves
 * that an object is gone only if the same command would have listed it earlier.
 */
public abstract class ListableObjects {
  /** Above this size, the oldest objects are forgotten. */
  private static final long MAX_BYTES = 16 << 20;

  private final SequencedSet<Item> past = new LinkedHashSet<>();
  private long bytes;

  /**
   * An object, with the attributes by which a list command can select it.
   *
   * @param namespace empty if it has none
   * @param workload the name of its workload for a generated object such as a pod, else its own
   */
  public record Item(
      String kind, String namespace, String name, String workload, Map<String, String> labels) {
    private long sizeBytes() {
      return 200L + toString().length();
    }
  }

  /**
   * The objects that a list command selects.
   *
   * @param namespace empty for all namespaces
   * @param selects tests names and labels, but not the node or state, which can change
   */
  public record Query(Set<String> kinds, Optional<String> namespace, Predicate<Item> selects) {}

  /**
   * Returns the query of a command; empty if the command does not list such objects.
   *
   * @param words the command, from its first word after the program
   * @param namespace the namespace that the command has searched
   */
  public abstract Optional<Query> query(List<String> words, String namespace);

  /** Returns the objects that exist now. */
  protected abstract Stream<Item> present();

  /** Notes an object as it was before its removal, or before a change of its labels. */
  protected final void remember(Item item) {
    if (past.add(item)) {
      bytes += item.sizeBytes();
    }
    while (bytes > MAX_BYTES) {
      bytes -= past.removeFirst().sizeBytes();
    }
  }

  /** Returns the present and the remembered objects. */
  public final Stream<Item> all() {
    return Stream.concat(present(), past.stream());
  }
}
