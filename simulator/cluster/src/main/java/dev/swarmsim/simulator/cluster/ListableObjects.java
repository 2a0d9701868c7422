package dev.swarmsim.simulator.cluster;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The objects that a cluster has or has had. An empty list shows that one of them is gone only if
 * the same command would once have listed it.
 */
public abstract class ListableObjects {
  /** Past this, the oldest objects are forgotten. */
  private static final long MAX_BYTES = 16 << 20;

  private final SequencedSet<Item> past = new LinkedHashSet<>();
  private long bytes;

  /**
   * What a list can select an object by.
   *
   * @param namespace empty if it has none
   * @param workload for a generated object, such as a pod, the name that the user gave; else its
   *     own name
   */
  public record Item(
      String kind, String namespace, String name, String workload, Map<String, String> labels) {
    private long sizeBytes() {
      return 200L + toString().length();
    }
  }

  /**
   * What a command asks for.
   *
   * @param namespace empty for all namespaces
   * @param selects tests names and labels, but no node or state, since those change
   */
  public record Query(Set<String> kinds, Optional<String> namespace, Predicate<Item> selects) {}

  /**
   * Returns what a command lists; empty if it is no list of such objects.
   *
   * @param words the command, from its first word after the program
   * @param namespace the one in which it has looked
   */
  public abstract Optional<Query> query(List<String> words, String namespace);

  /** Returns the objects of now. */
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

  /** Returns the objects of now and of the past. */
  public final Stream<Item> all() {
    return Stream.concat(present(), past.stream());
  }
}
