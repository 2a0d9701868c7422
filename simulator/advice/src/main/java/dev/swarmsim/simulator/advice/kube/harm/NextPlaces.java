package dev.swarmsim.simulator.advice.kube.harm;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.control.VolumeMatching;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.rules.LimitRanges;
import dev.swarmsim.kubernetes.rules.RuleTable;
import dev.swarmsim.kubernetes.scheduling.PlacementModel;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeMessages;
import java.util.List;
import java.util.Optional;

/** Computes whether the next pod of a workload has a node, with the scheduler's filters. */
public final class NextPlaces {
  private final ObjectCache objects;

  /** Null until it is first used. */
  private PlacementModel model;

  /** A pod whose successor has no node; of a cron job, its next pod. */
  public record Homeless(Tree pod, Harm.Reason reason) {}

  /** The objects must not change afterwards. */
  public NextPlaces(ObjectCache objects) {
    this.objects = objects;
  }

  /** Returns one of a workload's ready pods that could not be replaced. */
  public Optional<Homeless> of(Tree workload, List<Tree> ready) {
    if (workload.has("spec.jobTemplate")) {
      Tree pod = podOfCronJob(workload);
      return refusal(Tree.EMPTY, pod).map(reason -> new Homeless(pod, reason));
    }
    return ready.stream()
        .filter(this::mayLoseItsPlace)
        .flatMap(pod -> refusal(pod, pod).map(reason -> new Homeless(pod, reason)).stream())
        .findFirst();
  }

  /** Any other pod leaves a place that its successor can take. */
  private boolean mayLoseItsPlace(Tree pod) {
    Tree node = objects.find(ApiKind.NODE, "", Pods.node(pod)).orElse(Tree.EMPTY);
    return PlacementModel.mayLoseItsPlace(pod, node)
        || !Pods.claims(pod).stream()
            .allMatch(claim -> isBoundAt(pod.namespace() + "/" + claim, node));
  }

  private boolean isBoundAt(String claim, Tree node) {
    return objects
        .find(ApiKind.CLAIM, claim)
        .filter(one -> !one.isDeleting())
        .flatMap(one -> objects.find(ApiKind.VOLUME, "", one.text("spec.volumeName")))
        .filter(volume ->
            VolumeMatching.isAt(volume, node)
                && Nodes.topology(volume, "zone").isEmpty()
                && Nodes.topology(volume, "region").isEmpty())
        .isPresent();
  }

  Optional<Harm.Reason> refusal(Tree old, Tree pod) {
    if (model == null) {
      model = new PlacementModel(objects);
    }
    return model.refusalInPlaceOf(old, pod).map(message -> KubeMessages.ofScheduler(pod, message));
  }

  private Tree podOfCronJob(Tree cron) {
    Tree pod =
        cron.tree("spec.jobTemplate.spec.template").with("metadata.namespace", cron.namespace());
    Tree priority =
        objects
            .find(ApiKind.PRIORITY_CLASS, "", pod.text("spec.priorityClassName"))
            .orElse(Tree.EMPTY);
    return LimitRanges.withDefaults(RuleTable.of(ApiKind.POD).defaults(pod), objects)
        .with("spec.priority", priority.get("value"))
        .with("spec.preemptionPolicy", priority.get("preemptionPolicy"));
  }
}
