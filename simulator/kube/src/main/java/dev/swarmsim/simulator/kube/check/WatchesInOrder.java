package dev.swarmsim.simulator.kube.check;

import dev.swarmsim.kubernetes.api.WatchEvent;
import dev.swarmsim.kubernetes.etcd.StoreChange;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.kube.plane.CommittedChange;
import dev.swarmsim.simulator.kube.plane.PlaneListener;
import dev.swarmsim.simulator.kube.plane.ServedWatch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Checks the watches of API servers on etcd, and of components on API servers.
 *
 * <p>Comparing each change with each watch would cost their product. Instead a watch has the sum of
 * the revisions that its client holds. A missed event makes that differ from the sum in the
 * server's cache for good, so comparing the two now and then finds it.
 */
final class WatchesInOrder implements PlaneListener {

  private static final long AUDIT_NANOS = 10 * Times.SECOND;

  private final CheckContext context;
  private final List<Followed> watches = new ArrayList<>();

  /** The revision of each kind's last change; never iterated. */
  private final Map<String, Long> changed = new HashMap<>();

  private long nextAuditNanos;

  WatchesInOrder(CheckContext context) {
    this.context = context;
  }

  @Override
  public void caching(String node, long revision, StoreChange change) {
    if (change.revision() != revision + 1) {
      context.fail(
          "the API server on %s has missed a change of etcd".formatted(node),
          "revision %d follows %d".formatted(change.revision(), revision));
    }
  }

  @Override
  public Optional<Consumer<WatchEvent>> opened(ServedWatch watch) {
    watches.add(new Followed(watch));
    return Optional.of(watches.getLast()::sent);
  }

  @Override
  public void committed(CommittedChange change) {
    changed.put(change.kind().plural(), change.revision());
    if (change.timeNanos() >= nextAuditNanos) {
      nextAuditNanos = change.timeNanos() + AUDIT_NANOS;
      watches.removeIf(one -> !one.watch.isOpen().getAsBoolean());
      watches.forEach(Followed::audit);
    }
  }

  private final class Followed {

    private final ServedWatch watch;
    private long last;
    private long audited;
    private long sum;

    /** False after an event that is too old to look up, until the next audit. */
    private boolean exact = true;

    Followed(ServedWatch watch) {
      this.watch = watch;
      this.last = watch.cache().revision();
      this.audited = last;
      this.sum = sumInCache();
    }

    private long sumInCache() {
      return watch.cache().objects().matching(watch.filter()).mapToLong(Tree::revision).sum();
    }

    private long ifSelected(Tree object) {
      return !object.isEmpty() && watch.filter().matches(object) ? object.revision() : 0;
    }

    void sent(WatchEvent event) {
      long revision = event.object().revision();
      if (revision <= last) {
        fail("goes back or repeats a change", "revision %d follows %d".formatted(revision, last));
      }
      last = revision;
      Optional<CommittedChange> change = context.committed().change(revision);
      exact &= change.isPresent();
      change.ifPresent(known -> {
        long before = ifSelected(known.before());
        long after = ifSelected(known.after());
        WatchEvent.Type due =
            after == 0
                ? WatchEvent.Type.DELETED
                : before == 0 ? WatchEvent.Type.ADDED : WatchEvent.Type.MODIFIED;
        if (before + after == 0
            || event.type() != due
            || !event.object().uid().equals(known.object().uid())) {
          fail(
              "reports a change that did not happen",
              "%s %s at revision %d".formatted(event.type(), event.object().key(), revision));
        }
        sum += after - before;
      });
    }

    void audit() {
      if (changed.getOrDefault(watch.filter().kind().plural(), 0L) > audited) {
        long due = sumInCache();
        if (exact && sum != due) {
          fail(
              "has missed a change",
              "between the revisions %d and %d".formatted(audited, watch.cache().revision()));
        }
        sum = due;
        exact = true;
        audited = watch.cache().revision();
      }
    }

    private void fail(String what, String details) {
      context.fail(
          "a watch on %s %s".formatted(watch.server(), what),
          "%s of %s: %s".formatted(watch.filter().kind().plural(), watch.client(), details));
    }
  }
}
