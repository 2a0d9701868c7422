package dev.swarmsim.simulator.kube.harm;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.rules.LimitRanges;
import dev.swarmsim.kubernetes.rules.RuleTable;
import dev.swarmsim.kubernetes.scheduling.PlacementModel;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Computes whether the next pod of a workload has a node, with the scheduler's filters. */
public final class NextPlaces {
  private final ObjectCache objects;

  /** Null until it is first used. */
  private PlacementModel model;

  /** A pod whose successor has no node; of a cron job, its next pod. */
  public record Homeless(Tree pod, String reason) {}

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
    Tree spec = pod.tree("spec");
    Tree node = objects.find(ApiKind.NODE, "", Pods.node(pod)).orElse(Tree.EMPTY);
    return !Nodes.tolerates(spec, Nodes.taints(node))
        || !Nodes.isSelected(spec, node)
        || !Pods.claims(pod).isEmpty()
        || Stream.of("podAffinity", "podAntiAffinity")
            .anyMatch(
                part ->
                    spec.tree("affinity")
                        .tree(part)
                        .has("requiredDuringSchedulingIgnoredDuringExecution"))
        || spec.trees("topologySpreadConstraints").stream()
            .anyMatch(one -> one.text("whenUnsatisfiable").equals("DoNotSchedule"));
  }

  Optional<String> refusal(Tree old, Tree pod) {
    if (model == null) {
      model = new PlacementModel(objects);
    }
    return model.refusalInPlaceOf(old, pod);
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
