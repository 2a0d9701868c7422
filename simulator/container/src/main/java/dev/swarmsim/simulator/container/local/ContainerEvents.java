package dev.swarmsim.simulator.container.local;

import dev.swarmsim.scheduler.agent.ContainerEvent;
import dev.swarmsim.simulator.container.host.ContainerRuntime;
import dev.swarmsim.simulator.container.host.Signal;
import dev.swarmsim.simulator.engine.Container;
import java.util.Map;

/** Publishes the Engine events of task containers. */
public final class ContainerEvents {
  static final String SIGKILL = "9";

  private final EngineHost host;
  private final ContainerEventPublisher events;

  public ContainerEvents(EngineHost host) {
    this.host = host;
    this.events = new ContainerEventPublisher(host);
  }

  public void heard(ContainerEvent event) {
    switch (event) {
      case ContainerEvent.Prepared(var taskId) -> publish(taskId, "create", "", "");
      case ContainerEvent.Started healthy -> {
        // The start event was published when the process started.
      }
      case ContainerEvent.Exited(var taskId, var code, var reason) -> {
        publish(taskId, "die", "exitCode", Integer.toString(code));
      }
      case ContainerEvent.Stopped(var taskId, var code) -> {
        if (code == ContainerRuntime.KILLED) {
          publish(taskId, "kill", "signal", SIGKILL);
        }
        publish(taskId, "die", "exitCode", Integer.toString(code));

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

  /** Publishes the signal that stops a running container. */
  void stopping(String taskId) {
    host.containers()
        .tasks()
        .of(taskId)
        .filter(container -> container.state() == Container.State.RUNNING)
        .flatMap(host.containers()::lifecycleOf)
        .ifPresent(running -> publish(taskId, "kill", "signal", Signal.stopping(running)));
  }

  public void removing(String taskId) {
    publish(taskId, "destroy", "", "");
  }

  private void publish(String taskId, String action, String extra, String value) {
    host.containers()
        .tasks()
        .of(taskId)
        .ifPresent(container ->
            events.publish(container, action, extra.isEmpty() ? Map.of() : Map.of(extra, value)));
  }
}
