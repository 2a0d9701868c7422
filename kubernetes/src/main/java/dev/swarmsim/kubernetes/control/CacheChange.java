package dev.swarmsim.kubernetes.control;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * A change of one cached object.
 *
 * @param before empty if it was added
 * @param after empty if it was removed
 * @param objects the cache, which has the change
 */
public record CacheChange(ApiKind kind, Tree before, Tree after, ObjectCache objects) {
  /** Returns the latest version. */
  public Tree object() {
    return after.isEmpty() ? before : after;
  }

  /** Returns the versions that exist. */
  public List<Tree> versions() {
    return before.isEmpty() || after.isEmpty() ? List.of(object()) : List.of(before, after);
  }

  /** Returns whether the object was added or removed, or one of some fields has changed. */
  public boolean affects(String... paths) {
    boolean affected = before.isEmpty() || after.isEmpty();
    for (int i = 0; i < paths.length && !affected; i++) {
      affected = !Objects.equals(before.at(paths[i]), after.at(paths[i]));
    }
    return affected;
  }

  /** Enqueues an owner if it has changed itself, or controls the object, or could adopt it. */
  public void enqueueOwners(ApiKind owner, ApiKind dependent, Consumer<String> enqueue) {
    if (kind == owner) {
      enqueue.accept(object().key());
    }
    for (Tree version : kind == dependent ? versions() : List.<Tree>of()) {
      Tree controller = Owners.controller(version);
      if (controller.text("kind").equals(owner.kind())) {
        enqueue.accept(version.namespace() + "/" + controller.text("name"));
      } else if (controller.isEmpty() && affects("metadata.labels", Owners.PATH)) {
        objects.in(owner, version.namespace()).stream()
            .filter(one -> Selector.ofWorkload(one).matches(version.labels()))
            .map(Tree::key)
            .forEach(enqueue);
      }
    }
  }
}
