package dev.swarmsim.simulator.advice.kube.advisor;

import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.advisor.CopyNeeds;
import dev.swarmsim.simulator.advice.assumption.Assumption;
import dev.swarmsim.simulator.advice.assumption.AssumptionForm;
import dev.swarmsim.simulator.advice.assumption.UserAssumptions;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeUnknowns;
import dev.swarmsim.simulator.advice.rehearsal.RehearsalException;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.base.text.Suggestions;
import dev.swarmsim.simulator.kube.imported.ClusterCapture;
import dev.swarmsim.simulator.kube.imported.ClusterFile;
import dev.swarmsim.simulator.kube.imported.GrowingGroups;
import dev.swarmsim.simulator.kube.imported.ImportedKinds;
import dev.swarmsim.simulator.kube.imported.StandIns;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Checks the user's assumptions against a cluster file, and derives the stand-ins of its copy. */
final class KubeAssumptions {
  /** With more pods, most of a run's time would go to starting containers that nothing touches. */
  private static final int MAX_EAGER_PODS = 500;

  private KubeAssumptions() {}

  static void validate(Assumption assumption, Optional<ClusterFile> file) {
    AssumptionForm form = assumption.form();
    for (String subject : assumption.subjects()) {
      if (form == AssumptionForm.NONE || form == AssumptionForm.UNSAVED) {
        ApiKind kind =
            ImportedKinds.named(subject)
                .orElseThrow(() ->
                    new RehearsalException(
                        "import reads no kind \"%s\"%s"
                            .formatted(
                                subject,
                                Suggestions.nearest(
                                        subject,
                                        ImportedKinds.ALL.stream().map(ApiKind::plural).toList())
                                    .map(near -> "; did you mean " + near + "?")
                                    .orElse(""))));
        if (form == AssumptionForm.NONE
            && file.filter(one -> !one.capture().knows(kind) && one.lacksSome(kind)).isPresent()) {
          throw new RehearsalException(
              "the cluster has %s that were not saved; import them, or write: %s"
                  .formatted(kind.plural(), AssumptionForm.UNSAVED.of(kind.plural()).line()));
        }
      } else if (form == AssumptionForm.GROWS
          && file.isPresent()
          && GrowingGroups.members(file.get().capture(), subject).isEmpty()) {
        throw new RehearsalException(
            "no worker has the label %s, so the size of a new one is unknown; the groups are %s"
                .formatted(
                    subject,
                    Prose.list(
                        GrowingGroups.members(file.get().capture(), "*").stream()
                            .map(GrowingGroups::labelOf)
                            .distinct()
                            .toList())));
      }
    }
  }

  static ScenarioSpec prepare(ScenarioSpec cluster, UserAssumptions assumptions, CopyNeeds needs) {
    return ClusterFile.of(cluster)
        .flatMap(file -> {
          // A scenario's steps, faults and programs may need any container.
          boolean lazy =
              !needs.whole()
                  && file.capture().all(ApiKind.POD).size() > MAX_EAGER_PODS
                  && cluster.steps().isEmpty()
                  && cluster.containers().equals(file.spec(cluster.name()).containers());
          return Optional.of(standIns(file, assumptions, lazy))
              .filter(some -> !some.equals(StandIns.NONE))
              .map(some ->
                  needs
                      .node()
                      .filter(_ -> lazy)
                      .map(node -> file.around(node, some))
                      .orElseGet(() -> file.with(some)));
        })
        .map(file -> {
          ClusterLayout layout = ClusterLayout.of(file);
          layout
              .problem()
              .ifPresent(problem -> {
                throw new RehearsalException("with all node groups at their maximum, " + problem);
              });
          return cluster.but().cluster(layout).build();
        })
        .orElse(cluster);
  }

  private static StandIns standIns(ClusterFile file, UserAssumptions assumptions, boolean lazy) {
    ClusterCapture capture = file.capture();
    var groups = new TreeMap<String, Long>();
    assumptions
        .stated(AssumptionForm.GROWS)
        .forEach(
            one -> groups.put(one.arguments().getFirst(), Long.valueOf(one.arguments().getLast())));
    Stream<String> unsaved =
        Stream.of(ApiKind.REPLICA_SET, ApiKind.REPLICATION_CONTROLLER, ApiKind.STATEFUL_SET)
            .filter(file.unsavedOwners()::includes)
            .map(ApiKind::kind);
    return new StandIns(
        Stream.concat(file.foreignParts().controllers().stream(), unsaved)
            .filter(kind ->
                assumptions.stated(AssumptionForm.REPLACES).stream()
                    .anyMatch(KubeUnknowns.naming(kind)))
            .toList(),
        capture.all(ApiKind.BUDGET).stream()
            .filter(budget ->
                KubeUnknowns.operatorOf(budget)
                    .filter(
                        kind -> assumptions.use(AssumptionForm.LIFTS, KubeUnknowns.naming(kind)))
                    .isPresent())
            .map(Tree::key)
            .toList(),
        capture.objects().values().stream()
            .flatMap(List::stream)
            .flatMap(object -> object.texts(Owners.FINALIZERS).stream())
            .distinct()
            .filter(name ->
                KubeUnknowns.isForeignFinalizer(name)
                    && assumptions.use(AssumptionForm.FINALIZER, one -> one.names(name)))
            .toList(),
        groups,
        lazy);
  }
}
