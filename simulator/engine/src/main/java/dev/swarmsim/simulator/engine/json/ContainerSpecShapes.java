package dev.swarmsim.simulator.engine.json;

import com.google.protobuf.Message;
import dev.swarmsim.scheduler.model.ConfigReference;
import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.DnsConfig;
import dev.swarmsim.scheduler.model.FileTarget;
import dev.swarmsim.scheduler.model.HealthCheck;
import dev.swarmsim.scheduler.model.SecretReference;
import dev.swarmsim.scheduler.model.Ulimit;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.engine.json.Shape.Part;
import java.util.Map;

/** JSON mapping of a service's container spec. */
final class ContainerSpecShapes {

  private static final Shape SECRET =
      Shape.of(
          "SecretReference",
          SecretReference.getDefaultInstance(),
          NestedParts.object("File", "file", file("Secret")),
          ScalarParts.textAlways("SecretID", "secret_id"),
          ScalarParts.textAlways("SecretName", "secret_name"));

  private static final Shape CONFIG =
      Shape.of(
          "ConfigReference",
          ConfigReference.getDefaultInstance(),
          NestedParts.object("File", "file", file("Config")),
          runtimeTarget(),
          ScalarParts.textAlways("ConfigID", "config_id"),
          ScalarParts.textAlways("ConfigName", "config_name"));

  private static final Shape HEALTH =
      Shape.of(
          "HealthConfig",
          HealthCheck.getDefaultInstance(),
          NestedParts.texts("Test", "test"),
          ScalarParts.number("Interval", "interval", "time.Duration"),
          ScalarParts.number("Timeout", "timeout", "time.Duration"),
          ScalarParts.number("StartPeriod", "start_period", "time.Duration"),
          ScalarParts.number("StartInterval", "start_interval", "time.Duration"),
          ScalarParts.number("Retries", "retries", "int"));

  private static final Shape DNS =
      Shape.of(
          "DNSConfig",
          DnsConfig.getDefaultInstance(),
          NestedParts.texts("Nameservers", "nameservers"),
          NestedParts.texts("Search", "search"),
          NestedParts.texts("Options", "options"));

  private static final Shape ULIMIT =
      Shape.of(
          "Ulimit",
          Ulimit.getDefaultInstance(),
          ScalarParts.textAlways("Name", "name"),
          ScalarParts.numberAlways("Hard", "hard", "int64"),
          ScalarParts.numberAlways("Soft", "soft", "int64"));

  static final Shape CONTAINER =
      Shape.of(
          "ContainerSpec",
          ContainerSpec.getDefaultInstance(),
          ScalarParts.text("Image", "image"),
          NestedParts.map("Labels", "labels"),
          NestedParts.texts("Command", "command"),
          NestedParts.texts("Args", "args"),
          ScalarParts.text("Hostname", "hostname"),
          NestedParts.texts("Env", "env"),
          ScalarParts.text("Dir", "dir"),
          ScalarParts.text("User", "user"),
          NestedParts.texts("Groups", "groups"),
          NestedParts.object("Privileges", "privileges", PrivilegeShapes.PRIVILEGES),
          ScalarParts.flagIfSet("Init", "init"),
          ScalarParts.text("StopSignal", "stop_signal"),
          ScalarParts.flag("TTY", "tty"),
          ScalarParts.flag("OpenStdin", "open_stdin"),
          ScalarParts.flag("ReadOnly", "read_only"),
          NestedParts.objects("Mounts", "mounts", MountShapes.MOUNT),
          ScalarParts.numberIfSet("StopGracePeriod", "stop_grace_period", "time.Duration"),
          NestedParts.object("Healthcheck", "health_check", HEALTH),
          NestedParts.texts("Hosts", "hosts"),
          NestedParts.object("DNSConfig", "dns", DNS),
          NestedParts.objects("Secrets", "secrets", SECRET),
          NestedParts.objects("Configs", "configs", CONFIG),
          CustomParts.isolation(),
          NestedParts.map("Sysctls", "sysctls"),
          NestedParts.texts("CapabilityAdd", "capability_add"),
          NestedParts.texts("CapabilityDrop", "capability_drop"),
          NestedParts.objects("Ulimits", "ulimits", ULIMIT),
          ScalarParts.number("OomScoreAdj", "oom_score_adj", "int64"));

  private ContainerSpecShapes() {}

  private static Shape file(String kind) {
    return Shape.of(
        kind + "ReferenceFileTarget",
        FileTarget.getDefaultInstance(),
        ScalarParts.textAlways("Name", "name"),
        ScalarParts.textAlways("UID", "uid"),
        ScalarParts.textAlways("GID", "gid"),
        ScalarParts.numberAlways("Mode", "mode", "fs.FileMode"));
  }

  /** A config without a file target has a runtime target. */
  private static Part runtimeTarget() {
    return new Part() {
      @Override
      public void write(Message from, JsonObject to) {
        if (!((ConfigReference) from).hasFile()) {
          to.put("Runtime", Map.of());
        }
      }

      @Override
      public void read(JsonFields from, Message.Builder to) {
        // Implied by the missing file target.
      }
    };
  }
}
