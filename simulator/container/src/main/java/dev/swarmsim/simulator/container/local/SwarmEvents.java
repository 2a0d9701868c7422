package dev.swarmsim.simulator.container.local;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.UpdateStatus;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import dev.swarmsim.simulator.engine.EngineEvent;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Converts committed changes of swarm objects to Engine events.
 *
 * <p>Docker reports more {@code update} events without details.
 */
final class SwarmEvents {
  /** Object kinds that have events; tasks and the cluster have none. */
  private static final List<ObjectKind<?>> KINDS =
      List.of(
          ObjectKind.NODE,
          ObjectKind.SERVICE,
          ObjectKind.NETWORK,
          ObjectKind.SECRET,
          ObjectKind.CONFIG);

  private SwarmEvents() {}

  /** Returns whether a change produces an Engine event. */
  static boolean isPublished(StoreEvent<?> event) {
    return KINDS.contains(event.kind());
  }

  /** Converts a change for which {@link #isPublished} is true. */
  static <T> EngineEvent toEngineEvent(long timeNanos, StoreEvent<T> event) {
    ObjectKind<T> kind = event.kind();
    SortedMap<String, String> attributes = new TreeMap<>();
    attributes.put("name", kind.name(event.object()));
    event.about(ObjectKind.NODE).ifPresent(node -> node(node, attributes));
    event.about(ObjectKind.SERVICE).ifPresent(service -> service(service, attributes));
    return new EngineEvent(
        timeNanos, "swarm", kind.noun(), action(event), kind.id(event.object()), attributes);
  }

  private static String action(StoreEvent<?> event) {
    if (event.before().isEmpty()) {
      return "create";
    }
    return event.after().isEmpty() ? "remove" : "update";
  }

  private static void node(StoreEvent<Node> event, SortedMap<String, String> attributes) {
    attributes.put("name", event.object().getDescription().getHostname());
    changed(event, attributes, "state", node -> word(node.getStatus().getState()));
    changed(event, attributes, "availability", node -> word(node.getSpec().getAvailability()));
    changed(event, attributes, "role", node -> word(node.getRole()));
  }

  private static void service(StoreEvent<Service> event, SortedMap<String, String> attributes) {
    changed(
        event,
        attributes,
        "replicas",
        service ->
            service.getSpec().hasReplicated()
                ? Long.toUnsignedString(service.getSpec().getReplicated().getReplicas())
                : "");
    changed(
        event,
        attributes,
        "updatestate",
        service ->
            service.getUpdateStatus().getState() == UpdateStatus.State.UNKNOWN
                ? ""
                : word(service.getUpdateStatus().getState()));
  }

  /** Adds the old and the new value of a field if an update changed it. */
  private static <T> void changed(
      StoreEvent<T> event,
      SortedMap<String, String> attributes,
      String name,
      Function<T, String> value) {
    Optional<String> before = event.before().map(value);
    Optional<String> after = event.after().map(value);
    if (before.isPresent() && after.isPresent() && !before.equals(after)) {
      before.filter(text -> !text.isEmpty()).ifPresent(t -> attributes.put(name + ".old", t));
      after.filter(text -> !text.isEmpty()).ifPresent(t -> attributes.put(name + ".new", t));
    }
  }

  private static String word(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }
}
