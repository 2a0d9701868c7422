package dev.swarmsim.scheduler.placement;

import dev.swarmsim.scheduler.model.GenericResource;
import dev.swarmsim.scheduler.model.Resources;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Unreserved resources of a node. Amounts are negative if a node shrinks below its reservations.
 *
 * <p>Each kind of generic resource is either a count or a set of named units; a kind that the node
 * lacks counts as zero. Tasks reserve only counts, and receive that many names if the kind is named
 * (SwarmKit, {@code api/genericresource}).
 */
public final class Available {
  private long nanoCpus;
  private long memoryBytes;
  private final TreeMap<String, GenericStock> generic = new TreeMap<>();

  /** Creates an instance with nothing reserved. */
  public Available(Resources total) {
    offer(total, 1);
  }

  /** Returns the available CPU, in billionths of a CPU. */
  public long nanoCpus() {
    return nanoCpus;
  }

  /** Returns the available memory, in bytes. */
  public long memoryBytes() {
    return memoryBytes;
  }

  /** Returns the available units of a generic resource. */
  public long generic(String kind) {
    GenericStock stock = generic.get(kind);
    return stock == null ? 0 : stock.left();
  }

  /** Returns the available units of each kind that the node offers or its tasks hold. */
  public SortedMap<String, Long> generic() {
    TreeMap<String, Long> left = new TreeMap<>();
    generic.forEach((kind, stock) -> left.put(kind, stock.left()));
    return left;
  }

  /** Returns whether a reservation fits. Resources that it does not request are ignored. */
  public boolean covers(Resources wanted) {
    return (wanted.getNanoCpus() == 0 || wanted.getNanoCpus() <= nanoCpus)
        && (wanted.getMemoryBytes() == 0 || wanted.getMemoryBytes() <= memoryBytes)
        && wanted.getGenericList().stream()
            .allMatch(want -> want.getCount() <= generic(want.getKind()));
  }

  /**
   * Returns whether a task's assigned generic resources are available, matching named units by
   * name.
   */
  public boolean hasPieces(Resources held) {
    return held.getGenericList().stream().allMatch(piece -> stock(piece).has(piece));
  }

  /**
   * Selects generic resources for a task without reserving them. Named units are selected in the
   * order in which the node lists them.
   *
   * @param wanted a reservation that {@link #covers} accepts
   */
  List<GenericResource> choose(Resources wanted) {
    if (wanted.getGenericCount() == 0) {
      return List.of();
    }
    List<GenericResource> chosen = new ArrayList<>();
    for (GenericResource want : wanted.getGenericList()) {
      GenericStock stock = generic.get(want.getKind());
      if (stock != null && want.getCount() > 0) {
        stock.choose(want, chosen);
      }
    }
    return List.copyOf(chosen);
  }

  /** Reserves resources, including the listed generic resources by count or name. */
  public void take(Resources reserved) {
    charge(reserved, List.of(), 1);
  }

  /** Reserves resources with specific generic units; if none, like {@link #reserve(Resources)}. */
  void take(Resources reserved, List<GenericResource> pieces) {
    charge(reserved, pieces, 1);
  }

  /** Releases a reservation made with the same arguments. */
  void giveBack(Resources reserved, List<GenericResource> pieces) {
    charge(reserved, pieces, -1);
  }

  /** Changes the node's capacity and keeps the existing reservations. */
  void offerInstead(Resources before, Resources after) {
    offer(before, -1);
    offer(after, 1);
  }

  private void offer(Resources total, int sign) {
    nanoCpus += sign * total.getNanoCpus();
    memoryBytes += sign * total.getMemoryBytes();
    for (GenericResource piece : total.getGenericList()) {
      stock(piece).offer(piece, sign);
    }
  }

  private void charge(Resources reserved, List<GenericResource> pieces, int sign) {
    nanoCpus -= sign * reserved.getNanoCpus();
    memoryBytes -= sign * reserved.getMemoryBytes();
    List<GenericResource> charged = pieces.isEmpty() ? reserved.getGenericList() : pieces;
    for (GenericResource piece : charged) {
      stock(piece).charge(piece, sign);
    }
  }

  private GenericStock stock(GenericResource piece) {
    return generic.computeIfAbsent(piece.getKind(), kind -> new GenericStock());
  }
}
