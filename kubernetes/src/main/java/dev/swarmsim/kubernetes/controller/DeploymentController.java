package dev.swarmsim.kubernetes.controller;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.control.CacheChange;
import dev.swarmsim.kubernetes.control.Controller;
import dev.swarmsim.kubernetes.control.Notice;
import dev.swarmsim.kubernetes.control.SyncPlan;
import dev.swarmsim.kubernetes.object.Names;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Keeps one replica set for each template of a deployment, and moves its replicas to the newest.
 */
final class DeploymentController implements Controller {
  static final String REVISION = "deployment.kubernetes.io/revision";

  private static final String HISTORY = "deployment.kubernetes.io/revision-history";
  private static final int MAX_HISTORY_LENGTH = 2000;
  private static final int MAX_NAME_LENGTH = 253;
  private static final String HASH = "pod-template-hash";
  private static final List<String> NOT_COPIED =
      List.of(
          REVISION,
          HISTORY,
          RolloutSizes.DESIRED,
          RolloutSizes.MAX,
          "kubectl.kubernetes.io/last-applied-configuration",
          "deprecated.deployment.rollback.to");

  /** The condition that says how the creation of a set has ended, until it is written. */
  private static final class Creation {
    private Tree condition = Tree.EMPTY;
  }

  private final Ownership ownership = new Ownership(ApiKind.DEPLOYMENT, ApiKind.REPLICA_SET);
  private final Memories<Creation> creations = new Memories<>(ApiKind.DEPLOYMENT, Creation::new);

  @Override
  public String name() {
    return "deployment-controller";
  }

  @Override
  public void changed(CacheChange change, Consumer<String> enqueue) {
    change.enqueueOwners(ApiKind.DEPLOYMENT, ApiKind.REPLICA_SET, enqueue);
    // Recreate waits for the old pods, which their set no longer counts.
    if (change.kind() == ApiKind.POD
        && (change.after().isEmpty() || Pods.isFinished(change.after()))) {
      Tree pod = change.object();
      change
          .objects()
          .find(ApiKind.REPLICA_SET, pod.namespace(), Owners.controller(pod).text("name"))
          .ifPresent(
              set -> enqueue.accept(pod.namespace() + "/" + Owners.controller(set).text("name")));
    }
  }

  @Override
  public void sync(String key, SyncPlan plan) {
    plan.objects()
        .find(ApiKind.DEPLOYMENT, key)
        .ifPresent(deployment ->
            ownership
                .claim(deployment, plan)
                .map(sets -> sets.stream().sorted(Dependents.byAge()).toList())
                .ifPresent(sets -> sync(deployment, sets, plan)));
  }

  private void sync(Tree deployment, List<Tree> sets, SyncPlan plan) {
    Tree template = withoutHash(deployment.tree("spec.template"));
    Tree newest =
        sets.stream()
            .filter(set -> withoutHash(set.tree("spec.template")).equals(template))
            .findFirst()
            .orElse(Tree.EMPTY);
    List<Tree> old = sets.stream().filter(set -> !set.uid().equals(newest.uid())).toList();
    long next = old.stream().mapToLong(DeploymentController::revision).max().orElse(0) + 1;
    Tree annotated = newest.isEmpty() ? newest : annotated(newest, deployment, next);
    if (!annotated.equals(newest)) {
      plan.send(ApiRequest.update(ApiKind.REPLICA_SET, annotated));
      return;
    }
    var rollout = new RolloutSizes(deployment, newest, old, plan);
    Creation creation = creations.of(deployment, plan);
    boolean paused = deployment.flag("spec.paused");
    boolean rolls = !deployment.isDeleting() && !paused && !rollout.isRescaled();
    if (rolls && !rollout.mustWaitForOldPods()) {
      if (newest.isEmpty()) {
        create(deployment, next, rollout, creation, plan);
        return;
      }
      rollout.advance();
    } else if (!rolls && !deployment.isDeleting()) {
      rollout.rescale();
    }
    if (!deployment.isDeleting()
        && (paused || (rolls && DeploymentStatus.isComplete(deployment)))) {
      deleteHistory(deployment, old, plan);
    }
    new DeploymentStatus(deployment, newest, sets, plan).update(creation.condition, rolls);
    creation.condition = Tree.EMPTY;
  }

