package dev.swarmsim.simulator.world.engine;

import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.NetworkAttachment;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.container.ContainerLifecycle;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.host.AddressAllocator;
import dev.swarmsim.simulator.host.TaskContainer;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Connects the container of a task without networks to the default bridge, as the Engine does for
 * any container. Managers and other nodes do not see this attachment.
 */
public final class TaskBridge {
  private static final String NAME = "bridge";

  private final EngineHost host;

  public TaskBridge(EngineHost host) {
    this.host = host;
  }

  /** Connects a task container that has just started. */
  public void started(String containerId) {
    host.containers()
        .tasks()
        .withId(containerId)
        .map(TaskContainer::lifecycle)
        .filter(lifecycle -> lifecycle.container().orElseThrow().task().getNetworksCount() == 0)
        .ifPresent(this::connect);
  }

  private void connect(ContainerLifecycle lifecycle) {
    Network bridge =
        host.networks().own().stream()
            .filter(network -> network.getSpec().getAnnotations().getName().equals(NAME))
            .findFirst()
            .orElseThrow();
    var attachment = NetworkAttachment.newBuilder().setNetwork(bridge);
    AddressAllocator.next(bridge, taken(bridge.getId()), "", false)
        .ifPresent(attachment::addAddresses);
    lifecycle.edit(
        known -> {
          Task task = known.task();
          return known.with(task.toBuilder().addNetworks(attachment).build());
        });
  }

  private SortedSet<String> taken(String bridgeId) {
    var taken = new TreeSet<String>();
    for (Container container : host.containers().all()) {
      for (NetworkAttachment at : container.task().getNetworksList()) {
        boolean holds = container.state().alive() && at.getNetwork().getId().equals(bridgeId);
        if (holds && at.getAddressesCount() > 0) {
          taken.add(at.getAddresses(0).split("/", 2)[0]);
        }
      }
    }
    return taken;
  }
}
