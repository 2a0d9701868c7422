package dev.swarmsim.kubernetes.controller;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.control.CacheChange;
import dev.swarmsim.kubernetes.control.Controller;
import dev.swarmsim.kubernetes.control.SyncPlan;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.List;
import java.util.function.Consumer;

/** Keeps one pod of a daemon set on each node that it fits. The scheduler places them. */
final class DaemonSetController implements Controller {
  /** The most pods that one sync creates, and the most that it deletes. */
  private static final int BURST = 250;

  private final Ownership revisions =
      new Ownership(ApiKind.DAEMON_SET, ApiKind.CONTROLLER_REVISION);
  private final Ownership daemons = new Ownership(ApiKind.DAEMON_SET, ApiKind.POD);
  private final Memories<SlowStart> batches = new Memories<>(ApiKind.DAEMON_SET, SlowStart::new);
  private final Memories<DaemonBackoff> backoffs =
      new Memories<>(ApiKind.DAEMON_SET, DaemonBackoff::new);

  @Override
  public String name() {
    return "daemonset-controller";
  }

  @Override
  public void changed(CacheChange change, Consumer<String> enqueue) {
    change.enqueueOwners(ApiKind.DAEMON_SET, ApiKind.POD, enqueue);
    change.enqueueOwners(ApiKind.DAEMON_SET, ApiKind.CONTROLLER_REVISION, enqueue);
    if (change.kind() == ApiKind.NODE && change.affects("metadata.labels", "spec.taints")) {
      change
          .objects()
          .byKey(ApiKind.DAEMON_SET)
          .forEach((key, set) -> {
            if (change.after().isEmpty() || needsSync(set, change.after(), change.objects())) {
              enqueue.accept(key);
            }
          });
    }
  }

  /** As in Kubernetes, a new taint that lets the pod stay leaves the set's status outdated. */
  private static boolean needsSync(Tree set, Tree node, ObjectCache objects) {
    List<Tree> pods =
        objects.podsOn(node.name()).stream()
            .filter(pod -> Owners.controller(pod).text("uid").equals(set.uid()))
            .toList();
    DaemonTemplate.Place place = DaemonTemplate.of(set, "").place(node, pods);
    return pods.isEmpty()
        ? place.desired()
        : !place.keeps() || set.number("status.numberMisscheduled") > 0;
  }

  @Override
  public void sync(String key, SyncPlan plan) {
    plan.objects()
        .find(ApiKind.DAEMON_SET, key)
        .filter(set -> !set.isDeleting())
        .ifPresent(set ->
            revisions
                .claim(set, plan)
                .flatMap(owned -> TemplateHistory.of(ApiKind.DAEMON_SET, set, owned, plan))
                .ifPresent(history ->
                    daemons.claim(set, plan).ifPresent(pods -> sync(set, history, pods, plan))));
  }

  private void sync(Tree set, TemplateHistory history, List<Tree> pods, SyncPlan plan) {
    var template = DaemonTemplate.of(set, history.latest().labels().value(TemplateHistory.HASH));
    List<DaemonTemplate.Place> places = template.places(pods, plan.objects());
    plan.examined(places.size());
    var changes = new DaemonChanges(set, template, places, plan);
    changes.decide(backoffs.of(set, plan));
    batches
        .of(set, plan)
        .create(
            set, changes.created().stream().limit(BURST).map(template::pod).toList(), BURST, plan);
    changes.deleted().stream().limit(BURST).forEach(pod -> Dependents.delete(set, pod, plan));
    plan.setStatus(ApiKind.DAEMON_SET, set, set.put("status", status(set, template, places, plan)));
    history.truncate(pods, true, plan);
  }

  /** Counts nodes. Of two pods on a node, the older one counts. */
  private static Tree status(
      Tree set, DaemonTemplate template, List<DaemonTemplate.Place> places, SyncPlan plan) {
    long desired = Dependents.count(places, DaemonTemplate.Place::desired);
    List<Tree> scheduled =
        places.stream()
            .filter(DaemonTemplate.Place::desired)
            .flatMap(place -> place.pods().stream().limit(1))
            .toList();
    long available = Dependents.count(scheduled, pod -> Dependents.isAvailable(set, pod, plan));
    return set.tree("status")
        .put("observedGeneration", set.at("metadata.generation"))
        .put("desiredNumberScheduled", desired)
        .put("currentNumberScheduled", scheduled.size())
        .put(
            "numberMisscheduled",
            Dependents.count(
                places, place -> place.exists() && !place.desired() && !place.pods().isEmpty()))
        .put("numberReady", Dependents.count(scheduled, Pods::isReady))
        .put("updatedNumberScheduled", Dependents.count(scheduled, template::isNew))
        .put("numberAvailable", available)
        .put("numberUnavailable", desired - available);
  }
}
