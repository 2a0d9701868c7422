package dev.swarmsim.simulator.engine.json;

import static dev.swarmsim.simulator.base.text.Durations.SECOND_NANOS;

import com.google.protobuf.Message;
import dev.swarmsim.scheduler.model.ClusterSpec;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.engine.json.Shape.Part;
import java.util.Map;

/** JSON mapping of the swarm spec. */
final class ClusterShapes {
  private static final long CERTIFICATE_EXPIRY = 90L * 24 * 3600 * SECOND_NANOS;
  private static final int ELECTION_TICK = 10;

  private static final Shape EXTERNAL_CA =
      Shape.of(
          "ExternalCA",
          ClusterSpec.ExternalCa.getDefaultInstance(),
          CustomParts.constant("Protocol", "cfssl"),
          ScalarParts.textAlways("URL", "url"),
          NestedParts.map("Options", "options"),
          ScalarParts.textAlways("CACert", "ca_certificate"));

  static final Shape SPEC =
      Shape.of(
          "Spec",
          ClusterSpec.getDefaultInstance(),
          NestedParts.flat("annotations", CommonShapes.ANNOTATIONS),
          NestedParts.group(
              "Orchestration",
              "OrchestrationConfig",
              ScalarParts.numberIfSet(
                  "TaskHistoryRetentionLimit", "task_history_retention_limit", "int64")),
          NestedParts.group(
              "Raft",
              "RaftConfig",
              ScalarParts.numberIfSet("SnapshotInterval", "snapshot_interval", "uint64"),
              ScalarParts.numberIfSet("KeepOldSnapshots", "keep_old_snapshots", "uint64"),
              ScalarParts.numberIfSet(
                  "LogEntriesForSlowFollowers", "log_entries_for_slow_followers", "uint64"),
              CustomParts.constant("ElectionTick", ELECTION_TICK),
              CustomParts.constant("HeartbeatTick", 1)),
          NestedParts.group(
              "Dispatcher",
              "DispatcherConfig",
              ScalarParts.number("HeartbeatPeriod", "heartbeat_period", "time.Duration")),
          NestedParts.group(
              "CAConfig",
              "CAConfig",
              ScalarParts.numberIfSet("NodeCertExpiry", "node_certificate_expiry", "time.Duration"),
              NestedParts.objects("ExternalCAs", "external_cas", EXTERNAL_CA),
              ScalarParts.number("ForceRotate", "force_rotate_ca", "uint64")),
          NestedParts.group(
              "TaskDefaults",
              "TaskDefaults",
              NestedParts.object("LogDriver", "log_driver", CommonShapes.DRIVER)),
          NestedParts.group(
              "EncryptionConfig", "EncryptionConfig", flagAlways("AutoLockManagers")));

  private ClusterShapes() {}

  /** Fills unset fields with SwarmKit's defaults, including the name. */
  static ClusterSpec withDefaults(ClusterSpec spec) {
    var filled = spec.toBuilder();
    if (spec.getAnnotations().getName().isEmpty()) {
      filled.getAnnotationsBuilder().setName("default");
    }
    if (!spec.hasTaskHistoryRetentionLimit()) {
      filled.setTaskHistoryRetentionLimit(5);
    }
    if (!spec.hasSnapshotInterval()) {
      filled.setSnapshotInterval(10_000);
    }
    if (!spec.hasKeepOldSnapshots()) {
      filled.setKeepOldSnapshots(0);
    }
    if (!spec.hasLogEntriesForSlowFollowers()) {
      filled.setLogEntriesForSlowFollowers(500);
    }
    if (!spec.hasHeartbeatPeriod()) {
      filled.setHeartbeatPeriod(5 * SECOND_NANOS);
    }
    if (!spec.hasNodeCertificateExpiry()) {
      filled.setNodeCertificateExpiry(CERTIFICATE_EXPIRY);
    }
    return filled.build();
  }

  /** Returns a spec of Go's zero values. */
  static Map<String, Object> unknown() {
    return new JsonObject()
        .put("Labels", null)
        .put("Orchestration", Map.of())
        .put("Raft", new JsonObject().put("ElectionTick", 0).put("HeartbeatTick", 0).build())
        .put("Dispatcher", Map.of())
        .put("CAConfig", Map.of())
        .put("TaskDefaults", Map.of())
        .put("EncryptionConfig", new JsonObject().put("AutoLockManagers", false).build())
        .build();
  }

  private static Part flagAlways(String name) {
    return new Part() {
      @Override
      public void write(Message from, JsonObject to) {
        to.put(name, ((ClusterSpec) from).getAutoLockManagers());
      }

      @Override
      public void read(JsonFields from, Message.Builder to) {
        from.flag(name).ifPresent(((ClusterSpec.Builder) to)::setAutoLockManagers);
      }
    };
  }
}
