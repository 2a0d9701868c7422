package dev.swarmsim.kubernetes.apiserver;

import dev.swarmsim.kubernetes.api.ApiError;
import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.api.ObjectFilter;
import dev.swarmsim.kubernetes.api.WatchEvent;
import dev.swarmsim.kubernetes.etcd.RecentChanges;
import dev.swarmsim.kubernetes.etcd.StoreChange;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** All objects as of one revision of etcd, and the watches of them. */
public final class WatchCache {
  /** The changes of each kind that are kept for watches and pages that start in the past. */
  private static final int WINDOW = 10_000;

  private static final Map<String, ApiKind> KINDS = new LinkedHashMap<>();

  static {
    Stream.of(ApiKind.values()).forEach(kind -> KINDS.put(kind.plural(), kind));
  }

  /** Receives the events of one watch. */
  public interface Subscriber {
    void event(WatchEvent event);

    /** Called when the cache has been replaced, and the watch has ended. */
    void expired();
  }

  /** One change of an object; a missing version is null. */
  private record Change(long revision, Tree before, Tree after) {}

  /** A watch; {@code after} is in the future if its client has seen a history that was given up. */
  private record Watch(ObjectFilter filter, long after, Subscriber subscriber) {
    void offer(Change change) {
      if (change.revision() <= after) {
        return;
      }
      boolean was = change.before() != null && filter.matches(change.before());
      boolean is = change.after() != null && filter.matches(change.after());
      if (is) {
        subscriber.event(
            new WatchEvent(was ? WatchEvent.Type.MODIFIED : WatchEvent.Type.ADDED, change.after()));
      } else if (was) {
        subscriber.event(
            new WatchEvent(WatchEvent.Type.DELETED, change.before().atRevision(change.revision())));
      }
    }
  }

  private final class OfKind {
    private final RecentChanges<Change> window = new RecentChanges<>();
    private long completeSince = revision;

    /** By the node or the name that they select, so that a change is offered to few. */
    private final Map<String, List<Watch>> watches = new LinkedHashMap<>();
  }

  private final Map<ApiKind, OfKind> kinds = new EnumMap<>(ApiKind.class);
  private final Map<String, Long> unique = new LinkedHashMap<>();
  private final Set<ApiKind> used = EnumSet.noneOf(ApiKind.class);
  private ObjectCache objects = new ObjectCache();
  private long revision;
  private long windowBytes;
  private StoredBytes storedBytes = new StoredBytes();
  private ImportedObjects imported = ImportedObjects.NONE;

  WatchCache() {}

  /** Declares that the cluster is a copy. */
  public void startedWith(ImportedObjects objects) {
    imported = objects;
  }

  /** Returns whether a watch can begin after a revision. That may be in the future. */
  public boolean canResume(ApiKind kind, long after) {
    return after >= kinds.get(kind).completeSince;
  }

  ImportedObjects imported() {
    return imported;
  }

  StoredBytes storedBytes() {
    return storedBytes;
  }

  public ObjectCache objects() {
    return objects;
  }

  public long revision() {
    return revision;
  }

  /** Returns the rare kinds of which this cache has seen an object. */
  public Set<ApiKind> rareKindsInUse() {
    return Collections.unmodifiableSet(used);
  }

  long uniqueRevision(String key) {
    return unique.getOrDefault(key, 0L);
  }

  /** Replaces all objects, and ends all watches. */
  void replace(long at, List<StoreChange> entries) {
    List<Watch> ended =
        kinds.values().stream()
            .flatMap(kind -> kind.watches.values().stream())
            .flatMap(List::stream)
            .toList();
    objects = new ObjectCache();
    storedBytes = new StoredBytes();
    windowBytes = 0;
    unique.clear();
    kinds.clear();
    entries.forEach(this::apply);
    revision = at;
    Stream.of(ApiKind.values()).forEach(kind -> kinds.put(kind, new OfKind()));
    ended.forEach(watch -> watch.subscriber().expired());
  }

