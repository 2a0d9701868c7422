package dev.swarmsim.simulator.kube.plane;

import dev.swarmsim.simulator.run.explain.Quantities;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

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

  /** Describes the changes that lead from the old history's objects to those of the new one. */
  static AbandonedWrites of(
      String origin, long fromRevision, long toRevision, List<CommittedChange> undone) {
    var named = new ArrayList<String>();
    // Only the first few are shown, so the user's own objects come first.
    for (CommittedChange change :
        undone.stream().sorted(Comparator.comparing(UserWrites::isBuiltIn)).toList()) {
      if (UserWrites.isRequested(change)) {
        named.add(
            "%s was %s"
                .formatted(
                    UserWrites.name(change),
                    change.after().isEmpty()
                        ? "created"
                        : change.before().isEmpty() ? "deleted" : "changed"));
      }
    }
    return new AbandonedWrites(
        origin, fromRevision, toRevision, List.copyOf(named), undone.size() - named.size());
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
