package dev.swarmsim.simulator.kube.check;

import dev.swarmsim.kubernetes.etcd.StoreChange;
import dev.swarmsim.simulator.kube.plane.CommittedObjects;
import dev.swarmsim.simulator.kube.plane.PlaneListener;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Checks that etcd's members are copies of one store. Raft's checks see only their logs. */
record StoresAgree(CheckContext context) implements PlaneListener {

  @Override
  public void applied(String node, StoreChange change) {
    CommittedObjects committed = context.committed();
    if (change.revision() > committed.revision()
        || committed.stored(change.revision()).filter(first -> !first.equals(change)).isPresent()) {
      context.fail(
          "etcd on %s makes a change that differs from the committed one".formatted(node),
          "it writes %s at revision %d, which is %s"
              .formatted(
                  change.key(),
                  change.revision(),
                  committed
                      .stored(change.revision())
                      .map(first -> "a change of " + first.key())
                      .orElse("in the future")));
    }
  }

  /** A key that has not changed since the member's revision must be there as it is. */
  @Override
  public void loaded(String node, long revision, List<StoreChange> entries) {
    if (revision > context.committed().revision()) {
      context.fail(
          "etcd on %s has changes that were never committed".formatted(node),
          "it is at revision %d, and %d is committed"
              .formatted(revision, context.committed().revision()));
    }
    Map<String, Long> given =
        entries.stream().collect(Collectors.toMap(StoreChange::key, StoreChange::revision));
    context.committed().revisions().entrySet().stream()
        .filter(
            key -> key.getValue() <= revision && !key.getValue().equals(given.get(key.getKey())))
        .findFirst()
        .ifPresent(key ->
            context.fail(
                "etcd on %s has lost a key or its revision".formatted(node),
                "at revision %d it lacks %s of revision %d"
                    .formatted(revision, key.getKey(), key.getValue())));
  }
}
