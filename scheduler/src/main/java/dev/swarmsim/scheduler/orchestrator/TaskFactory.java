package dev.swarmsim.scheduler.orchestrator;

import dev.swarmsim.scheduler.Ids;
import dev.swarmsim.scheduler.model.Cluster;
import dev.swarmsim.scheduler.model.Endpoint;
import dev.swarmsim.scheduler.model.EndpointSpec;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.model.TaskStatus;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Creates tasks, each with a copy of its service's current spec. */
final class TaskFactory {
  private final RandomGenerator ids;

  /**
   * Creates a factory.
   *
   * @param ids the random stream for task ids
   */
  TaskFactory(RandomGenerator ids) {
    this.ids = ids;
  }

  /** Creates and stores a task with the desired state "running", or "complete" for jobs. */
  Task create(Changes changes, Service service, long slot, String nodeId) {
    TaskState goal = service.hasJobStatus() ? TaskState.COMPLETE : TaskState.RUNNING;
    return create(changes, service, slot, nodeId, goal);
  }

  /** Creates and stores a task with the desired state "prepared", for a delayed start. */
  Task createWaiting(Changes changes, Service service, long slot, String nodeId) {
    return create(changes, service, slot, nodeId, TaskState.PREPARED);
  }

  private Task create(
      Changes changes, Service service, long slot, String nodeId, TaskState desired) {
    Task task = make(service, changes.view().cluster(), slot, nodeId, desired, changes.wallNanos());
    changes.create(task);
    return task;
  }

  /**
   * Builds a task without storing it.
   *
   * @param cluster provides the default log driver
   * @param slot from 1 for replicated services, from 0 for replicated jobs; 0 for global ones
   * @param nodeId the preassigned node; empty to let the scheduler choose
   * @param wallNanos the virtual time of its creation
   */
  Task make(
      Service service,
      Optional<Cluster> cluster,
      long slot,
      String nodeId,
      TaskState desired,
      long wallNanos) {
    Task.Builder task =
        Task.newBuilder()
            .setId(Ids.next(ids))
            .setServiceId(service.getId())
            .setServiceAnnotations(service.getSpec().getAnnotations())
            .setSpec(service.getSpec().getTask())
            .setSpecVersion(service.getSpecVersion())
            .setSlot(slot)
            .setNodeId(nodeId)
            .setDesiredState(desired)
            .setStatus(
                TaskStatus.newBuilder()
                    .setState(TaskState.NEW)
                    .setTimestamp(wallNanos)
                    .setMessage("created"));
    if (service.getSpec().hasEndpoint()) {
      EndpointSpec spec = service.getSpec().getEndpoint();
      task.setEndpoint(Endpoint.newBuilder().setSpec(spec).addAllPorts(spec.getPortsList()));
    }
    if (service.hasJobStatus()) {
      task.setJobIteration(service.getJobStatus().getIteration());
    }
    if (service.getSpec().getTask().hasLogDriver()) {
      task.setLogDriver(service.getSpec().getTask().getLogDriver());
    } else {
      cluster
          .filter(found -> found.getSpec().hasLogDriver())
          .ifPresent(found -> task.setLogDriver(found.getSpec().getLogDriver()));
    }
    return task.build();
  }
}
