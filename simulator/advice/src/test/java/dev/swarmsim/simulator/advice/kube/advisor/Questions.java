package dev.swarmsim.simulator.advice.kube.advisor;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.kube.maintenance.KubeUpkeep;
import dev.swarmsim.simulator.advice.kube.plan.KubePlanner;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeRehearsal;
import dev.swarmsim.simulator.advice.kube.rehearsal.TestClusters;
import dev.swarmsim.simulator.advice.maintenance.NodeSafety;
import dev.swarmsim.simulator.advice.plan.Forecast;
import dev.swarmsim.simulator.advice.plan.PlanAdvice;
import dev.swarmsim.simulator.advice.plan.PlanRequest;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Asks the operators' questions of a small imported cluster. */
final class Questions {
  private Questions() {}

  static KubeRehearsal copy(String manifests, Consumer<SortedMap<ApiKind, List<Tree>>> edit) {
    return TestClusters.open(TestClusters.imported(manifests, edit).spec("copy"));
  }

  static KubeRehearsal copy(String manifests) {
    return copy(manifests, _ -> {});
  }

  static Advice drain(KubeRehearsal copy) {
    return NodeSafety.of(
        new KubeUpkeep(),
        copy,
        "w1",
        List.of(NodeSafety.Operation.DRAIN),
        Times.MINUTE,
        OptionalInt.of(1));
  }

  static Advice plan(KubeRehearsal copy, String manifests) {
    return plan(copy, List.of("apply", "-f", "new.yaml"), Map.of("new.yaml", manifests));
  }

  static Advice plan(KubeRehearsal copy, List<String> words, Map<String, String> files) {
    return PlanAdvice.of(
        "",
        Forecast.of(
            copy,
            run -> KubePlanner.plan(run, PlanRequest.of(words, files, false)),
            OptionalInt.of(1)));
  }

  static String text(Advice advice) {
    return advice.verdict() + advice.blocks() + advice.data();
  }

  /** Returns the kind and subject of each harm of a plan; a doubtful one ends with "?". */
  static List<String> harms(Advice advice) {
    return ((List<?>) advice.data().get("harms"))
        .stream()
            .map(one -> (Map<?, ?>) one)
            .map(harm ->
                "%s %s %s%s"
                    .formatted(
                        harm.get("kind"),
                        harm.get("subjectKind"),
                        harm.get("subject"),
                        harm.get("dependsOn") == null ? "" : "?"))
            .toList();
  }

  static void assertSays(String expected, Advice advice) {
    assertTrue(text(advice).contains(expected), text(advice));
  }

  static Consumer<SortedMap<ApiKind, List<Tree>>> each(ApiKind kind, UnaryOperator<Tree> change) {
    return objects -> objects.put(kind, objects.get(kind).stream().map(change).toList());
  }
}
