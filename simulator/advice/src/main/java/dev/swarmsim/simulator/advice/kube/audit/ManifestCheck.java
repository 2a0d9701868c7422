package dev.swarmsim.simulator.advice.kube.audit;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.rules.GatedFields;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.audit.AuditedCopy;
import dev.swarmsim.simulator.advice.audit.ReportedFinding;
import dev.swarmsim.simulator.advice.audit.SourcePlace;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.kube.harm.KubeObservations;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeRehearsal;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeWorkload;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubectlErrors;
import dev.swarmsim.simulator.advice.kube.rehearsal.WorkloadWatch;
import dev.swarmsim.simulator.advice.rehearsal.RehearsalException;
import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.engine.imported.HiddenValues;
import dev.swarmsim.simulator.kube.imported.ClusterFile;
import dev.swarmsim.simulator.kube.imported.DefaultCluster;
import dev.swarmsim.simulator.kube.imported.InvalidManifestException;
import dev.swarmsim.simulator.kube.imported.ManifestOrigin;
import dev.swarmsim.simulator.kube.imported.ManifestSet;
import dev.swarmsim.simulator.run.CommandEnd;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Manifests on a copy, ready to be checked.
 *
 * @param before the copy without them; empty for the default cluster
 * @param after the copy once they have taken effect
 * @param harms what they do to the data of the workloads that ran before
 * @param notes what was left out or assumed, in sentences
 */
