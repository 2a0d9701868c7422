package dev.swarmsim.scheduler.agent;

import dev.swarmsim.scheduler.model.PortConfig;
import java.util.List;

/** State change of a task's container. Events for finished or unknown tasks are ignored. */
public sealed interface ContainerEvent {
  /** Returns the id of the container's task. */
  String taskId();

  /** {@link AgentEffect.Prepare} succeeded: the image is present and the container is created. */
  record Prepared(String taskId) implements ContainerEvent {}

  /**
   * {@link AgentEffect.Prepare} failed.
   *
   * @param reason the Engine's error message, such as "No such image: web:1"
   */
  record PrepareFailed(String taskId, String reason) implements ContainerEvent {}

  /**
   * {@link AgentEffect.Start} succeeded, and the container is healthy if it has a health check.
   *
   * @param ports the host ports bound to the container, with their assigned numbers
   */
  record Started(String taskId, String containerId, List<PortConfig> ports)
      implements ContainerEvent {}

  /**
   * The container could not be started, or no longer exists.
   *
   * @param reason the Engine's error message, such as "No such container: web.1.x"
   */
  record Failed(String taskId, String reason) implements ContainerEvent {}

  /**
   * The container exited without the agent stopping it.
   *
   * @param reason added to the error if not empty, such as "dockerexec: unhealthy container"
   */
  record Exited(String taskId, int code, String reason) implements ContainerEvent {}

  /**
   * {@link AgentEffect.Stop} finished, or there was nothing to stop.
   *
   * @param code the container's exit code; 0 if it never ran
   */
  record Stopped(String taskId, int code) implements ContainerEvent {}
}
