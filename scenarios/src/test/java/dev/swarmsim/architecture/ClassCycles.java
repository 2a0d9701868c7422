package dev.swarmsim.architecture;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Finds cycles: groups of top-level classes that all depend on each other, directly or not. */
final class ClassCycles {
  private ClassCycles() {}

  /** Returns the largest cycle in a package and its sub-packages. */
  static List<String> largest(JavaClasses classes, String packageName) {
    var uses = new TreeMap<String, Set<String>>();
    for (JavaClass one : classes.getPackage(packageName).getClassesInPackageTree()) {
      Set<String> targets = uses.computeIfAbsent(topLevel(one), _ -> new TreeSet<>());
      one.getDirectDependenciesFromSelf()
          .forEach(use -> targets.add(topLevel(use.getTargetClass())));
    }
    var reaches = new TreeMap<String, Set<String>>();
    uses.keySet().forEach(name -> reaches.put(name, reachable(uses, name)));
    return uses.keySet().stream()
        .map(name ->
            reaches.get(name).stream().filter(other -> reaches.get(other).contains(name)).toList())
        .max(Comparator.comparingInt(List::size))
        .orElseThrow();
  }

  private static Set<String> reachable(Map<String, Set<String>> uses, String start) {
    var seen = new TreeSet<String>();
    var open = new ArrayDeque<>(List.of(start));
    while (!open.isEmpty()) {
      String name = open.remove();
      if (uses.containsKey(name) && seen.add(name)) {
        open.addAll(uses.get(name));
      }
    }
    return seen;
  }

  private static String topLevel(JavaClass one) {
    return one.getName().replaceFirst("\\$.*", "");
  }
}
