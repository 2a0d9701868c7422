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
public final class AvailableResources {
  private long nanoCpus;
  private long memoryBytes;
  private final TreeMap<String, GenericResourcePool> generic = new TreeMap<>();

  /** Creates an instance with nothing reserved. */
  public AvailableResources(Resources total) {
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
    GenericResourcePool pool = generic.get(kind);
    return pool == null ? 0 : pool.left();
  }

  /** Returns the available units of each kind that the node offers or its tasks hold. */
  public SortedMap<String, Long> generic() {
    TreeMap<String, Long> left = new TreeMap<>();
    generic.forEach((kind, pool) -> left.put(kind, pool.left()));
    return left;
  }

  /** Returns whether a reservation fits. Resources that it does not request are ignored. */
  public boolean covers(Resources requested) {
    return (requested.getNanoCpus() == 0 || requested.getNanoCpus() <= nanoCpus)
        && (requested.getMemoryBytes() == 0 || requested.getMemoryBytes() <= memoryBytes)
        && requested.getGenericList().stream()
            // SwarmKit accepts a reservation by name, but finds no node for it.
            .allMatch(request ->
                request.getName().isEmpty() && request.getCount() <= generic(request.getKind()));
  }

  /**
   * Returns whether a task's assigned generic resources are available, matching named units by
   * name.
   */
  public boolean hasUnits(Resources held) {
    return held.getGenericList().stream().allMatch(unit -> pool(unit).has(unit));
  }

  /**
   * Selects generic resources for a task without reserving them. Named units are selected in the
   * order in which the node lists them.
   *
   * @param requested a reservation that {@link #covers} accepts
   */
  List<GenericResource> choose(Resources requested) {
    if (requested.getGenericCount() == 0) {
      return List.of();
    }
    List<GenericResource> chosen = new ArrayList<>();
    for (GenericResource request : requested.getGenericList()) {
      GenericResourcePool pool = generic.get(request.getKind());
      if (pool != null && request.getCount() > 0) {
        pool.choose(request, chosen);
      }
    }
    return List.copyOf(chosen);
  }

  /** Reserves resources, including the listed generic resources by count or name. */
  public void reserve(Resources reserved) {
    charge(reserved, List.of(), 1);
  }

  /** Reserves resources with specific generic units; if none, like {@link #reserve(Resources)}. */
  void reserve(Resources reserved, List<GenericResource> units) {
    charge(reserved, units, 1);
  }

  /** Releases a reservation made with the same arguments. */
  void release(Resources reserved, List<GenericResource> units) {
    charge(reserved, units, -1);
  }

  /** Changes the node's capacity and keeps the existing reservations. */
  void changeCapacity(Resources before, Resources after) {
    offer(before, -1);
    offer(after, 1);
  }

  private void offer(Resources total, int sign) {
    nanoCpus += sign * total.getNanoCpus();
    memoryBytes += sign * total.getMemoryBytes();
    for (GenericResource unit : total.getGenericList()) {
      pool(unit).offer(unit, sign);
    }
  }

  private void charge(Resources reserved, List<GenericResource> units, int sign) {
    nanoCpus -= sign * reserved.getNanoCpus();
    memoryBytes -= sign * reserved.getMemoryBytes();
    List<GenericResource> charged = units.isEmpty() ? reserved.getGenericList() : units;
    for (GenericResource unit : charged) {
      pool(unit).charge(unit, sign);
    }
  }

  private GenericResourcePool pool(GenericResource unit) {
    return generic.computeIfAbsent(unit.getKind(), _ -> new GenericResourcePool());
  }
}
