package dev.swarmsim.simulator.kube.explain;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.base.text.Suggestions;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.node.PodHost;
import dev.swarmsim.simulator.run.explain.NoSuchSubjectException;
import dev.swarmsim.simulator.scenario.expression.WorkloadName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Finds the object that a subject of {@code explain} names: {@code web}, {@code deploy/web}, {@code
 * prod/web} or {@code prod/deploy/web}, or as {@code web.2} its second oldest pod.
 */
record KubeSubjects(KubeSoftware cluster) {
  /** In order of preference. */
  static final List<ApiKind> KINDS =
      List.of(
          ApiKind.DEPLOYMENT,
          ApiKind.STATEFUL_SET,
          ApiKind.DAEMON_SET,
          ApiKind.JOB,
          ApiKind.REPLICA_SET,
          ApiKind.REPLICATION_CONTROLLER,
          ApiKind.POD,
          ApiKind.CRON_JOB,
          ApiKind.NODE,
          ApiKind.SERVICE,
          ApiKind.AUTOSCALER,
          ApiKind.BUDGET,
          ApiKind.SERVICE_ACCOUNT,
          ApiKind.MUTATING_WEBHOOKS,
          ApiKind.VALIDATING_WEBHOOKS);

  /**
   * The kind of a stand-in for a controller of any other kind, which is known only from its pods.
   */
  private static final String OTHER_WORKLOAD = "Workload";

  /**
   * Returns the preferred match.
   *
   * @param warnings receives a line if there are other candidates
   * @throws NoSuchSubjectException if the subject is malformed
   */
  Optional<Tree> find(String subject, Consumer<String> warnings) {
    if (subject.matches("/[^/]+")) {
      // An empty prefix matches everything, and stored scenarios may have one.
      return find(subject.substring(1), warnings);
    } else if (subject.contains("/") && !subject.matches("[^/]+(/[^/]+){1,2}")) {
      throw malformed(subject);
    }
    List<Tree> found = candidates(subject);
    if (found.size() > 1) {
      warnings.accept(
          WorkloadName.of(subject)
              .ambiguity(
                  found.stream().map(this::uniqueName).toList(),
                  "the first is explained; write one of these names to choose"));
    }
    int dot = subject.lastIndexOf('.');
    return !found.isEmpty() || !subject.matches(".*[^/]\\.[1-9][0-9]{0,8}")
        ? found.stream().findFirst()
        : find(subject.substring(0, dot), warnings).stream()
            .flatMap(owner -> pods(owner).stream())
            .skip(Long.parseLong(subject.substring(dot + 1)) - 1)
            .findFirst();
  }

  private static NoSuchSubjectException malformed(String subject) {
    return new NoSuchSubjectException(
        "expected NAME, NAMESPACE/NAME, KIND/NAME or NAMESPACE/KIND/NAME, not \"%s\""
            .formatted(subject));
  }

  /** Returns the matches, the preferred one first, without a workload's service and the like. */
  private List<Tree> candidates(String subject) {
    String name = subject.substring(subject.lastIndexOf('/') + 1);
    List<String> parts = List.of(subject.toLowerCase(Locale.ROOT).split("/", -1));
    if (parts.size() == 3 && KINDS.stream().noneMatch(kind -> isCalled(kind, parts.get(1)))) {
      throw malformed(subject);
    }
    var matches = new ArrayList<Tree>();
    for (ApiKind kind : KINDS) {
      String own = kind == ApiKind.NODE ? cluster.machineName(name) : name;
      cluster.objects().all(kind).stream()
          .filter(one -> one.name().equals(own) && hasPrefix(kind, one, parts))
          .forEach(matches::add);
    }
    // A bare name means a cron job only if nothing else matches, so older scenarios keep their
    // meaning.
    matches.sort(
        Comparator.comparing((Tree one) -> parts.size() == 1 && one.has("spec.jobTemplate"))
            .thenComparing(one -> !one.namespace().equals("default")));
    if (matches.isEmpty() && !name.isEmpty()) {
      return podsNamed(subject)
          .map(Tree::namespace)
          .distinct()
          .map(namespace -> ApiKind.POD.named(namespace, name).with("kind", OTHER_WORKLOAD))
          .toList();
    }
    var namespaces = new TreeSet<String>();
    var candidates = new ArrayList<Tree>();
    for (Tree one : matches) {
      if (namespaces.add(one.namespace())
          || Stream.of("spec.template", "spec.jobTemplate", "spec.containers").anyMatch(one::has)) {
        candidates.add(one);
      }
    }
    return List.copyOf(candidates);
  }

  private static boolean hasPrefix(ApiKind kind, Tree object, List<String> parts) {
    boolean inNamespace = parts.getFirst().equals(object.namespace());
    return switch (parts.size()) {
      case 1 -> true;
      case 2 -> inNamespace || isCalled(kind, parts.getFirst());
      default -> inNamespace && isCalled(kind, parts.get(1));
    };
  }

  private static boolean isCalled(ApiKind kind, String word) {
    return kind.kind().equalsIgnoreCase(word)
        || kind.plural().equals(word)
        || kind.resource().shortNames().contains(word);
  }

  private String uniqueName(Tree object) {
    String withKind = object.text("kind").toLowerCase(Locale.ROOT) + "/" + object.name();
    if (object.namespace().isEmpty()) {
      return withKind;
    }
    return candidates(qualified(object)).equals(List.of(object))
        ? qualified(object)
        : object.namespace() + "/" + withKind;
  }

  private static String qualified(Tree object) {
    return object.namespace().isEmpty() ? object.name() : object.namespace() + "/" + object.name();
  }

  /**
   * Returns the closest name to a subject without a match, among the objects and some other words.
   */
  Optional<String> nearest(String subject, List<String> words) {
    List<Tree> all = KINDS.stream().flatMap(kind -> cluster.objects().all(kind).stream()).toList();
    if (!subject.contains("/")) {
      return Suggestions.nearest(
          subject, Stream.concat(words.stream(), all.stream().map(Tree::name)).toList());
    }
    return Suggestions.nearest(subject, all.stream().map(KubeSubjects::qualified).toList())
        .or(() ->
            nearest(subject.substring(subject.lastIndexOf('/') + 1), List.of())
                .flatMap(name -> candidates(name).stream().findFirst())
                .map(this::uniqueName));
  }

  /** Returns the pods of a workload, oldest first. */
  List<Tree> pods(Tree owner) {
    Stream<Tree> pods =
        owner.text("kind").equals(OTHER_WORKLOAD)
            ? podsNamed(qualified(owner))
            : Stream.concat(
                    Stream.of(owner),
                    Stream.of(ApiKind.REPLICA_SET, ApiKind.JOB)
                        .flatMap(kind -> cluster.objects().ownedBy(kind, owner.uid()).stream()))
                .flatMap(one -> cluster.objects().ownedBy(ApiKind.POD, one.uid()).stream());
    return pods.sorted(
            Comparator.comparing((Tree pod) -> pod.text("metadata.creationTimestamp"))
                .thenComparing(Tree::name))
        .toList();
  }

  Stream<Tree> podsNamed(String workload) {
    return cluster.objects().all(ApiKind.POD).stream()
        .filter(pod -> PodHost.belongs(pod, workload));
  }
}
