package dev.swarmsim.simulator.kube.plane;

import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.explain.Quantities;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * The committed writes that a cluster has given up when it turned to another {@link StoreHistory}.
 *
 * @param origin what began the history that it follows now
 * @param named the changes that people have asked for, such as {@code deployment web was created}
 * @param others the number of other objects that differ, such as pods, leases and events
 */
public record AbandonedWrites(
    String origin, long fromRevision, long toRevision, List<String> named, int others) {
  private static final int MAX_SHOWN = 12;
  private static final Set<ApiKind> ROUTINE =
      EnumSet.of(ApiKind.LEASE, ApiKind.EVENT, ApiKind.ENDPOINTS, ApiKind.ENDPOINT_SLICE);

  /** Describes the changes that lead from the old history's objects to those of the new one. */
  static AbandonedWrites of(
      String origin, long fromRevision, long toRevision, List<CommittedChange> undone) {
    var named = new ArrayList<String>();
    for (CommittedChange change : undone) {
      Tree object = change.object();
      boolean requested = !ROUTINE.contains(change.kind()) && Owners.controller(object).isEmpty();
      if (requested && !settings(change.before()).equals(settings(change.after()))) {
        named.add(
            "%s %s was %s"
                .formatted(
                    change.kind().kind().toLowerCase(Locale.ROOT),
                    object.namespace().matches("|default") ? object.name() : object.key(),
                    change.after().isEmpty()
                        ? "created"
                        : change.before().isEmpty() ? "deleted" : "changed"));
      }
    }
    return new AbandonedWrites(
        origin, fromRevision, toRevision, List.copyOf(named), undone.size() - named.size());
  }

  /** Returns an object without what changes by itself. */
  private static Tree settings(Tree object) {
    return object.isEmpty()
        ? object
        : object
            .without("status")
            .without("spec.taints")
            .put("metadata", Tree.of("labels", object.labels(), "deleting", object.isDeleting()));
  }

  /** Returns a sentence for users. */
  public String describe() {
    String revisions =
        fromRevision == toRevision
            ? "at revision " + toRevision
            : "at revision %d, where it had %d".formatted(toRevision, fromRevision);
    return "after %s, etcd continues %s; %s".formatted(origin, revisions, losses());
  }

  private String losses() {
    String routine =
        "changes of %s that the cluster manages itself"
            .formatted(Quantities.count(others, "object"));
    if (named.isEmpty()) {
      return others == 0 ? "no write is given up" : "it gives up only " + routine;
    }
    var parts = new ArrayList<>(named.subList(0, Math.min(MAX_SHOWN, named.size())));
    if (named.size() > MAX_SHOWN) {
      parts.add(named.size() - MAX_SHOWN + " more like these");
    }
    if (others > 0) {
      parts.add(routine);
    }
    return "it gives up these writes: " + String.join(", ", parts);
  }
}