  void apply(StoreChange stored) {
    revision = stored.revision();
    int slash = stored.key().indexOf('/');
    ApiKind kind = KINDS.get(stored.key().substring(0, slash));
    String key =
        kind == null || stored.value() == null
            ? stored.key().substring(slash + 1)
            : kind.key(stored.value());
    if (kind == null) {
      unique.compute(key, (_, _) -> stored.value() == null ? null : stored.revision());
      return;
    }
    if (kind.isRare()) {
      used.add(kind);
    }
    Tree object = stored.value() == null ? null : stored.value().atRevision(revision);
    var change = new Change(revision, objects.put(kind, key, object), object);
    storedBytes.changed(kind, change.before(), object);
    OfKind known = kinds.get(kind);
    // After a restore, etcd may delete an object whose creation this cache has missed.
    if (known == null || (object == null && change.before() == null)) {
      return;
    }
    remember(known, change);
    if (known.watches.isEmpty()) {
      return;
    }
    Tree last = object == null ? change.before() : object;
    String group = kind == ApiKind.POD ? Pods.node(last) : last.name();
    List.copyOf(known.watches.getOrDefault("", List.of())).forEach(watch -> watch.offer(change));
    if (!group.isEmpty()) {
      List.copyOf(known.watches.getOrDefault(group, List.of()))
          .forEach(watch -> watch.offer(change));
    }
  }

  /** All kinds share one limit in bytes. The kind that keeps the most loses its oldest changes. */
  private void remember(OfKind known, Change change) {
    windowBytes -= known.window.bytes();
    known.window.add(change, change.before(), change.after());
    windowBytes += known.window.bytes();
    if (known.window.size() > WINDOW) {
      forgetOldest(known);
    }
    while (windowBytes > RecentChanges.MAX_BYTES) {
      forgetOldest(
          Collections.max(kinds.values(), Comparator.comparingLong(one -> one.window.bytes())));
    }
  }

  private void forgetOldest(OfKind known) {
    windowBytes -= known.window.bytes();
    known.completeSince = known.window.removeOldest().revision();
    windowBytes += known.window.bytes();
  }

  /**
   * Reports the changes after a revision, first the past ones.
   *
   * @return an action that ends the watch
   */
  public Runnable watch(ObjectFilter filter, long after, Subscriber subscriber) {
    OfKind known = kinds.get(filter.kind());
    if (after < known.completeSince) {
      throw tooOld(after, known.completeSince);
    }
    var watch = new Watch(filter, after, subscriber);
    changesAfter(known, after).reversed().forEach(watch::offer);
    String group =
        filter
            .required(filter.kind() == ApiKind.POD ? "spec.nodeName" : "metadata.name")
            .orElse("");
    known.watches.computeIfAbsent(group, _ -> new ArrayList<>()).add(watch);
    return () ->
        known.watches.computeIfPresent(
            group, (_, watches) -> watches.remove(watch) && watches.isEmpty() ? null : watches);
  }

  /** Returns the newest first. */
  private static List<Change> changesAfter(OfKind known, long after) {
    return IntStream.iterate(known.window.size() - 1, i -> i >= 0, i -> i - 1)
        .mapToObj(known.window::get)
        .takeWhile(change -> change.revision() > after)
        .toList();
  }

  /** Returns the objects of a kind as they were at a revision; empty if that is too long ago. */
  Optional<NavigableMap<String, Tree>> at(ApiKind kind, long past) {
    OfKind known = kinds.get(kind);
    if (past < known.completeSince) {
      return Optional.empty();
    }
    List<Change> later = changesAfter(known, past);
    if (later.isEmpty()) {
      return Optional.of(objects.byKey(kind));
    }
    var then = new TreeMap<>(objects.byKey(kind));
    later.forEach(change ->
        then.compute(
            kind.key(change.after() == null ? change.before() : change.after()),
            (_, _) -> change.before()));
    return Optional.of(then);
  }

  /** Returns the error for a watch that starts before the oldest revision that the server has. */
  public static ApiError tooOld(long after, long oldest) {
    return new ApiError(
        410, "Expired", "too old resource version: %d (%d)".formatted(after, oldest));
  }
}
