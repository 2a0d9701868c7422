package dev.swarmsim.kubernetes.controller;

import dev.swarmsim.kubernetes.control.SyncPlan;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * What a controller remembers about each of its objects between syncs. It is lost in a restart, and
 * is dropped once most entries belong to objects that are gone.
 */
final class Memories<T> {
  private final Map<String, T> byUid = new TreeMap<>();
  private final ApiKind kind;
  private final Supplier<T> initial;

  Memories(ApiKind kind, Supplier<T> initial) {
    this.kind = kind;
    this.initial = initial;
  }

  T of(Tree object, SyncPlan plan) {
    Collection<Tree> existing = plan.objects().unsorted(kind);
    if (byUid.size() > 2 * existing.size()) {
      byUid
          .keySet()
          .retainAll(
              existing.stream().map(Tree::uid).collect(Collectors.toCollection(TreeSet::new)));
    }
    return byUid.computeIfAbsent(object.uid(), _ -> initial.get());
  }
}
