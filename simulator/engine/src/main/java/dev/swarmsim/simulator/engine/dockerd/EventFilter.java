package dev.swarmsim.simulator.engine.dockerd;

import dev.swarmsim.simulator.engine.EngineEvent;
import dev.swarmsim.simulator.engine.ImageName;
import java.util.List;

/** Selects events (moby, daemon/events/filter.go). Unknown keys are ignored. */
public record EventFilter(Filters filters) {
  private static final List<String> OBJECTS =
      List.of(
          "config",
          "container",
          "daemon",
          "network",
          "node",
          "plugin",
          "secret",
          "service",
          "volume");

  /** Actions that are followed by details, as in {@code health_status: healthy}. */
  private static final List<String> DETAILED_ACTIONS =
      List.of("health_status", "exec_create", "exec_start");

  boolean matches(EngineEvent event) {
    return filters.matches("type", event.type()::equals)
        && matchesAction(event.action())
        && filters.matches("scope", event.scope()::equals)
        && filters.matches("image", image -> isOfImage(event, image))
        && filters.matchesLabels("label", event.attributes())
        && OBJECTS.stream().allMatch(type -> filters.matches(type, name -> isAbout(event, name)));
  }

  /** Matches events of an image and of its containers; the tag is optional. */
  private static boolean isOfImage(EngineEvent event, String image) {
    String name = event.attributes().get(event.type().equals("image") ? "name" : "image");
    return event.id().equals(image)
        || (name != null && (name.equals(image) || ImageName.of(name).repository().equals(image)));
  }

  private boolean matchesAction(String action) {
    boolean byPrefix = filters.get("event").stream().anyMatch(DETAILED_ACTIONS::contains);
    return filters.matches("event", byPrefix ? action::startsWith : action::equals);
  }

  /**
   * Matches a prefix of the id or name, whatever the type: {@code service=web} includes the
   * container {@code web.1.ID}.
   */
  private static boolean isAbout(EngineEvent event, String prefix) {
    return event.id().startsWith(prefix)
        || event.attributes().getOrDefault("name", "").startsWith(prefix);
  }
}
