package dev.swarmsim.simulator.kube.plane;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;

/**
 * A committed change of one object.
 *
 * @param timeNanos when the first member of etcd applied it
 * @param before empty for a new object
 * @param after empty for a deleted one
 */
public record CommittedChange(
    long timeNanos, long revision, ApiKind kind, Tree before, Tree after) {

  /** Returns the newest version that exists. */
  public Tree object() {
    return after.isEmpty() ? before : after;
  }

  /** Returns whether it updates a lease that keeps its holder, as each heartbeat does. */
  public boolean renewsLease() {
    return kind == ApiKind.LEASE
        && !before.isEmpty()
        && !after.isEmpty()
        && before.text("spec.holderIdentity").equals(after.text("spec.holderIdentity"));
  }
}
