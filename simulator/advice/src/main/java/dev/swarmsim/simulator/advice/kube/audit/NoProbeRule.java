package dev.swarmsim.simulator.advice.kube.audit;

import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.advice.audit.Event;
import dev.swarmsim.simulator.advice.audit.Remedy;
import dev.swarmsim.simulator.advice.audit.Severity;
import dev.swarmsim.simulator.advice.audit.Weakness;
import dev.swarmsim.simulator.advice.kube.harm.PodLevels;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeWorkload;
import dev.swarmsim.simulator.base.text.Prose;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds workloads that a service sends requests to, and that have no probe. */
final class NoProbeRule {
  /** Longer than the three probes that a readiness probe with the defaults needs. */
  private static final long HANG_NANOS = Times.MINUTE;

  private static final List<Integer> HTTP_PORTS = List.of(80, 3000, 5000, 8000, 8080, 9000, 9090);

  /** The names of ports that exist for a scraper, or only because a service needs one. */
  private static final String NO_REQUESTS = "dummy|unused|placeholder|.*metrics?";

  private static final String OWN_CHECK = "YOUR-CHECK";

  private NoProbeRule() {}

  static Stream<Weakness> find(AuditedKube cluster) {
    KubeState state = cluster.state();
    return cluster
        .lasting()
        .filter(one -> !state.ready(one).isEmpty() && state.object(one).has("spec.template"))

        // The probes of the platform and of operators are not the user's to choose.
        .filter(one ->
            !(cluster.hasOwnNodes() && one.namespace().equals("kube-system"))
                && ManagedObjects.manager(cluster, state.object(one)).isEmpty())
        .flatMap(one -> find(cluster, one).stream());
  }

  /** Any probe shows that they were thought of. */
  private static Optional<Weakness> find(AuditedKube cluster, KubeWorkload workload) {
    Tree object = cluster.state().object(workload);
    Tree pod = cluster.sample(workload);
    List<Tree> containers = object.trees(KubectlRemedies.POD + "containers");
    List<Tree> ports =
        PodTraits.services(cluster.state(), pod).stream()
            .flatMap(service -> service.trees("spec.ports").stream())
            .filter(port -> !port.text("name").matches(NO_REQUESTS))
            .toList();
    if (ports.isEmpty()
        || containers.stream()
            .anyMatch(one -> one.has("readinessProbe") || one.has("livenessProbe"))) {
      return Optional.empty();
    }
    String harm = "that pod still gets requests after " + Prose.duration(HANG_NANOS);
    var trial =
        new Weakness.Trial(
            Event.of(Event.Kind.HANG, workload.subject()).withAmount(HANG_NANOS),
            "a pod of " + workload.label() + " hangs",
            run -> run.unnoticed(workload.subject(), harm));
    String subject = cluster.subject(workload);
    String text = workload.label() + " is behind a service, and has no probe.";
    var weakness = new Weakness(KubeAuditRule.NO_HEALTH_CHECK, Severity.LOW, subject, text, trial);
    return Optional.of(
        PodLevels.rolls(object)
            ? weakness
                .curedBy(() -> probes(object, containers, ports.getFirst()))
                .advising("Or add a readiness probe of your own choice.")
            : weakness.advising(
                "Add a readinessProbe to the workload's template, and delete its pods one by"
                    + " one."));
  }

  /** A connection alone proves little, since the kernel accepts it for a program that hangs. */
  private static List<Remedy> probes(Tree object, List<Tree> containers, Tree port) {
    int number = Pods.port(containers, port.at("targetPort"));
    Tree container =
        containers.stream()
            .filter(one ->
                one.trees("ports").stream()
                    .anyMatch(declared -> declared.count("containerPort") == number))
            .findFirst()
            .orElse(containers.getFirst());
    var remedies = new ArrayList<Remedy>();
    if (HTTP_PORTS.contains(number) || port.text("name").matches("http(-.*)?|web")) {
      remedies.add(
          probe(object, container, Tree.of("httpGet", Tree.of("path", "/", "port", number)))
              .provided("Try the path first, since your image does not run here."));
    }
    remedies.add(
        probe(object, container, Tree.of("exec", Tree.of("command", List.of(OWN_CHECK))))
            .provided(
                "Put in a command of the image that fails when the program does not answer."));
    return remedies;
  }

  private static Remedy probe(Tree object, Tree container, Tree probe) {
    return KubectlRemedies.patch(
        object,
        Tree.EMPTY.with(
            KubectlRemedies.POD + "containers",
            List.of(Tree.of("name", container.text("name"), "readinessProbe", probe))),
        "give the container %s a readinessProbe: %s".formatted(container.text("name"), probe));
  }
}
