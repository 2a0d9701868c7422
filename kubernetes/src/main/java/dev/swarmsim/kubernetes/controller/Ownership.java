package dev.swarmsim.kubernetes.controller;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.control.SyncPlan;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Adopts the orphans that a workload's selector matches, and releases what it no longer matches
 * (Kubernetes, {@code controller_ref_manager.go}).
 */
final class Ownership {
  private final ApiKind ownerKind;
  private final ApiKind kind;

  /** The orphans that were in the cache before the API server confirmed that the owner exists. */
  private final Memories<Set<Tree>> confirmed;

  Ownership(ApiKind ownerKind, ApiKind kind) {
    this.ownerKind = ownerKind;
    this.kind = kind;
    this.confirmed = new Memories<>(ownerKind, LinkedHashSet::new);
  }

  /** Returns what an owner controls. If that has to change first, plans it and returns nothing. */
  Optional<List<Tree>> claim(Tree owner, SyncPlan plan) {
    return claim(owner, _ -> true, _ -> true, plan);
  }

  /**
   * Claims only some objects.
   *
   * @param relevant the others are not adopted, released or returned
   * @param fits what an object needs besides its labels
   */
  Optional<List<Tree>> claim(
      Tree owner, Predicate<Tree> relevant, Predicate<Tree> fits, SyncPlan plan) {
    Selector selector = Selector.ofWorkload(owner);
    Predicate<Tree> matches = one -> selector.matches(one.labels()) && fits.test(one);
    List<Tree> owned = Dependents.controlled(owner, kind, plan.objects());
    plan.examined(owned.size());
    Map<Boolean, List<Tree>> stays =
        owned.stream().filter(relevant).collect(Collectors.partitioningBy(matches));
    if (owner.isDeleting()) {
      return Optional.of(stays.get(true));
    }
    stays
        .get(false)
        .forEach(one -> plan.send(ApiRequest.update(kind, Owners.released(one, owner.uid()))));
    List<Tree> orphans =
        plan.objects().orphans(kind, owner.namespace()).stream()
            .filter(one -> !one.isDeleting() && relevant.test(one) && matches.test(one))
            .toList();
    adopt(owner, orphans, plan);
    return Optional.of(stays.get(true))
        .filter(_ -> orphans.isEmpty() && stays.get(false).isEmpty());
  }

  /**
   * Reads the owner first. If it has just been deleted with the policy Orphan, a stale cache would
   * adopt its dependents again, and the garbage collector would delete them.
   */
  private void adopt(Tree owner, List<Tree> orphans, SyncPlan plan) {
    Set<Tree> known = confirmed.of(owner, plan);
    known.retainAll(new LinkedHashSet<>(orphans));
    known.forEach(one -> plan.send(ApiRequest.update(kind, adopted(one, owner))));
    if (known.size() < orphans.size()) {
      plan.send(ApiRequest.get(ownerKind, owner.namespace(), owner.name()))
          .then(result -> {
            if (result.body().uid().equals(owner.uid()) && !result.body().isDeleting()) {
              known.addAll(orphans);
              plan.againAfter(0);
            }
            return Optional.empty();
          });
    }
  }

  private Tree adopted(Tree orphan, Tree owner) {
    Tree owned = Owners.controlledBy(Owners.released(orphan, owner.uid()), owner);
    return ownerKind == ApiKind.JOB ? JobTally.tracked(owned) : owned;
  }
}
