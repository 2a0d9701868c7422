package dev.swarmsim.simulator.advice.kube.outage;

import static dev.swarmsim.simulator.advice.kube.outage.KubeEventKind.UNSCHEDULABLE;
import static dev.swarmsim.simulator.advice.kube.outage.KubeEventKind.container;
import static dev.swarmsim.simulator.advice.kube.outage.KubeEventKind.evidence;
import static dev.swarmsim.simulator.base.text.Durations.SECOND_NANOS;

import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.SimAnnotations;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.patch.PatchForms;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.outage.OutageTimeline;
import dev.swarmsim.simulator.advice.outage.RealEvent;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.scenario.Behaviour;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Reconstructs the releases of one workload from real events, and adds a step for each. Events do
 * not contain pod templates, so a new template is guessed: it gets the images that were pulled, and
 * a defect that causes the warnings of its first pod.
 */
final class KubeReleases {
  private static final String RESTARTED = "kubectl.kubernetes.io/restartedAt";

  /** A pod template as the events show it, and as it is played, with the guessed defect. */
  private record Revision(Tree known, Tree played, boolean bad) {}

  private final Tree workload;
  private final WorkloadEvents workloads;
  private final List<PodHistory> pods;
  private final OutageTimeline outage;
  private final List<Revision> history = new ArrayList<>();
  private final Map<String, Revision> bySet = new TreeMap<>();
  private final List<String> comments = new ArrayList<>();

  KubeReleases(
      Tree workload, WorkloadEvents workloads, List<PodHistory> pods, OutageTimeline outage) {
    this.workload = workload;
    this.workloads = workloads;
    this.pods = pods;
    this.outage = outage;
    history.add(
        new Revision(workload.tree("spec.template"), workload.tree("spec.template"), false));
  }

  boolean any() {
    return history.size() > 1;
  }

  boolean isBad() {
    return history.getLast().bad();
  }

  /** Returns the present image of each container. */
  Map<String, String> images() {
    return WorkloadEvents.imagesOf(history.getLast().known());
  }

  void command(RealEvent event, String verb, Collection<String> arguments, String... more) {
    var words = new ArrayList<>(List.of(verb.split(" ", -1)));
    words.add(workload.text("kind").toLowerCase(Locale.ROOT) + "/" + workload.name());
    words.addAll(arguments);
    words.addAll(List.of("-n", workload.namespace()));
    outage.command(event.nanos(), words, event, evidence(event), more);
  }

  /**
   * Adds the step of a rollout.
   *
   * @param set the key of its replica set; empty unless the workload is a deployment
   * @param pulls the events that name its images
   */
  void add(
      RealEvent start, String set, Collection<RealEvent> pulls, Optional<PodHistory> firstPod) {
    comments.clear();
    Revision next =
        bySet.containsKey(set) && !set.isEmpty()
            ? bySet.get(set)
            : revision(start, set, pulls, firstPod);
    bySet.put(set, next);
    Tree before = workload.with("spec.template", history.getLast().played());
    Tree after = workload.with("spec.template", next.played());
    ApiKind kind = ApiKind.of(workload).orElseThrow();
    Optional<Tree> patch = PatchForms.strategic(kind.type(), before, after);
    List<String> images = patch.map(one -> PatchForms.images(kind, before, one)).orElse(List.of());
    String[] more = comments.toArray(String[]::new);
    if (!images.isEmpty()) {
      command(start, "set image", images, more);
    } else if (any() && next.played().equals(history.get(history.size() - 2).played())) {
      command(start, "rollout undo", List.of(), more);
    } else if (next.played()
        .equals(
            history
                .getLast()
                .played()
                .withAnnotation(RESTARTED, next.played().annotations().value(RESTARTED)))) {
      command(start, "rollout restart", List.of(), more);
    } else {
      command(
          start,
          "patch",
          patch.isPresent()
              ? List.of("-p", patch.get().toString())
              : List.of("--type=merge", "-p", PatchForms.merge(before, after).toString()),
          more);
    }
    history.add(next);
  }

