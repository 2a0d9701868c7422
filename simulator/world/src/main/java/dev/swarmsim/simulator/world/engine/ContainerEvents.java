package dev.swarmsim.simulator.world.engine;

import dev.swarmsim.scheduler.agent.ContainerEvent;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.host.ContainerRuntime;
import dev.swarmsim.simulator.json.ContainerJson;
import java.util.SortedMap;
import java.util.TreeMap;

/** Publishes the Engine events of task containers. */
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
      case ContainerEvent.Prepared(var taskId) -> publish(taskId, "create", "", "");
      case ContainerEvent.Started(var taskId, var containerId, var ports) -> {
        network(taskId, "connect");
        publish(taskId, "start", "", "");
      }
      case ContainerEvent.Exited(var taskId, var code, var reason) -> {
        publish(taskId, "die", "exitCode", Integer.toString(code));
        network(taskId, "disconnect");
      }
      case ContainerEvent.Stopped(var taskId, var code) -> {
        if (code == ContainerRuntime.KILLED) {
          publish(taskId, "kill", "signal", SIGKILL);
        }
        publish(taskId, "die", "exitCode", Integer.toString(code));
        network(taskId, "disconnect");
        publish(taskId, "stop", "", "");
      }
      case ContainerEvent.PrepareFailed failed -> {
        // No container was created.
      }
      case ContainerEvent.Failed failed -> {
        // It never ran.
      }
    }
  }

  /** Publishes the SIGTERM that stops a running container. */
  void stopping(String taskId) {
    boolean runs =
        host.containers()
            .tasks()
            .of(taskId)
            .filter(container -> container.state() == Container.State.RUNNING)
            .isPresent();
    if (runs) {
      publish(taskId, "kill", "signal", SIGTERM);
    }
  }

  public void removing(String taskId) {
    publish(taskId, "destroy", "", "");
  }

  private void network(String taskId, String action) {
    host.containers()
        .tasks()
        .of(taskId)
        .ifPresent(container -> overlays.publish(action, container));
  }

  private void publish(String taskId, String action, String extra, String value) {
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
