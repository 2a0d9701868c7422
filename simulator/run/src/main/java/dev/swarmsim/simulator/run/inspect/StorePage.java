package dev.swarmsim.simulator.run.inspect;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Object counts of a manager's store.
 *
 * @param objects number of objects by kind
 * @param tasks number of tasks by state
 */
public record StorePage(SortedMap<String, Integer> objects, SortedMap<String, Integer> tasks) {
  public StorePage {
    objects = Collections.unmodifiableSortedMap(new TreeMap<>(objects));
    tasks = Collections.unmodifiableSortedMap(new TreeMap<>(tasks));
  }
}