  private Revision revision(
      RealEvent start, String set, Collection<RealEvent> pulls, Optional<PodHistory> firstPod) {
    Tree known = history.getLast().known();
    for (RealEvent pull : pulls) {
      if (!pull.value(0).equals(WorkloadEvents.imagesOf(known).get(container(pull)))) {
        known = edit(known, pull, one -> one.put("image", pull.value(0)));
        comments.add(RealEvent.date(pull.nanos()) + " " + evidence(pull));
      }
    }
    Optional<Tree> imported =
        workloads.revisions(workload).stream().filter(one -> one.key().equals(set)).findFirst();
    if (imported.isPresent()) {
      known = WorkloadEvents.withoutHash(WorkloadEvents.templateOf(imported.get()));
      if (known.equals(history.getFirst().known())) {
        return history.getFirst();
      }
    }
    if (firstPod.isEmpty()) {
      outage.doubt(
          "no event shows a pod of the release of "
              + workload.key()
              + " at "
              + RealEvent.date(start.nanos()));
    }
    boolean bad = firstPod.filter(PodHistory::isSick).isPresent();
    Tree played = bad ? withDefect(known, firstPod.orElseThrow(), imported.isPresent()) : known;
    // A new replica set needs a template that differs from all earlier ones.
    if ((set.isEmpty() ? List.of(history.getLast()) : history)
        .stream().map(Revision::played).anyMatch(played::equals)) {
      comments.add("guess: the events do not say what was changed, so the pods are only replaced");
      String date = RealEvent.date(start.nanos());
      return new Revision(
          known.withAnnotation(RESTARTED, date), played.withAnnotation(RESTARTED, date), bad);
    }
    return new Revision(known, played, bad);
  }

  /** Changes the container that an event is about, or else the first. */
  private static Tree edit(Tree template, RealEvent event, UnaryOperator<Tree> change) {
    String name =
        container(event).isEmpty()
            ? template.trees("spec.containers").getFirst().text("name")
            : container(event);
    String path =
        template.trees("spec.initContainers").stream()
                .anyMatch(one -> one.text("name").equals(name))
            ? "spec.initContainers"
            : "spec.containers";
    return template.with(
        path,
        template.trees(path).stream()
            .map(one -> one.text("name").equals(name) ? change.apply(one) : one)
            .toList());
  }

  private Tree withDefect(Tree template, PodHistory pod, boolean imported) {
    RealEvent warning = pod.warnings().getFirst();
    comments.add(RealEvent.date(warning.nanos()) + " " + evidence(warning));
    if (pod.crashes()) {
      return crashing(template, pod, pod.warning(KubeEventKind.CRASH_LOOP).orElseThrow());
    } else if (!pod.failures(".*").isEmpty()) {
      return unhealthy(template, pod);
    } else if ((imported && UNSCHEDULABLE.has(warning))
        || pod.first(KubeEventKind.STARTED).isPresent()) {
      return template;
    }
    Tree guessed = template;
    if (UNSCHEDULABLE.has(warning) && !warning.value(0).isEmpty()) {
      String resource = warning.value(0);
      guessed =
          edit(
              template,
              warning,
              one ->
                  one.without("resources.limits." + resource)
                      .with(
                          "resources.requests." + resource,
                          resource.equals("cpu") ? "999" : "99Ti"));
    } else if (UNSCHEDULABLE.has(warning) && !warning.value(1).isEmpty()) {
      guessed = template.with("spec.nodeSelector.no-node-has-this-label", "true");
    } else if (KubeEventKind.MISSING_KEY.has(warning) && !imported) {
      String path = warning.value(1).equals("Secret") ? "secretKeyRef" : "configMapKeyRef";
      Tree source = Tree.of(path, Tree.of("key", warning.value(0), "name", warning.value(2)));
      guessed =
          edit(
              template,
              warning,
              one -> one.plus("env", Tree.of("name", "KEY", "valueFrom", source)));
    } else if (KubeEventKind.MISSING_OBJECT.has(warning)) {
      String kind = warning.value(0).replace("configmap", "configMap");
      // Use another name, because the copy assumes that the secrets of imported templates exist.
      String name = warning.value(1) + (imported ? "-missing" : "");
      Tree volume =
          Tree.of("name", "missing")
              .with(kind.equals("secret") ? "secret.secretName" : "configMap.name", name);
      guessed =
          container(warning).isEmpty()
              ? edit(
                  template.plus("spec.volumes", volume),
                  warning,
                  one ->
                      one.plus("volumeMounts", Tree.of("mountPath", "/missing", "name", "missing")))
              : edit(
                  template,
                  warning,
                  one -> one.plus("envFrom", Tree.EMPTY.with(kind + "Ref.name", name)));
    }
    if (!guessed.equals(template)) {
      comments.add(
          "guess: a change that gives this warning; an import from after the outage has a"
              + " deployment's true one");
    }
    return guessed;
  }

