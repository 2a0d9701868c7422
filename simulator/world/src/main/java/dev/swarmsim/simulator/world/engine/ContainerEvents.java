package dev.swarmsim.simulator.world.engine;

import dev.swarmsim.scheduler.agent.ContainerEvent;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.host.ContainerRuntime;
import dev.swarmsim.simulator.json.ContainerJson;
import java.util.SortedMap;
import java.util.TreeMap;

/** Tells what becomes of a node's containers, as its Engine does. */
public final class ContainerEvents {
  static final String SIGKILL = "9";
  private static final String SIGTERM = "15";

  private final EngineHost host;
  private final NodeOverlays overlays;

  public ContainerEvents(EngineHost host, NodeOverlays overlays) {
    this.host = host;
    this.overlays = overlays;
  }

  public void heard(ContainerEvent event) {
    switch (event) {
      case ContainerEvent.Prepared(var taskId) -> tell(taskId, "create", "", "");
      case ContainerEvent.Started(var taskId, var containerId, var ports) -> {
        network(taskId, "connect");
        tell(taskId, "start", "", "");
      }
      case ContainerEvent.Exited(var taskId, var code, var reason) -> {
        tell(taskId, "die", "exitCode", Integer.toString(code));
        network(taskId, "disconnect");
      }
      case ContainerEvent.Stopped(var taskId, var code) -> {
        if (code == ContainerRuntime.KILLED) {
          tell(taskId, "kill", "signal", SIGKILL);
        }
        tell(taskId, "die", "exitCode", Integer.toString(code));
        network(taskId, "disconnect");
        tell(taskId, "stop", "", "");
      }
      case ContainerEvent.PrepareFailed failed -> {
        // There is no container to tell of.
      }
      case ContainerEvent.Failed failed -> {
        // It never ran.
      }
    }
  }

  /** A running container is asked to stop. */
  void stopping(String taskId) {
    boolean runs =
        host.containers()
            .tasks()
            .of(taskId)
            .filter(container -> container.state() == Container.State.RUNNING)
            .isPresent();
    if (runs) {
      tell(taskId, "kill", "signal", SIGTERM);
    }
  }

  public void removing(String taskId) {
    tell(taskId, "destroy", "", "");
  }

  private void network(String taskId, String action) {
    host.containers().tasks().of(taskId).ifPresent(container -> overlays.tell(action, container));
  }

  private void tell(String taskId, String action, String extra, String value) {
    host.containers()
        .tasks()
        .of(taskId)
        .ifPresent(
            container -> {
              SortedMap<String, String> attributes = new TreeMap<>(ContainerJson.labels(container));
              attributes.put("image", container.task().getSpec().getContainer().getImage());
              attributes.put("name", container.name());
              if (!extra.isEmpty()) {
                attributes.put(extra, value);
              }
              host.events().publish("local", "container", action, container.id(), attributes);
            });
  }
}
