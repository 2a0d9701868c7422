package dev.swarmsim.simulator.json;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.HealthCheck;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.engine.ContainerPlan;
import dev.swarmsim.simulator.image.ImageConfig;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Parses {@code POST /containers/create}. Simulated settings go into the task and the restart
 * policy; the whole request is also kept for inspect.
 */
public final class ContainerCreateJson {
  private static final String STRUCT = "ContainerConfigWrapper";
  private static final String HOST = "HostConfig";
  private static final String NETWORKING = "NetworkingConfig";

  private ContainerCreateJson() {}

  /**
   * Parses a request body.
   *
   * @param name without a leading slash; empty to generate one
   * @throws JsonException if the body is invalid
   */
  public static ContainerPlan read(Object body, String name) {
    JsonFields fields = JsonFields.root(STRUCT, body);
    JsonFields host = object(fields, HOST);
    Map<String, Object> config = map(body);
    Map<String, Object> hostMap = map(value(config, HOST));
    config.keySet().removeIf(key -> key.equalsIgnoreCase(HOST));
    Map<String, Object> networking = map(value(config, NETWORKING));
    config.keySet().removeIf(key -> key.equalsIgnoreCase(NETWORKING));
    return new ContainerPlan(
        name,
        task(fields, host),
        networks(hostMap, networking),
        restart(object(host, "RestartPolicy")),
        host.flag("AutoRemove").orElse(false),
        config,
        hostMap);
  }

  /**
   * Reads a restart policy, {@code {"Name": "on-failure", "MaximumRetryCount": 3}}.
   *
   * @throws JsonException if there is no such policy
   */
  public static ContainerPlan.Restart restart(Object policy) {
    return restart(JsonFields.root("RestartPolicy", policy));
  }

  private static ContainerPlan.Restart restart(JsonFields policy) {
    int maxRetries = policy.number("MaximumRetryCount", "int").orElse(0L).intValue();
    String name = policy.text("Name").orElse("");
    return switch (name) {
      case "", "no" -> ContainerPlan.Restart.NO;
      case "on-failure" ->
          new ContainerPlan.Restart(ContainerPlan.Restart.When.ON_FAILURE, maxRetries);
      case "always" -> new ContainerPlan.Restart(ContainerPlan.Restart.When.ALWAYS, 0);
      case "unless-stopped" ->
          new ContainerPlan.Restart(ContainerPlan.Restart.When.UNLESS_STOPPED, 0);
      default -> throw new JsonException("invalid restart policy '" + name + "'");
    };
  }

  private static JsonFields object(JsonFields in, String name) {
    return in.object(name, name).orElseGet(() -> JsonFields.root(name, null));
  }

  private static Object value(Map<String, Object> map, String key) {
    return map.entrySet().stream()
        .filter(entry -> entry.getKey().equalsIgnoreCase(key) && entry.getValue() != null)
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse(Map.of());
  }

  private static Map<String, Object> map(Object tree) {
    Map<String, Object> map = new LinkedHashMap<>();
    if (tree instanceof Map<?, ?> given) {
      given.forEach((key, value) -> map.put(String.valueOf(key), value));
    }
    return map;
  }

  /** Returns the network of {@code NetworkMode}, followed by those of {@code EndpointsConfig}. */
  private static Map<String, Object> networks(
      Map<String, Object> host, Map<String, Object> networking) {
    String mode = String.valueOf(host.getOrDefault("NetworkMode", "default"));
    String first = mode.isEmpty() || mode.equals("default") ? "bridge" : mode;
    Map<String, Object> endpoints = map(value(networking, "EndpointsConfig"));
    Map<String, Object> networks = new LinkedHashMap<>();
    networks.put(first, endpoints.getOrDefault(first, Map.of()));
    endpoints.forEach(
        (name, endpoint) -> {
          if (!name.equals("default")) {
            networks.putIfAbsent(name, endpoint);
          }
        });
    return networks;
  }

  private static Task task(JsonFields fields, JsonFields host) {
    Task.Builder task = Task.newBuilder();
    ContainerSpec.Builder spec =
        task.getSpecBuilder().setContainer(process(fields)).getContainerBuilder();
    spec.setImage(fields.text("Image").orElse(""))
        .setHostname(fields.text("Hostname").orElse(""))
        .setTty(fields.flag("Tty").orElse(false))
        .setOpenStdin(fields.flag("OpenStdin").orElse(false))
        .setReadOnly(host.flag("ReadonlyRootfs").orElse(false))
        .addAllCapabilityAdd(host.texts("CapAdd"))
        .addAllCapabilityDrop(host.texts("CapDrop"));
    fields
        .number("StopTimeout", "int")
        .ifPresent(s -> spec.setStopGracePeriod(TimeUnit.SECONDS.toNanos(s)));
    host.flag("Init").ifPresent(spec::setInit);

    ContainerMountParser.addTo(spec, fields, host);
    task.getSpecBuilder()
        .getLimitsBuilder()
        .setMemoryBytes(host.number("Memory", "int64").orElse(0L))
        .setNanoCpus(host.number("NanoCpus", "int64").orElse(0L));
    task.getEndpointBuilder().getSpecBuilder().addAllPorts(PortBindingParser.read(fields, host));
    return task.build();
  }

  /** Parses the settings that both containers and images have. */
  static ContainerSpec.Builder process(JsonFields fields) {
    ContainerSpec.Builder spec =
        ContainerSpec.newBuilder()
            .addAllCommand(words(fields, "Entrypoint"))
            .addAllArgs(words(fields, "Cmd"))
            .addAllEnv(fields.texts("Env"))
            .putAllLabels(fields.map("Labels"))
            .setDir(fields.text("WorkingDir").orElse(""))
            .setUser(fields.text("User").orElse(""))
            .setStopSignal(fields.text("StopSignal").orElse(""));
    fields.object("Healthcheck", "HealthConfig").ifPresent(h -> spec.setHealthCheck(health(h)));
    return spec;
  }

  /** Returns a request body with the exposed ports and the volumes of its image added. */
  public static Object withImage(Object body, ImageConfig image) {
    ImageConfig all =
        ImageDocuments.readConfig(body).plusPorts(image.ports()).plusVolumes(image.volumes());
    Map<String, Object> config = map(body);
    config.putAll(
        new JsonObject()
            .putIfAny("ExposedPorts", ImageDocuments.set(all.ports()))
            .putIfAny("Volumes", ImageDocuments.set(all.volumes()))
            .build());
    return config;
  }

  /** Parses a command, given as an array or as a single string. */
  private static List<String> words(JsonFields fields, String name) {
    return fields.isText(name) ? List.of(fields.text(name).orElseThrow()) : fields.texts(name);
  }

  private static HealthCheck health(JsonFields from) {
    return HealthCheck.newBuilder()
        .addAllTest(from.texts("Test"))
        .setInterval(from.number("Interval", "time.Duration").orElse(0L))
        .setTimeout(from.number("Timeout", "time.Duration").orElse(0L))
        .setStartPeriod(from.number("StartPeriod", "time.Duration").orElse(0L))
        .setStartInterval(from.number("StartInterval", "time.Duration").orElse(0L))
        .setRetries(from.number("Retries", "int").orElse(0L))
        .build();
  }

  /** Returns the API's name for a restart policy. */
  static String name(ContainerPlan.Restart.When when) {
    return switch (when) {
      case NO -> "no";
      case ON_FAILURE -> "on-failure";
      case ALWAYS -> "always";
      case UNLESS_STOPPED -> "unless-stopped";
    };
  }
}
