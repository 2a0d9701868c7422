package dev.swarmsim.simulator.dockerd;

import dev.swarmsim.simulator.engine.EngineEvent;
import dev.swarmsim.simulator.engine.ImageName;
import java.util.List;
import java.util.stream.Stream;

/** Selects events (moby, daemon/events/filter.go). */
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

  public EventFilter {
    filters.allowKeys(
        Stream.concat(OBJECTS.stream(), Stream.of("event", "image", "label", "scope", "type"))
            .toArray(String[]::new));
  }

  boolean matches(EngineEvent event) {
    return filters.matches("type", event.type()::equals)
        && filters.matches("event", event.action()::equals)
        && filters.matches("scope", event.scope()::equals)
        && filters.matches("image", image -> isOfImage(event, image))
        && filters.matchesLabels("label", event.attributes())
        && OBJECTS.stream()
            .allMatch(type -> filters.matches(type, name -> isAbout(event, type, name)));
  }

  /** Matches events of an image and of its containers; the tag is optional. */
  private static boolean isOfImage(EngineEvent event, String image) {
    String name = event.attributes().get(event.type().equals("image") ? "name" : "image");
    return event.id().equals(image)
        || (name != null && (name.equals(image) || ImageName.of(name).repository().equals(image)));
  }

  /** Matches events of an object and of its containers. */
  private static boolean isAbout(EngineEvent event, String type, String name) {
    if (event.type().equals(type)) {
      return event.id().startsWith(name)
          || name.equals(event.attributes().getOrDefault("name", ""));
    }
    return name.equals(event.attributes().get("com.docker.swarm." + type + ".name"))
        || name.equals(event.attributes().get("com.docker.swarm." + type + ".id"));
  }
}
