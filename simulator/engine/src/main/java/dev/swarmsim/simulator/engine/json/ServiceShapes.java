package dev.swarmsim.simulator.engine.json;

import com.google.protobuf.Message;
import dev.swarmsim.scheduler.model.JobStatus;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.scheduler.model.TaskSpec;
import dev.swarmsim.scheduler.model.UpdateConfig;
import dev.swarmsim.scheduler.model.UpdateStatus;
import dev.swarmsim.simulator.base.text.json.JsonException;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.engine.json.Shape.Part;
import java.util.LinkedHashMap;
import java.util.Map;

/** JSON mapping of services and their specs. */
final class ServiceShapes {
  private static final Shape UPDATE = updateConfig();

  static final Shape SPEC =
      Shape.of(
          "ServiceSpec",
          ServiceSpec.getDefaultInstance(),
          NestedParts.flat("annotations", CommonShapes.ANNOTATIONS),
          NestedParts.objectAlways("TaskTemplate", "task", TaskSpecShapes.IN_SERVICE),
          mode(),
          deprecatedNetworks(),
          NestedParts.object("UpdateConfig", "update", UPDATE),
          NestedParts.object("RollbackConfig", "rollback", UPDATE),
          NestedParts.object("EndpointSpec", "endpoint", EndpointShapes.SPEC));

  private static final Shape UPDATE_STATUS =
      Shape.of(
          "UpdateStatus",
          UpdateStatus.getDefaultInstance(),
          EnumParts.snakeCaseWord("State", "state"),
          ScalarParts.time("StartedAt", "started_at"),
          ScalarParts.timeIfAny("CompletedAt", "completed_at"),
          ScalarParts.textAlways("Message", "message"));

  private static final Shape JOB_STATUS =
      Shape.of(
          "JobStatus",
          JobStatus.getDefaultInstance(),
          CustomParts.index("JobIteration", "iteration", false),
          ScalarParts.timeIfAny("LastExecution", "last_execution"));

  static final Shape SERVICE =
      Shape.of(
          "Service",
          Service.getDefaultInstance(),
          ScalarParts.textAlways("ID", "id"),
          NestedParts.flat("meta", CommonShapes.META),
          NestedParts.objectAlways("Spec", "spec", SPEC),
          NestedParts.object("PreviousSpec", "previous_spec", SPEC),
          EndpointShapes.allocated(),
          known(NestedParts.object("UpdateStatus", "update_status", UPDATE_STATUS)),
          NestedParts.object("JobStatus", "job_status", JOB_STATUS));

  private ServiceShapes() {}

  private static Shape updateConfig() {
    return Shape.of(
        "UpdateConfig",
        UpdateConfig.getDefaultInstance(),
        ScalarParts.numberAlways("Parallelism", "parallelism", "uint64"),
        ScalarParts.number("Delay", "delay", "time.Duration"),
        EnumParts.word("FailureAction", "failure_action", "unrecognized update failure action %s"),
        ScalarParts.numberIfSet("Monitor", "monitor", "time.Duration"),
        ScalarParts.fractionAlways("MaxFailureRatio", "max_failure_ratio"),
        EnumParts.word("Order", "order", "unrecognized update order %s"));
  }

  /** Omits an update status whose state is unknown. */
  private static Part known(Part status) {
    return new Part() {
      @Override
      public void write(Message from, JsonObject to) {
        if (((Service) from).getUpdateStatus().getState() != UpdateStatus.State.UNKNOWN) {
          status.write(from, to);
        }
      }

      @Override
      public void read(JsonFields from, Message.Builder to) {
        status.read(from, to);
      }
    };
  }

  /**
   * The top-level {@code Networks} of older clients, which count unless the template has its own.
   */
  private static Part deprecatedNetworks() {
    Part unused = NestedParts.objects("Networks", "unused_networks", TaskSpecShapes.NETWORK);
    return new Part() {
      @Override
      public void write(Message from, JsonObject to) {
        TaskSpec task = ((ServiceSpec) from).getTask();
        if (task.getNetworksFromService()) {
          TaskSpecShapes.NETWORKS.write(task, to);
        } else {
          unused.write(from, to);
        }
      }

      @Override
      public void read(JsonFields from, Message.Builder to) {
        var spec = (ServiceSpec.Builder) to;
        unused.read(from, spec);
        if (spec.getUnusedNetworksCount() > 0 && spec.getTask().getNetworksCount() == 0) {
          spec.getTaskBuilder()
              .addAllNetworks(spec.getUnusedNetworksList())
              .setNetworksFromService(true);
          spec.clearUnusedNetworks();
        }
      }
    };
  }

  private static Part mode() {
    return new Part() {
      @Override
      public void write(Message from, JsonObject to) {
        to.put("Mode", written((ServiceSpec) from));
      }

      @Override
      public void read(JsonFields from, Message.Builder to) {
        readMode(from.object("Mode", "ServiceMode"), (ServiceSpec.Builder) to);
      }
    };
  }

  private static Map<String, Object> written(ServiceSpec spec) {
    return switch (spec.getModeCase()) {
      case REPLICATED ->
          Map.of("Replicated", Map.of("Replicas", spec.getReplicated().getReplicas()));
      case GLOBAL -> Map.of("Global", Map.of());
      case REPLICATED_JOB -> {
        Map<String, Object> job = new LinkedHashMap<>();
        job.put("MaxConcurrent", spec.getReplicatedJob().getMaxConcurrent());
        job.put("TotalCompletions", spec.getReplicatedJob().getTotalCompletions());
        yield Map.of("ReplicatedJob", job);
      }
      case GLOBAL_JOB -> Map.of("GlobalJob", Map.of());
      case MODE_NOT_SET -> Map.of();
    };
  }

  /** Parses the mode. At most one is allowed; the default is one replica. */
  private static void readMode(java.util.Optional<JsonFields> given, ServiceSpec.Builder spec) {
    var mode = given.orElse(JsonFields.root("ServiceMode", null));
    int modes = 0;
    for (String name : new String[] {"Replicated", "Global", "ReplicatedJob", "GlobalJob"}) {
      modes += mode.has(name) ? 1 : 0;
    }
    if (modes > 1) {
      throw new JsonException("must specify only one service mode");
    }
    spec.getReplicatedBuilder().setReplicas(1);
    mode.object("Replicated", "ReplicatedService")
        .flatMap(replicated -> replicated.number("Replicas", "uint64"))
        .ifPresent(replicas -> spec.getReplicatedBuilder().setReplicas(replicas));
    mode.object("Global", "GlobalService").ifPresent(_ -> spec.getGlobalBuilder());
    mode.object("GlobalJob", "GlobalJob").ifPresent(_ -> spec.getGlobalJobBuilder());
    mode.object("ReplicatedJob", "ReplicatedJob").ifPresent(job -> readJob(job, spec));
  }

  private static void readJob(JsonFields job, ServiceSpec.Builder spec) {
    long concurrent = job.number("MaxConcurrent", "uint64").orElse(1L);
    spec.getReplicatedJobBuilder()
        .setMaxConcurrent(concurrent)
        .setTotalCompletions(job.number("TotalCompletions", "uint64").orElse(concurrent));
  }
}
