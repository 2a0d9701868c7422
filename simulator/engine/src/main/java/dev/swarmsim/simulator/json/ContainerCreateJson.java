package dev.swarmsim.simulator.json;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.HealthCheck;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.engine.ContainerPlan;
import dev.swarmsim.simulator.image.ImageConfig;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * Parses {@code POST /containers/create}. Simulated settings go into the task and the restart
 * policy; all known fields are also kept, as {@link ContainerTypes} decodes them.
 */
public final class ContainerCreateJson {

  private static final String UPDATABLE =
      "BlkioWeight|Cpu(Shares|Period|Quota|setCpus|setMems)|NanoCpus|Memory(Swap|Reservation)?"
          + "|KernelMemory|PidsLimit|RestartPolicy";

  private ContainerCreateJson() {}

  /**
   * Parses a request body. Values are validated later, when the container is created.
   *
   * @param name without a leading slash; empty to generate one
   * @throws JsonException if a field has the wrong type
   */
  public static ContainerPlan read(Object body, String name) {
    Map<String, Object> config = ContainerTypes.CONFIG.read(body);
    var request = new JsonView(ContainerTypes.REQUEST.read(body));
    JsonView host = request.object("HostConfig");

    return new ContainerPlan(
        name,
        task(new ContainerSettings(new JsonView(config), host)),
        networks(host, request.object("NetworkingConfig").object("EndpointsConfig")),
        restart(host.object("RestartPolicy").fields()),
        host.flag("AutoRemove"),
        config,
        host.copy());
  }

  /**
   * Parses the body of an update into the fields that it changes: those that are not zero.
   *
   * @throws JsonException if a field has the wrong type
   */
  public static Map<String, Object> changes(Object body) {
    Map<String, Object> host = ContainerTypes.HOST.read(body);
    Map<String, Object> zero = ContainerTypes.HOST.read(null);
    host.entrySet()
        .removeIf(
            field ->
                !field.getKey().matches(UPDATABLE)
                    || Objects.equals(field.getValue(), zero.get(field.getKey())));
    if (JsonView.of(host.get("RestartPolicy")).text("Name").isEmpty()) {
      host.remove("RestartPolicy");
    }
    return host;
  }

  /** Reads a restart policy, {@code {"Name": "on-failure", "MaximumRetryCount": 3}}. */
  public static ContainerPlan.Restart restart(Object json) {
    JsonView policy = JsonView.of(json);
    return switch (policy.text("Name")) {
      case "on-failure" ->
          new ContainerPlan.Restart(
              ContainerPlan.Restart.When.ON_FAILURE, (int) policy.number("MaximumRetryCount"));
      case "always" -> new ContainerPlan.Restart(ContainerPlan.Restart.When.ALWAYS, 0);
      case "unless-stopped" ->
          new ContainerPlan.Restart(ContainerPlan.Restart.When.UNLESS_STOPPED, 0);
      default -> ContainerPlan.Restart.NO;
    };
  }

  /** Returns the network of {@code NetworkMode}, followed by those of {@code EndpointsConfig}. */
  private static Map<String, Object> networks(JsonView host, JsonView endpoints) {
    Map<String, Object> networks = new LinkedHashMap<>();
    networks.put(networkName(host.text("NetworkMode")), Map.of());
    endpoints.copy().forEach((name, endpoint) -> networks.put(networkName(name), endpoint));
    return networks;
  }

  private static String networkName(String mode) {
    return mode.isEmpty() || mode.equals("default") ? "bridge" : mode;
  }

  private static Task task(ContainerSettings settings) {
    JsonView config = settings.config();
    JsonView host = settings.host();
    Task.Builder task = Task.newBuilder();
    ContainerSpec.Builder spec =
        task.getSpecBuilder()
            .setContainer(process(JsonFields.root("Config", config.fields())))
            .getContainerBuilder();
    spec.setImage(config.text("Image"))
        .setHostname(config.text("Hostname"))
        .setTty(config.flag("Tty"))
        .setOpenStdin(config.flag("OpenStdin"))
        .setReadOnly(host.flag("ReadonlyRootfs"))
        .addAllCapabilityAdd(host.texts("CapAdd"))
        .addAllCapabilityDrop(host.texts("CapDrop"));
    if (config.has("StopTimeout")) {
      spec.setStopGracePeriod(TimeUnit.SECONDS.toNanos(config.number("StopTimeout")));
    }
    if (host.has("Init")) {
      spec.setInit(host.flag("Init"));
    }
    ContainerMountParser.addTo(spec, settings);
    task.getSpecBuilder()
        .getLimitsBuilder()
        .setMemoryBytes(host.number("Memory"))
        .setNanoCpus(host.number("NanoCpus"));
    task.getEndpointBuilder().getSpecBuilder().addAllPorts(PortBindingParser.read(settings));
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
    Map<String, Object> config = JsonView.of(body).copy();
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
}
