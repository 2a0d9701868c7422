package dev.swarmsim.simulator.container.local;

import dev.swarmsim.scheduler.model.Mount;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.NetworkAttachment;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.json.ContainerJson;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Publishes container events, with the network and volume events that precede a start and follow an
 * exit. Starts are also reported to the checks.
 */
final class ContainerEventPublisher {
  private final EngineHost host;

  ContainerEventPublisher(EngineHost host) {
    this.host = host;
  }

  void publish(Container container, String action, Map<String, String> more) {

    if (action.equals("start")) {
      host.attached(container);
      networks(container, "connect");
      volumes(container, "mount");
    }
    host.events()
        .publishLazily(
            "container", action, container.id(), () -> attributes(container, action, more));
    if (action.equals("die")) {
      networks(container, "disconnect");
      volumes(container, "unmount");
    }
  }

  private static SortedMap<String, String> attributes(
      Container container, String action, Map<String, String> more) {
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
    return attributes;
  }

  private void networks(Container container, String action) {
    for (NetworkAttachment attachment : container.task().getNetworksList()) {
      Network network = attachment.getNetwork();
      var attributes = new TreeMap<String, String>();
      attributes.put("container", container.id());
      attributes.put("name", network.getSpec().getAnnotations().getName());
      attributes.put("type", network.getDriverState().getName());
      host.events().publish("local", "network", action, network.getId(), attributes);
    }
  }

  private void volumes(Container container, String action) {
    for (Mount mount : container.task().getSpec().getContainer().getMountsList()) {
      if (mount.getType() != Mount.Type.VOLUME || mount.getSource().isEmpty()) {
        continue;
      }
      var attributes = new TreeMap<>(Map.of("container", container.id(), "driver", "local"));
      if (action.equals("mount")) {
        attributes.put("destination", mount.getTarget());
        attributes.put("propagation", "");
        attributes.put("read/write", Boolean.toString(!mount.getReadOnly()));
      }
      host.events().publish("local", "volume", action, mount.getSource(), attributes);
    }
  }
}
