package dev.swarmsim.simulator.kube.plane;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.etcd.RecentChanges;
import dev.swarmsim.kubernetes.etcd.RevisionStore;
import dev.swarmsim.kubernetes.etcd.StoreChange;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/** The newest committed state and its recent changes, which no process has to know. */
public final class CommittedObjects {

  private static final int WINDOW = 40_000;

  /** One revision; {@code change} is empty for a key that is no object. */
  private record Revision(StoreChange stored, Optional<CommittedChange> change) {}

  private final Map<String, Long> revisions = new LinkedHashMap<>();
  private final RecentChanges<Revision> window = new RecentChanges<>();
  private ObjectCache objects = new ObjectCache();
  private long revision = 1;

  CommittedObjects() {}

  public ObjectCache objects() {
    return objects;
  }

  public long revision() {
    return revision;
  }

  /** Returns the revision of each key of etcd. */
  public Map<String, Long> revisions() {
    return Collections.unmodifiableMap(revisions);
  }

  /** Returns what was stored at a revision; empty if that is in the future, or too long ago. */
  public Optional<StoreChange> stored(long at) {
    return find(at).map(Revision::stored);
  }

  /** Like {@link #stored}, for an object. */
  public Optional<CommittedChange> change(long at) {
    return find(at).flatMap(Revision::change);
  }

  private Optional<Revision> find(long at) {
    long back = revision - at;
    return back < 0 || back >= window.size()
        ? Optional.empty()
        : Optional.of(window.get(window.size() - 1 - (int) back));
  }

  /** Takes in a member's change, and returns it if it is new and of an object. */
  Optional<CommittedChange> apply(long timeNanos, StoreChange stored) {
    if (stored.revision() != revision + 1) {
      return Optional.empty();
    }
    revision++;
    Optional<CommittedChange> change = put(timeNanos, stored);
    window.trim(WINDOW);
    window.add(
        new Revision(stored, change),
        change.map(CommittedChange::before).orElse(null),
        stored.value());
    return change;
  }

  /** Takes in the keys with which a history begins, and reports the creation of each object. */
  void load(long timeNanos, RevisionStore store, Consumer<CommittedChange> created) {
    revision = store.revision();
    store.entries().forEach(entry -> put(timeNanos, entry).ifPresent(created));
  }

  /**
   * Takes over the cache of another history, which observers hold, and leaves that a copy.
   *
   * @return the changes that turn the other's objects into these, which the caller must {@link
   *     #show} in order
   */
  List<CommittedChange> takeOver(long timeNanos, CommittedObjects other) {
    var changes = new ArrayList<CommittedChange>();
    var copy = new ObjectCache();
    for (ApiKind kind : ApiKind.values()) {
      for (Tree old : other.objects.all(kind)) {
        copy.put(kind, kind.key(old), old);
        if (objects
            .find(kind, kind.key(old))
            .filter(own -> own.uid().equals(old.uid()))
            .isEmpty()) {
          changes.add(new CommittedChange(timeNanos, revision, kind, old, Tree.EMPTY));
        }
      }
      for (Tree own : objects.all(kind)) {
        Tree old =
            other
                .objects
                .find(kind, kind.key(own))
                .filter(one -> one.uid().equals(own.uid()))
                .orElse(Tree.EMPTY);
        if (!old.equals(own)) {
          changes.add(new CommittedChange(timeNanos, revision, kind, old, own));
        }
      }
    }
    objects = other.objects;
    other.objects = copy;
    return changes;
  }

  void show(CommittedChange change) {
    objects.put(
        change.kind(),
        change.kind().key(change.object()),
        change.after().isEmpty() ? null : change.after());
  }

  private Optional<CommittedChange> put(long timeNanos, StoreChange stored) {
    revisions.compute(stored.key(), (_, _) -> stored.value() == null ? null : stored.revision());
    int slash = stored.key().indexOf('/');
    return ApiKind.withPlural(stored.key().substring(0, slash))
        .map(kind -> put(timeNanos, kind, stored.key().substring(slash + 1), stored));
  }

  private CommittedChange put(long timeNanos, ApiKind kind, String key, StoreChange stored) {
    Tree after = stored.value() == null ? null : stored.value().atRevision(stored.revision());
    Tree before = objects.put(kind, after == null ? key : kind.key(after), after);
    return new CommittedChange(
        timeNanos,
        stored.revision(),
        kind,
        Objects.requireNonNullElse(before, Tree.EMPTY),
        Objects.requireNonNullElse(after, Tree.EMPTY));
  }
}
