package dev.swarmsim.kubernetes.control;

import dev.swarmsim.kubernetes.api.ApiClient;
import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.api.WatchEvent;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Keeps the objects of one watch in a cache, and reports their changes. */
public final class CachingWatcher implements ApiClient.Watcher {
  private final ApiKind kind;
  private final ObjectCache objects;
  private final Consumer<CacheChange> changes;
  private final Runnable onListed;
  private boolean current;
  private boolean hasListed;

  /**
   * Creates a watcher.
   *
   * @param onListed called after each list, and the changes that it has shown
   */
  public CachingWatcher(
      ApiKind kind, ObjectCache objects, Consumer<CacheChange> changes, Runnable onListed) {
    this.kind = kind;
    this.objects = objects;
    this.changes = changes;
    this.onListed = onListed;
  }

  /** Returns whether the watch is open, as far as the client knows. */
  public boolean isCurrent() {
    return current;
  }

  /** Returns whether the cache has ever been filled. */
  public boolean hasListed() {
    return hasListed;
  }

  @Override
  public void listed(List<Tree> listed) {
    var gone = new TreeSet<String>();
    objects.unsorted(kind).forEach(object -> gone.add(kind.key(object)));
    for (Tree object : listed) {
      gone.remove(kind.key(object));
      Tree old = objects.find(kind, kind.key(object)).orElse(Tree.EMPTY);
      if (!old.isEmpty() && !old.uid().equals(object.uid())) {
        put(kind.key(object), null);
      }
      if (old.revision() != object.revision()) {
        put(kind.key(object), object);
      }
    }
    gone.forEach(key -> put(key, null));
    current = true;
    hasListed = true;
    onListed.run();
  }

  @Override
  public void changed(WatchEvent event) {
    current = true;
    put(kind.key(event.object()), event.type() == WatchEvent.Type.DELETED ? null : event.object());
  }

  @Override
  public void broken() {
    current = false;
  }

  private void put(String key, Tree object) {
    Tree old = objects.put(kind, key, object);
    changes.accept(
        new CacheChange(
            kind, old == null ? Tree.EMPTY : old, object == null ? Tree.EMPTY : object, objects));
  }
}
