package dev.swarmsim.scheduler.control;

import dev.swarmsim.scheduler.Ids;
import dev.swarmsim.scheduler.model.ControlError;
import dev.swarmsim.scheduler.model.ControlReply;
import dev.swarmsim.scheduler.model.ControlRequest.CreateService;
import dev.swarmsim.scheduler.model.ControlRequest.ListServices;
import dev.swarmsim.scheduler.model.ControlRequest.RemoveService;
import dev.swarmsim.scheduler.model.ControlRequest.UpdateService;
import dev.swarmsim.scheduler.model.JobStatus;
import dev.swarmsim.scheduler.model.Meta;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.model.UpdateStatus;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.scheduler.store.Transaction;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/** Creates, updates, removes and lists services (SwarmKit, {@code controlapi/service.go}). */
final class ServiceControl {
  private final RandomGenerator random;

  /** The last count of each service, by id. */
  private final Map<String, Counted> counts = new LinkedHashMap<>();

  /** The version at creation of each service that this leader has created, by id. */
  private final Map<String, Long> createdVersions = new LinkedHashMap<>();

  private record Counted(Service service, List<Task> tasks, ControlReply.ServiceCount count) {}

  ServiceControl(RandomGenerator random) {
    this.random = random;
  }

  /**
   * Creates a service with spec version 0, which changes on the first update. A job starts at
   * iteration 0; every update or rollback increments it, even if the spec is unchanged.
   */
  Write create(CreateService request) {
    ServiceSpecRules.check(request.getSpec());
    String id = Ids.next(random);
    String name = request.getSpec().getAnnotations().getName();
    return new Write(
        "create service " + name,
        tx -> {
          ReplicaLimit.check(tx, request.getSpec(), id);
          PortConflicts.check(tx, request.getSpec(), id);
          PayloadReferences.requireStored(tx, request.getSpec());
          ServiceSpec spec = ServiceNetworks.resolve(tx, request.getSpec());
          var service = Service.newBuilder().setId(id).setSpec(spec);
          if (ServiceSpecRules.isJob(request.getSpec())) {
            service.setJobStatus(JobStatus.newBuilder().setLastExecution(tx.wallNanos()));
          }
          tx.create(ObjectKind.SERVICE, service.build());
        },
        view -> {
          createdVersions.put(id, stored(view, id).getMeta().getVersion());
          return service(view, id);
        });
  }

  /**
   * Replaces a service's spec. A rollback swaps the current and previous specs, so two rollbacks
   * cancel out.
   */
  Write update(UpdateService request) {
    if (!request.getRollback() || request.hasSpec()) {
      ServiceSpecRules.check(request.getSpec());
    }
    String id = request.getId();
    return new Write(
        (request.getRollback() ? "roll back service " : "update service ") + id,
        tx -> {
          Service stored = stored(tx, id);
          var changed =
              request.getRollback()
                  ? rolledBack(stored, tx.wallNanos())
                  : updated(tx, stored, request.getSpec(), request.getVersion());
          ReplicaLimit.check(tx, changed.getSpec(), id);
          runAgain(changed, tx.wallNanos());
          tx.update(
              ObjectKind.SERVICE, withVersion(changed, current(stored, request.getVersion())));
        },
        view -> service(view, id));
  }

  /** Deletes the service immediately. The orchestrator then stops its tasks. */
  Write remove(RemoveService request) {
    return new Write(
        "remove service " + request.getId(),
        tx -> {
          stored(tx, request.getId());
          tx.delete(ObjectKind.SERVICE, request.getId());
          counts.remove(request.getId());
          createdVersions.remove(request.getId());
        },
        _ -> Write.DONE);
  }

  ControlReply list(StoreView view, ListServices request) {
    var services = ControlReply.Services.newBuilder();
    for (Service service : Candidates.of(view, ObjectKind.SERVICE, request.getReferencesList())) {
      services.addServices(service).addCounts(cachedCount(view, service));
    }
    return ControlReply.newBuilder().setServices(services).build();
  }

  @SuppressWarnings("ReferenceEquality") // The store returns the same list until a task changes.
  private ControlReply.ServiceCount cachedCount(StoreView view, Service service) {
    List<Task> tasks = view.tasksOfService(service.getId());
    Counted known = counts.get(service.getId());
    if (known == null || known.service != service || known.tasks != tasks) {
      known = new Counted(service, tasks, count(view, service));
      counts.put(service.getId(), known);
    }
    return known.count;
  }