  static Tree withoutHash(Tree template) {
    return template.withLabel(HASH, null);
  }

  private static long revision(Tree set) {
    return Dependents.annotation(set, REVISION);
  }

  /**
   * Gives a set the deployment's annotations, such as its change cause, and at least a revision.
   */
  private static Tree annotated(Tree set, Tree deployment, long revision) {
    Tree annotations =
        set.annotations()
            .putAll(
                deployment
                    .annotations()
                    .mapValues((key, value) -> NOT_COPIED.contains(key) ? null : value));
    if (revision(set) < revision) {
      annotations = annotations.put(REVISION, Long.toString(revision));
      if (revision(set) > 0) {
        annotations = annotations.put(HISTORY, history(annotations.value(HISTORY), revision(set)));
      }
    }
    return set.with("metadata.annotations", annotations)
        .with("spec.minReadySeconds", deployment.at("spec.minReadySeconds"));
  }

  /** Appends a revision that a set has had, and drops the oldest that no longer fit. */
  private static String history(String earlier, long revision) {
    String all = (earlier.isEmpty() ? "" : earlier + ",") + revision;
    int excess = all.length() - MAX_HISTORY_LENGTH;
    return excess > 0 ? all.substring(all.indexOf(',', excess - 1) + 1) : all;
  }

  private static void create(
      Tree deployment, long revision, RolloutSizes rollout, Creation creation, SyncPlan plan) {
    long collisions = deployment.number("status.collisionCount");
    Tree set = annotated(newSet(deployment, collisions), deployment, revision);
    if (plan.objects().find(ApiKind.REPLICA_SET, set.key()).isPresent()) {
      plan.setStatus(
          ApiKind.DEPLOYMENT, deployment, deployment.with("status.collisionCount", collisions + 1));
      return;
    }
    if (creation.condition.text("status").equals("False")) {
      plan.setStatus(
          ApiKind.DEPLOYMENT,
          deployment,
          DeploymentStatus.withProgressing(deployment, creation.condition, plan));
    }
    Tree sized = rollout.initial(set);
    plan.send(ApiRequest.create(ApiKind.REPLICA_SET, sized))
        .then(result -> {
          if (result.succeeded()) {
            creation.condition =
                DeploymentStatus.progressing(
                    "True",
                    "NewReplicaSetCreated",
                    "Created new replica set \"" + set.name() + "\"");
            return rollout.scaled(set, sized);
          } else if (result.code() == 409 || Dependents.isTooLate(result)) {
            return Optional.empty();
          }
          String reason = "ReplicaSetCreateError";
          String message =
              "Failed to create new replica set \"%s\": %s".formatted(set.name(), result.message());
          creation.condition = DeploymentStatus.progressing("False", reason, message);
          return Optional.of(Notice.warning(deployment, reason, message));
        });
  }

  private static Tree newSet(Tree deployment, long collisions) {
    String hash = Names.hash(deployment.tree("spec.template"), collisions);
    Tree template = deployment.tree("spec.template").withLabel(HASH, hash);
    Tree selector = deployment.tree("spec.selector");
    String name = deployment.name();
    String prefix = name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH - 1 - hash.length()));
    return Owners.controlledBy(
        ApiKind.REPLICA_SET
            .named(deployment.namespace(), prefix + "-" + hash)
            .with("metadata.labels", template.labels())
            .with("spec.template", template)
            .with(
                "spec.selector",
                selector.put("matchLabels", selector.tree("matchLabels").put(HASH, hash))),
        deployment);
  }

  private static void deleteHistory(Tree deployment, List<Tree> old, SyncPlan plan) {
    List<Tree> kept =
        old.stream()
            .filter(set -> !set.isDeleting())
            .sorted(Comparator.comparingLong(DeploymentController::revision))
            .toList();
    kept.stream()
        .limit(Math.max(0, kept.size() - deployment.count("spec.revisionHistoryLimit")))
        .filter(set -> set.number("spec.replicas") == 0 && set.number("status.replicas") == 0)
        .filter(set -> set.number("status.observedGeneration") >= set.number("metadata.generation"))
        .forEach(set -> plan.send(ApiRequest.delete(ApiKind.REPLICA_SET, set)));
  }
}
