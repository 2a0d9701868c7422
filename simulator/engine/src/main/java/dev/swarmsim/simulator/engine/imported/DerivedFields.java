package dev.swarmsim.simulator.engine.imported;

import com.google.protobuf.ByteString;
import dev.swarmsim.scheduler.model.ClusterSpec;
import dev.swarmsim.scheduler.model.Endpoint;
import dev.swarmsim.scheduler.model.NetworkAttachment;
import dev.swarmsim.scheduler.model.NetworkAttachmentConfig;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.scheduler.model.StoreSnapshot;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskSpec;
import dev.swarmsim.scheduler.model.UpdateStatus;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.Store;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Adds the fields that managers store but the Engine API does not show. */
final class DerivedFields {
  /** Stands for the data of a secret, which Docker never returns. */
  static final ByteString SECRET_DATA = ByteString.copyFromUtf8("hidden:00000000");

  private final Store shown;

  private DerivedFields(StoreSnapshot objects) {
    this.shown = Store.restore(objects);
  }

  /** Returns the complete objects, each kind sorted by id. Tasks without a service are dropped. */
  static StoreSnapshot addTo(StoreSnapshot objects) {
    return new DerivedFields(objects).complete();
  }

  private StoreSnapshot complete() {
    StoreSnapshot.Builder all = shown.save().toBuilder().clearTasks();
    for (Node.Builder node : all.getNodesBuilderList()) {
      node.setRole(node.hasManagerStatus() ? NodeSpec.Role.MANAGER : NodeSpec.Role.WORKER);
    }
    all.getSecretsBuilderList().forEach(secret -> secret.getSpecBuilder().setData(SECRET_DATA));
    var tasks = new ArrayList<Task>();
    all.getServicesBuilderList().forEach(service -> tasks.addAll(numberSpecs(service)));
    tasks.sort(Comparator.comparing(Task::getId));
    BalancerAddresses.addTo(all.addAllTasks(tasks));
    return all.build();
  }

  /**
   * Numbers the specs of a service from the oldest to the current one, and returns its completed
   * tasks.
   */
  private List<Task> numberSpecs(Service.Builder builder) {
    List<Task> tasks = shown.tasksOfService(builder.getId());
    List<TaskSpec> specs =
        tasks.stream()
            .sorted(Comparator.comparingLong(task -> task.getMeta().getCreatedAt()))
            .map(Task::getSpec)
            .distinct()
            .toList();
    builder.setSpecVersion(specs.size() + 1L);
    if (builder.hasPreviousSpec()) {
      builder.setPreviousSpecVersion(specs.size());
    }
    // The next spec takes the service's version as its number.
    builder
        .getMetaBuilder()
        .setVersion(Math.max(builder.getMeta().getVersion(), specs.size() + 2L));
    Service service = builder.build();
    var completed = new ArrayList<Task>();
    for (Task task : tasks) {
      if (task.getSpec().equals(service.getSpec().getTask()) && !hasOldPorts(service, task)) {
        completed.add(task(task, service, service.getSpec(), service.getSpecVersion()));
      } else if (task.getSpec().equals(service.getPreviousSpec().getTask())) {
        completed.add(
            task(task, service, service.getPreviousSpec(), service.getPreviousSpecVersion()));
      } else {
        completed.add(task(task, service, service.getSpec(), specs.indexOf(task.getSpec())));
      }
    }
    return completed;
  }

  /**
   * A task's JSON has no endpoint, so its age shows whether an update of the ports has reached it.
   */
  private static boolean hasOldPorts(Service service, Task task) {
    UpdateStatus status = service.getUpdateStatus();
    boolean unfinished =
        status.getState() == UpdateStatus.State.UPDATING
            || status.getState() == UpdateStatus.State.PAUSED;
    return unfinished
        && !service.getPreviousSpec().getEndpoint().equals(service.getSpec().getEndpoint())
        && task.getMeta().getCreatedAt() < status.getStartedAt();
  }

  private Task task(Task read, Service service, ServiceSpec spec, long specVersion) {
    Task.Builder task =
        read.toBuilder()
            .setSpecVersion(specVersion)
            .setServiceAnnotations(service.getSpec().getAnnotations());
    if (spec.hasEndpoint()) {
      Endpoint.Builder endpoint = service.getEndpoint().toBuilder().setSpec(spec.getEndpoint());
      if (!spec.getEndpoint().equals(service.getEndpoint().getSpec())) {
        endpoint.clearPorts().addAllPorts(spec.getEndpoint().getPortsList());
      }
      task.setEndpoint(endpoint);
    }
    ClusterSpec cluster = shown.cluster().orElseThrow().getSpec();
    if (read.getSpec().hasLogDriver()) {
      task.setLogDriver(read.getSpec().getLogDriver());
    } else if (cluster.hasLogDriver()) {
      task.setLogDriver(cluster.getLogDriver());
    }
    for (NetworkAttachment.Builder attachment : task.getNetworksBuilderList()) {
      String id = attachment.getNetwork().getId();
      shown.get(ObjectKind.NETWORK, id).ifPresent(attachment::setNetwork);
      for (NetworkAttachmentConfig config : read.getSpec().getNetworksList()) {
        if (config.getTarget().equals(id)) {
          attachment
              .addAllAliases(config.getAliasesList())
              .putAllDriverOptions(config.getDriverOptionsMap());
        }
      }
    }
    return task.build();
  }
}
