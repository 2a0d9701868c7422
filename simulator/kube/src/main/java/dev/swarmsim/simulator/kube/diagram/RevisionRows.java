package dev.swarmsim.simulator.kube.diagram;

import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.repair.StaleCache;
import dev.swarmsim.simulator.run.diagram.DiagramRows;
import java.util.List;
import java.util.Optional;

/**
 * Writes the diagram's row {@code revisions}: the revisions of etcd, of the latest snapshot, and of
 * the caches that have missed a restore. The row exists while a cache is stale, and for ten minutes
 * after a snapshot or a restore.
 */
final class RevisionRows {
  private static final String KIND = "revisions";
  private static final long SHOWN_NANOS = 600_000_000_000L;

  /** Leases raise the revision every second, which is too often to rewrite the row each time. */
  private static final long REFRESH_NANOS = 5_000_000_000L;

  private record Snapshot(String name, long revision) {}

  private final DiagramRows rows;
  private final KubeSoftware cluster;
  private Optional<Snapshot> snapshot = Optional.empty();
  private List<StaleCache> stale = List.of();
  private int history = 1;
  private long shownUntilNanos;
  private long dueNanos;

  RevisionRows(DiagramRows rows, KubeSoftware cluster) {
    this.rows = rows;
    this.cluster = cluster;
  }

  void saved(String name, long revision) {
    snapshot = Optional.of(new Snapshot(name.substring(name.lastIndexOf('/') + 1), revision));
    changed();
    poll();
  }

  private void changed() {
    shownUntilNanos = cluster.nowNanos() + SHOWN_NANOS;
    dueNanos = 0;
  }

  void poll() {
    int shown = cluster.events().shown().number();
    List<StaleCache> found = shown == 1 ? List.of() : StaleCache.all(cluster);
    if (!names(found).equals(names(stale)) || (shown != history && snapshot.isPresent())) {
      changed();
    }
    history = shown;
    stale = found;
    if (stale.isEmpty() && cluster.nowNanos() >= shownUntilNanos) {
      rows.remove(KIND, "");
    } else if (cluster.nowNanos() >= dueNanos) {
      dueNanos = cluster.nowNanos() + REFRESH_NANOS;
      write();
    }
  }

  private static List<String> names(List<StaleCache> caches) {
    return caches.stream().map(StaleCache::name).toList();
  }

  private void write() {
    JsonObject row =
        new JsonObject()
            .put("store", cluster.events().committed().revision())
            .put("stale", names(stale))
            .put("machines", stale.stream().map(StaleCache::machine).distinct().toList())
            .put("cached", stale.stream().mapToLong(StaleCache::revision).max().orElse(0));
    snapshot.ifPresent(saved -> row.put("snapshot", List.of(saved.name(), saved.revision())));
    rows.set(KIND, "", row.build());
  }
}
