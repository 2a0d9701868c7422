package dev.swarmsim.simulator.kube.imported;

import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The workloads that own saved objects, and that the copy lacks. Their objects keep their
 * references, and are no garbage.
 */
public final class UnsavedOwners {
  private static final Set<ApiKind> WORKLOADS =
      EnumSet.of(
          ApiKind.DEPLOYMENT,
          ApiKind.REPLICA_SET,
          ApiKind.REPLICATION_CONTROLLER,
          ApiKind.STATEFUL_SET,
          ApiKind.DAEMON_SET,
          ApiKind.JOB,
          ApiKind.CRON_JOB);

  /** Never iterated. */
  private final Set<String> uids = new HashSet<>();

  private final Set<ApiKind> kinds = EnumSet.noneOf(ApiKind.class);

  UnsavedOwners(ClusterCapture capture, Set<String> savedUids) {
    if (WORKLOADS.stream().allMatch(capture::knows)) {
      return;
    }
    capture.objects().values().stream()
        .flatMap(List::stream)
        .forEach(object ->
            object
                .trees(Owners.PATH)
                .forEach(owner ->
                    ApiKind.of(owner)
                        .filter(kind ->
                            WORKLOADS.contains(kind)
                                && !savedUids.contains(owner.text("uid"))
                                && !capture.knows(kind, object.namespace()))
                        .ifPresent(kind -> {
                          uids.add(owner.text("uid"));
                          kinds.add(kind);
                        })));
    // A deployment whose replica sets are unknown would start all its pods a second time.
    Set<String> withSets =
        capture.all(ApiKind.REPLICA_SET).stream()
            .map(set -> Owners.controller(set).text("uid"))
            .collect(Collectors.toSet());
    capture.all(ApiKind.DEPLOYMENT).stream()
        .filter(one ->
            !capture.knows(ApiKind.REPLICA_SET, one.namespace()) && !withSets.contains(one.uid()))
        .forEach(one -> uids.add(one.uid()));
  }

  /** Returns whether one of them has this uid. */
  public boolean contains(String uid) {
    return uids.contains(uid);
  }

  /** Returns whether an owner of this kind was not saved. */
  public boolean includes(ApiKind kind) {
    return kinds.contains(kind);
  }

  /** Returns whether one of them owns an object. */
  public boolean own(Tree object) {
    return !uids.isEmpty()
        && object.trees(Owners.PATH).stream().anyMatch(owner -> contains(owner.text("uid")));
  }
}
