package dev.swarmsim.simulator.advice.kube.plan;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.table.AutoscalerTargets;
import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeUnknowns;
import dev.swarmsim.simulator.advice.kube.rehearsal.WorkloadImpact;
import dev.swarmsim.simulator.advice.plan.ChangeText;
import dev.swarmsim.simulator.advice.plan.Forecast;
import dev.swarmsim.simulator.advice.plan.ObjectChange;
import dev.swarmsim.simulator.advice.plan.PlanAdvice;
import dev.swarmsim.simulator.advice.plan.PlanWording;
import dev.swarmsim.simulator.advice.plan.Rollout;
import dev.swarmsim.simulator.advice.rehearsal.Runs;
import dev.swarmsim.simulator.base.text.Prose;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Words the plan of a kubectl command.
 *
 * @param submitted the cluster when kubectl had ended
 * @param imports the sentences on what another import would settle
 * @param doubted the changes of custom resources, which the sentence on doubts already names
 */
record KubePlanWording(
    KubeState before,
    KubeState submitted,
    KubeState after,
    KubeUnknowns unknowns,
    List<String> assumed,
    List<String> imports,
    Set<ObjectChange> doubted)
    implements PlanWording {
  /** kubectl may warn of each object, as when helm has created them. */
  private static final int MAX_WARNINGS = 3;

  @Override
  public Terms terms() {
    return new Terms("kubectl", "Kubernetes", "workload", List.of(), false, MAX_WARNINGS);
  }

  @Override
  public String ending(Rollout rollout) {
    String verb = rollout.reason().doubt().isPresent() ? "may" : "would";
    return switch (rollout.ending()) {
      case CONVERGED -> "it would converge";
      case PENDING -> Prose.count(rollout.pending(), "pod") + " " + verb + " stay pending";
      case FAILING -> "pods " + verb + " never become ready";
      case ROLLED_BACK, PAUSED, UNFINISHED -> "the rollout " + verb + " be stuck";
    };
  }

  @Override
  public Optional<String> course(Runs<Rollout> runs, ObjectChange.Operation operation) {
    Rollout worst = runs.worst(Rollout.BY_HARM);
    var impact = (WorkloadImpact) worst.impact();
    List<String> counts = ChangeText.counts(worst);
    if (impact.workload().isJob()) {
      return Optional.empty();
    } else if (counts.isEmpty()) {
      return Optional.of(impact.before() == 0 ? "no pod is ready" : "no pod restarts");
    }
    return Optional.of(ChangeText.course(runs, counts, unknowns.startTime(impact.started())));
  }

  @Override
  public String withoutImage(Rollout rollout) {
    return "the rollout is stuck with %s of %s ready"
        .formatted(rollout.impact().after(), rollout.desired());
  }

  @Override
  public String halfWay(Forecast forecast) {
    return "kubectl would fail, after changing "
        + Prose.count(forecast.changes().size(), "object")
        + ".";
  }

  @Override
  public List<String> assumptions(Runs<ObjectChange> change) {
    return Forecast.shown(change).untried().stream()
        .map(image -> image + " can be pulled and starts; no pod has run it")
        .toList();
  }

  @Override
  public List<Block.Paragraph> warnings(Runs<ObjectChange> change) {
    return Forecast.shown(change).operation() != ObjectChange.Operation.UNKNOWN
        ? List.of()
        : List.of(
            new Block.Paragraph(
                Tone.PLAIN, "it cannot be compared, so it may be new, changed or the same"));
  }

  @Override
  public List<Block> remarks(Forecast forecast, Map<String, Object> json) {
    json.put("assumptions", assumed);
    return Stream.concat(assumed.stream(), imports.stream())
        .<Block>map(text -> new Block.Paragraph(Tone.WARNING, text))
        .toList();
  }

  @Override
  public List<String> caveats(Forecast forecast) {
    var sentences = new ArrayList<String>();
    for (Tree scaler : submitted.objects().all(ApiKind.AUTOSCALER)) {
      Tree workload = AutoscalerTargets.workload(scaler, submitted.objects());
      int from = AutoscalerTargets.workload(scaler, before.objects()).count("spec.replicas");
      int to = workload.count("spec.replicas");
      int minimum = scaler.count("spec.minReplicas");
      if (!workload.isEmpty() && to < Math.min(from, minimum)) {
        sentences.add(
            "%s falls from %s to %s, below its autoscaler's minimum of %s."
                .formatted(workload.key(), from, Prose.count(to, "replica"), minimum));
      }
    }
    sentences.addAll(
        PlanAdvice.untried(
            forecast.changes().stream().flatMap(one -> Forecast.shown(one).untried().stream())));
    return sentences;
  }

  @Override
  public Block nodes() {
    return before.picture(after);
  }

  @Override
  public List<String> unjudged(ObjectChange change) {
    return UnjudgedSettings.of(change);
  }

  @Override
  public boolean hasOwnDoubt(ObjectChange change) {
    return doubted.contains(change);
  }
}