  private static Service.Builder updated(
      Transaction tx, Service stored, ServiceSpec spec, long version) {
    if (!spec.getEndpoint().equals(stored.getSpec().getEndpoint())) {
      PortConflicts.check(tx, spec, stored.getId());
    }
    ServiceSpec resolved = ServiceNetworks.resolve(tx, spec);
    ServiceNetworks.checkDeprecatedList(stored.getSpec(), resolved);
    PayloadReferences.requireStored(tx, spec);
    if (stored.getSpec().getModeCase() != spec.getModeCase()) {
      throw new ControlException(
          ControlError.Code.UNIMPLEMENTED, "service mode change is not allowed");
    }
    if (!stored.getSpec().getAnnotations().getName().equals(spec.getAnnotations().getName())) {
      throw new ControlException(
          ControlError.Code.UNIMPLEMENTED, "renaming services is not supported");
    }
    return stored.toBuilder()
        .setPreviousSpec(stored.getSpec())
        .setPreviousSpecVersion(stored.getSpecVersion())
        .setSpec(resolved)
        .setSpecVersion(version)
        .clearUpdateStatus();
  }

  private static Service.Builder rolledBack(Service stored, long wallNanos) {
    if (!stored.hasPreviousSpec()) {
      throw ControlException.precondition(
          "service " + stored.getId() + " does not have a previous spec");
    }
    return stored.toBuilder()
        .setSpec(stored.getPreviousSpec())
        .setSpecVersion(stored.getPreviousSpecVersion())
        .setPreviousSpec(stored.getSpec())
        .setPreviousSpecVersion(stored.getSpecVersion())
        .setUpdateStatus(
            UpdateStatus.newBuilder()
                .setState(UpdateStatus.State.ROLLBACK_STARTED)
                .setStartedAt(wallNanos)
                .setMessage("manually requested rollback"));
  }

  /** Starts the next iteration of a job; every write reruns it. */
  private static void runAgain(Service.Builder service, long wallNanos) {
    if (service.hasJobStatus()) {
      service
          .getJobStatusBuilder()
          .setIteration(service.getJobStatus().getIteration() + 1)
          .setLastExecution(wallNanos);
    }
  }

  /**
   * Returns the stored version in place of the requested one if only an empty allocation lies
   * between them. Our allocator marks every new service as allocated. SwarmKit's writes only those
   * with ports or networks, so the others can be updated with the version of their creation.
   */
  private long current(Service stored, long requested) {
    boolean unchanged =
        !stored.hasPreviousSpec()
            && stored.getEndpoint().getPortsCount() == 0
            && stored.getEndpoint().getVirtualIpsCount() == 0;
    return unchanged && Long.valueOf(requested).equals(createdVersions.get(stored.getId()))
        ? stored.getMeta().getVersion()
        : requested;
  }

  /** Sets the version that the client read, so that the store rejects a stale update. */
  private static Service withVersion(Service.Builder service, long version) {
    return service.setMeta(Meta.newBuilder(service.getMeta()).setVersion(version)).build();
  }

  /**
   * Returns the task counts for {@code docker service ls}. The running count uses only the observed
   * state, so it can exceed the desired count while a node is down.
   */
  private static ControlReply.ServiceCount count(StoreView view, Service service) {
    var tasks =
        view.tasksOfService(service.getId()).stream()
            .filter(task -> isCurrent(service, task))
            .toList();
    long running = countIn(tasks, TaskState.RUNNING);
    long desired =
        switch (service.getSpec().getModeCase()) {
          case REPLICATED -> service.getSpec().getReplicated().getReplicas();
          case GLOBAL -> tasks.stream().filter(ServiceControl::isDesiredRunning).count();
          case REPLICATED_JOB -> service.getSpec().getReplicatedJob().getMaxConcurrent();
          case GLOBAL_JOB -> tasks.stream().filter(ServiceControl::isStillToComplete).count();
          case MODE_NOT_SET -> 0;
        };
    return ControlReply.ServiceCount.newBuilder()
        .setRunning(running)
        .setDesired(desired)
        .setCompleted(service.hasJobStatus() ? countIn(tasks, TaskState.COMPLETE) : 0)
        .build();
  }

  /** Returns whether the task counts. For jobs, only the current iteration does. */
  private static boolean isCurrent(Service service, Task task) {
    return !service.hasJobStatus()
        || task.getJobIteration() == service.getJobStatus().getIteration();
  }

  private static long countIn(List<Task> tasks, TaskState state) {
    return tasks.stream().filter(task -> task.getStatus().getState() == state).count();
  }

  private static boolean isStillToComplete(Task task) {
    return task.getDesiredState() == TaskState.COMPLETE
        && task.getStatus().getState() != TaskState.COMPLETE;
  }

  private static boolean isDesiredRunning(Task task) {
    return task.getDesiredState() == TaskState.RUNNING;
  }

  private static Service stored(StoreView view, String id) {
    return view.get(ObjectKind.SERVICE, id)
        .orElseThrow(() -> ControlException.notFound("service " + id + " not found"));
  }

  private static ControlReply service(StoreView view, String id) {
    return ControlReply.newBuilder().setService(stored(view, id)).build();
  }
}
