package dev.swarmsim.kubernetes.controller;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.control.CacheChange;
import dev.swarmsim.kubernetes.control.Controller;
import dev.swarmsim.kubernetes.control.SyncPlan;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.rules.StorageRules;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Keeps a deleted claim while a pod on a node names it, and a deleted volume while it is bound.
 *
 * <p>A key is a volume's key, or a namespace. So all its claims share one live list of pods.
 */
final class VolumeProtection implements Controller {
  private static final String VOLUME_FINALIZER = StorageRules.VOLUME_PROTECTION;
  private static final String CLAIM_FINALIZER = StorageRules.CLAIM_PROTECTION;

  @Override
  public String name() {
    return "volume-protection-controller";
  }

  /** Returns whether a live object lacks its finalizer, or a deleted one still has it. */
  private static boolean needsWork(Tree object, String finalizer) {
    return !object.isEmpty() && object.isDeleting() == Owners.hasFinalizer(object, finalizer);
  }

  @Override
  public void changed(CacheChange change, Consumer<String> enqueue) {
    Tree object = change.object();
    if (change.kind() == ApiKind.VOLUME && needsWork(change.after(), VOLUME_FINALIZER)) {
      enqueue.accept(object.key());
    } else if (change.kind() == ApiKind.CLAIM && needsWork(change.after(), CLAIM_FINALIZER)) {
      enqueue.accept(object.namespace());
    } else if (change.kind() == ApiKind.POD
        && change.after().isEmpty()
        && Pods.claims(object).stream()
            .flatMap(
                name -> change.objects().find(ApiKind.CLAIM, object.namespace(), name).stream())
            .anyMatch(Tree::isDeleting)) {
      enqueue.accept(object.namespace());
    }
  }

  @Override
  public void sync(String key, SyncPlan plan) {
    if (key.startsWith("/")) {
      plan.objects()
          .find(ApiKind.VOLUME, key)
          .filter(volume -> needsWork(volume, VOLUME_FINALIZER))
          .filter(volume -> !volume.isDeleting() || !volume.text("status.phase").equals("Bound"))
          .ifPresent(volume -> toggle(ApiKind.VOLUME, volume, VOLUME_FINALIZER, plan));
    } else {
      syncClaims(key, plan);
    }
  }

  private static void syncClaims(String namespace, SyncPlan plan) {
    Collection<Tree> pods = plan.objects().in(ApiKind.POD, namespace);
    plan.examined(pods.size());
    Set<String> used = usedBy(pods);
    var unused = new ArrayList<Tree>();
    for (Tree claim : plan.objects().in(ApiKind.CLAIM, namespace)) {
      if (needsWork(claim, CLAIM_FINALIZER) && !claim.isDeleting()) {
        toggle(ApiKind.CLAIM, claim, CLAIM_FINALIZER, plan);
      } else if (needsWork(claim, CLAIM_FINALIZER) && !used.contains(claim.name())) {
        unused.add(claim);
      }
    }
    if (!unused.isEmpty()) {
      plan.send(ApiRequest.list(ApiKind.POD, namespace))
          .next(result -> {
            Set<String> live = usedBy(result.body().trees("items"));
            for (Tree claim : unused) {
              if (result.succeeded() && !live.contains(claim.name())) {
                toggle(ApiKind.CLAIM, claim, CLAIM_FINALIZER, plan);
              } else {
                plan.againAfter(LiveReads.RETRY_NANOS);
              }
            }
          });
    }
  }

  private static Set<String> usedBy(Collection<Tree> pods) {
    return pods.stream()
        .filter(pod -> !Pods.node(pod).isEmpty())
        .flatMap(pod -> Pods.claims(pod).stream())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static void toggle(ApiKind kind, Tree object, String finalizer, SyncPlan plan) {
    plan.send(
        ApiRequest.update(
            kind,
            object.isDeleting()
                ? Owners.withoutFinalizer(object, finalizer)
                : object.plus(Owners.FINALIZERS, finalizer)));
  }
}
