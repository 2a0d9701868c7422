package dev.swarmsim.simulator.world.engine;

import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.json.ContainerJson;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Publishes the events of standalone containers and of API operations on any container. */
final class StandaloneContainerEvents {
  private final EngineHost host;

  StandaloneContainerEvents(EngineHost host) {
    this.host = host;
  }

  void publish(Container container, String action, Map<String, String> more) {
    SortedMap<String, String> attributes = new TreeMap<>(ContainerJson.labels(container));
    attributes.put("image", container.task().getSpec().getContainer().getImage());
    attributes.put("name", container.name());
    if (action.equals("die")) {
      attributes.put("exitCode", Integer.toString(container.exitCode()));
    }
    if (action.equals("kill")) {
      attributes.put("signal", ContainerEvents.SIGKILL);
    }
    attributes.putAll(more);
    host.events().publish("local", "container", action, container.id(), attributes);
  }
}
