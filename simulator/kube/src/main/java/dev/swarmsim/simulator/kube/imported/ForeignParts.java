package dev.swarmsim.simulator.kube.imported;

import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What acts in the real cluster, and not in its copy. A result that depends on one of these, or on
 * a kind that was not read, is undecided. All lists are sorted.
 *
 * @param webhooks the names of the webhooks, whose rules are in the capture
 * @param controllers the kinds of owners that are not built in, such as {@code Rollout.argoproj.io}
 * @param schedulers those that pods name instead of the default one
 */
public record ForeignParts(
    List<String> webhooks,
    List<String> admissionPolicies,
    List<String> nodeAutoscalers,
    List<String> controllers,
    List<String> schedulers) {

  static ForeignParts of(ClusterCapture capture) {
    return new ForeignParts(
        sorted(
            Stream.of(ApiKind.MUTATING_WEBHOOKS, ApiKind.VALIDATING_WEBHOOKS)
                .flatMap(kind -> capture.all(kind).stream())
                .flatMap(configuration -> configuration.trees("webhooks").stream())
                .map(hook -> hook.text("name"))),
        sorted(capture.all(ApiKind.ADMISSION_POLICY).stream().map(Tree::name)),
        sorted(nodeAutoscalers(capture)),
        sorted(
            capture.objects().values().stream()
                .flatMap(List::stream)
                .flatMap(object -> object.trees(Owners.PATH).stream())
                .filter(owner -> ApiKind.of(owner).isEmpty())
                .map(ApiKind::qualifiedKind)),
        sorted(
            capture.all(ApiKind.POD).stream()
                .map(pod -> pod.text("spec.schedulerName"))
                .filter(name -> !name.equals("default-scheduler"))));
  }

  /** A provider's autoscaler has no pod, but leaves its status or the labels of its nodes. */
  private static Stream<String> nodeAutoscalers(ClusterCapture capture) {
    List<String> traces =
        Stream.of(
                capture.all(ApiKind.POD).stream()
                    .flatMap(pod -> pod.trees("spec.containers").stream())
                    .map(container -> container.text("image")),
                capture.all(ApiKind.CONFIG_MAP).stream().map(Tree::name),
                capture.all(ApiKind.NODE).stream()
                    .flatMap(node -> Stream.of(node.labels(), node.annotations()))
                    .flatMap(map -> map.keys().stream()))
            .flatMap(Function.identity())
            .toList();
    return Stream.of("cluster-autoscaler", "karpenter")
        .filter(name ->
            traces.stream()
                .anyMatch(trace -> trace.startsWith(name) || trace.contains("/" + name)));
  }

  private static List<String> sorted(Stream<String> names) {
    return names.distinct().sorted().toList();
  }

  void addNotes(List<String> notes) {
    NoteText.add(notes, "not simulated: the webhooks %s", webhooks);
    NoteText.add(notes, "not simulated: the admission policies %s", admissionPolicies);
    NoteText.add(notes, "not simulated: the scaling of nodes by %s", nodeAutoscalers);
    NoteText.add(notes, "not simulated: the controllers of %s", controllers);
    NoteText.add(notes, "not simulated: the schedulers %s", schedulers);
  }
}
