package dev.swarmsim.scheduler.control;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreView;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Selects the objects that references may name, so that a command on one object does not transfer
 * all. Id prefixes count only if no id or name matches. The Engine chooses among the candidates.
 *
 * <p>Results are ordered by id. Without references, they have all objects.
 */
final class Candidates {
  private Candidates() {}

  /** Selects objects of a kind whose names are unique. */
  static <T> List<T> of(StoreView view, ObjectKind<T> kind, List<String> references) {
    return select(
        view,
        kind,
        references,
        name ->
            view.named(kind, name).filter(one -> kind.name(one).equals(name)).stream().toList());
  }

  /** Selects nodes. They go by host name, which several may share. */
  static List<Node> nodes(StoreView view, List<String> references) {
    return select(
        view,
        ObjectKind.NODE,
        references,
        name ->
            // A full id takes precedence, and spares the scan.
            view.get(ObjectKind.NODE, name).isPresent() ? List.of() : withHostname(view, name));
  }

  private static List<Node> withHostname(StoreView view, String name) {
    return view.all(ObjectKind.NODE).stream()
        .filter(node -> node.getDescription().getHostname().equals(name))
        .toList();
  }

  private static <T> List<T> select(
      StoreView view,
      ObjectKind<T> kind,
      List<String> references,
      Function<String, List<T>> named) {
    if (references.isEmpty()) {
      return view.all(kind);
    }
    var selected = new TreeMap<String, T>();
    for (String reference : references) {
      var found = new ArrayList<>(named.apply(reference));
      view.get(kind, reference).ifPresent(found::add);
      if (found.isEmpty()) {
        view.all(kind).stream()
            .filter(one -> kind.id(one).startsWith(reference))
            .forEach(found::add);
      }
      found.forEach(one -> selected.put(kind.id(one), one));
    }
    return List.copyOf(selected.values());
  }
}