public record ManifestCheck(
    Optional<AuditedCopy> before, AuditedCopy after, List<Harm> harms, List<String> notes) {
  /** Manifests that kubectl or the API server rejects. Its lines quote no private value. */
  public static final class RejectedManifests extends Exception {
    private static final long serialVersionUID = 1;

    private final transient List<ReportedFinding> errors;

    private RejectedManifests(List<ReportedFinding> errors) {
      super(errors.stream().flatMap(one -> one.lines().stream()).collect(Collectors.joining("\n")));
      this.errors = errors;
    }

    public List<ReportedFinding> errors() {
      return errors;
    }
  }

  /**
   * Applies manifests.
   *
   * @param cluster empty for the default cluster
   * @param texts by the name of their file
   * @param namespace for the objects that name none
   * @param open opens a rehearsal of the cluster
   * @param labels returns the labels whose nodes fail together
   * @throws RehearsalException if the texts have no object
   */
  public static ManifestCheck of(
      Optional<ScenarioSpec> cluster,
      Map<String, String> texts,
      String namespace,
      Function<ScenarioSpec, KubeRehearsal> open,
      Function<KubeState, List<String>> labels)
      throws RejectedManifests {
    ManifestSet manifests = read(cluster, texts, namespace);
    ScenarioSpec scenario = cluster.orElseGet(() -> DefaultCluster.of(manifests).spec("manifests"));
    KubeRehearsal run = open.apply(scenario);
    KubeState state = run.state();
    List<String> zones = labels.apply(state);
    Optional<AuditedCopy> before = cluster.map(_ -> new KubeCopy(run.fresh(), zones));
    List<Tree> assumed =
        ClusterFile.of(scenario)
            .map(file -> manifests.assumed(file.capture(), state.objects()))
            .orElse(List.of());
    List<Tree> objects =
        manifests.applied().stream()
            .filter(one ->
                cluster.isPresent() || !one.text("kind").equals(ApiKind.STORAGE_CLASS.kind()))
            .toList();
    Map<Boolean, List<Tree>> byPods =
        objects.stream().collect(Collectors.partitioningBy(ManifestCheck::hasPods));
    Predicate<Tree> isNamespace = one -> one.text("kind").equals(ApiKind.NAMESPACE.kind());
    // Pods come last, so that they find their accounts, quotas and limits.
    apply(run, manifests, "assumed-namespaces", assumed.stream().filter(isNamespace).toList());
    WorkloadWatch watch = run.watch();
    apply(run, manifests, "namespaces", objects.stream().filter(isNamespace).toList());
    apply(
        run,
        manifests,
        "settings",
        Stream.concat(assumed.stream(), byPods.get(false).stream())
            .filter(isNamespace.negate())
            .map(one -> cluster.isPresent() ? one : DefaultCluster.adapted(one))
            .toList());
    apply(run, manifests, "workloads", byPods.get(true));
    var doubts = new ArrayList<>(cluster.isPresent() ? watch.doubts() : run.doubts());
    List<String> deciding =
        byPods.get(true).isEmpty() ? manifests.customKinds() : manifests.customWorkloadKinds();
    deciding.forEach(
        kind -> doubts.add("the controller of " + kind + ", which does not run on the copy"));
    return new ManifestCheck(
        before,
        new KubeCopy(run.reopen(run.scenario()), zones, Optional.of(manifests), doubts),
        cluster.isEmpty()
            ? List.of()
            : new KubeObservations(run, watch)
                .evidentHarms().stream().filter(Harm::concernsFiles).toList(),
        notes(cluster.isEmpty(), run, manifests, assumed));
  }

  private static ManifestSet read(
      Optional<ScenarioSpec> cluster, Map<String, String> texts, String namespace)
      throws RejectedManifests {
    // The default cluster stores no key, and this one is known only to those who have the
    // manifests.
    HiddenValues key =
        cluster
            .map(own ->
                ClusterFile.of(own).map(file -> file.capture().hidden()).orElse(HiddenValues.NONE))
            .orElseGet(() -> new HiddenValues(FileContent.digest(String.join("", texts.values()))));
    try {
      ManifestSet manifests = ManifestSet.read(texts, namespace, key);
      if (manifests.isEmpty()) {
        throw new RehearsalException(
            "there is no object in "
                + Prose.list(texts.keySet())
                + "; did the command that renders the manifests fail?");
      }
      return manifests;
    } catch (InvalidManifestException invalid) {
      SourcePlace place = KubeCopy.place(invalid.origin(), Tree.EMPTY);
      throw new RejectedManifests(
          List.of(ReportedFinding.rejection(Optional.of(place), invalid.getMessage())));
    }
  }

  private static boolean hasPods(Tree object) {
    return ApiKind.of(object)
        .filter(kind -> kind == ApiKind.POD || KubeWorkload.KINDS.contains(kind))
        .isPresent();
  }

  private static void apply(
      KubeRehearsal run, ManifestSet manifests, String name, List<Tree> objects)
      throws RejectedManifests {
    if (objects.isEmpty()) {
      return;
    }
    String file = "manifests/" + name + ".yaml";
    List<String> words = List.of("apply", "-f", file);
    WorkloadWatch watch = run.watch();
    CommandEnd end =
        run.kubectl(
            words,
            Map.of(
                file, objects.stream().map(Tree::toString).collect(Collectors.joining("\n---\n"))));
    watch.close();
    if (end.exitCode() != 0) {
      var errors = new ArrayList<ReportedFinding>();
      for (String line :
          KubectlErrors.of(words, end, watch.writes(), _ -> List.of(), _ -> false, false).lines()) {
        errors.add(
            ReportedFinding.rejection(
                placeOf(line, objects, manifests),
                line.replaceAll("( from)? \"" + Pattern.quote(file) + "\"", "")));
      }
      throw new RejectedManifests(errors);
    }
    run.settle();
  }

  /** Returns the place of the object with whose name an error begins. */
  private static Optional<SourcePlace> placeOf(
      String error, List<Tree> objects, ManifestSet manifests) {
    for (Tree object : objects) {
      String kind = object.text("kind").toLowerCase(Locale.ROOT);
      if (error.startsWith(kind + " " + object.key().replaceFirst("^/", "") + ": ")) {
        return manifests.origin(object).map(origin -> KubeCopy.place(origin, object));
      }
    }
    return Optional.empty();
  }

  /** Returns a sentence for each field of an object that the copy's API server drops. */
  private static List<String> gatedFields(Tree object, ManifestSet manifests) {
    Optional<ManifestOrigin> origin = manifests.origin(object);
    Optional<ApiKind> kind = ApiKind.of(object);
    if (origin.isEmpty() || kind.isEmpty()) {
      return List.of();
    }
    var warnings = new LinkedHashSet<String>();
    var _ = GatedFields.dropped(kind.get(), object, Tree.EMPTY, warnings::add);
    return warnings.stream().map(text -> "In " + origin.get() + ", " + text + ".").toList();
  }

  private static List<String> notes(
      boolean byDefault, KubeRehearsal run, ManifestSet manifests, List<Tree> assumed) {
    var notes =
        new ArrayList<String>(
            byDefault ? ClusterFile.of(run.scenario()).orElseThrow().capture().notes() : List.of());
    List<String> names =
        assumed.stream()
            .filter(one -> !one.text("kind").equals(ApiKind.NAMESPACE.kind()))
            .map(one -> one.text("kind").toLowerCase(Locale.ROOT) + "/" + one.name())
            .collect(Collectors.toCollection(ArrayList::new));
    names.addAll(byDefault ? OutsideReferences.assumed(run.state()) : List.of());
    if (!names.isEmpty()) {
      notes.add("Assumed to exist: " + String.join(", ", names) + ".");
    }
    for (Tree object : manifests.applied()) {
      notes.addAll(gatedFields(object, manifests));
    }
    if (!manifests.customKinds().isEmpty()) {
      notes.add(
          "Left out, since their controllers do not run: the objects of "
              + Prose.list(manifests.customKinds())
              + ".");
    }
    if (!manifests.skippedHooks().isEmpty()) {
      notes.add("Left out: the helm hooks " + Prose.list(manifests.skippedHooks()) + ".");
    }
    return notes;
  }
}