  /** Makes a template crash. The first restart is immediate, so back-off follows two runs. */
  private Tree crashing(Tree template, PodHistory pod, RealEvent backOff) {
    long startNanos = pod.starts(backOff).stream().findFirst().orElse(backOff).nanos();
    long seconds = Math.max(0, (backOff.nanos() - startNanos) / SECOND_NANOS / 2 - 1);
    comments.add("guess: the exit code; no event says why the container ended");
    String image = WorkloadEvents.imagesOf(template).getOrDefault(container(backOff), "");
    Set<String> crashing =
        pods.stream().filter(PodHistory::crashes).map(one -> one.key).collect(Collectors.toSet());
    // Let the image itself crash only if no working pod has it. An image's behaviour applies to
    // all digests of a tag, and without a tag to all tags.
    if (image.matches("[^@]+:[^/@]+")
        && !images().containsValue(image)
        && Pods.allContainers(template).size() == 1
        && workloads.podsWith(image).allMatch(crashing::contains)) {
      outage.image(image, Behaviour.exiting(seconds * SECOND_NANOS, 1));
      return template;
    }
    return template.withAnnotation(
        SimAnnotations.EXITS + "." + container(backOff), "1 after " + seconds + "s");
  }

  private static Tree unhealthy(Tree template, PodHistory pod) {
    Optional<RealEvent> kill = pod.first(KubeEventKind.PROBE_KILL);
    List<RealEvent> failures = pod.failures(kill.isPresent() ? "Liveness|Startup" : ".*");
    if (failures.isEmpty()) {
      return template;
    }
    RealEvent first = failures.getFirst();
    long startNanos = pod.starts(first).stream().findFirst().orElse(first).nanos();
    long seconds = (first.nanos() - startNanos - pod.periodNanos(first)) / SECOND_NANOS;
    boolean late = seconds > pod.probe(first).number("initialDelaySeconds") + 2;
    String result = late ? "fails after " + seconds + "s" : "fails";
    if (!late && kill.isEmpty() && pod.hasRecovered()) {
      result =
          "passes after " + ((failures.getLast().nanos() - startNanos) / SECOND_NANOS + 1) + "s";
    }
    // The release may have added the probe.
    String field = kill.map(event -> event.value(0)).orElse("readiness") + "Probe";
    long period =
        kill.map(event -> Math.max(1, Prose.seconds(event.nanos() - first.nanos()) / 2))
            .orElse(10L);
    Tree probe = Tree.of("periodSeconds", period).with("tcpSocket.port", 80L);
    return edit(template, first, one -> one.withDefault(field, probe))
        .withAnnotation(
            SimAnnotations.HEALTH + "." + container(first), pod.failingProbes() + result);
  }
}
