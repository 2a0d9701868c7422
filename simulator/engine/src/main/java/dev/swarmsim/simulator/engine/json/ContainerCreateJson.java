package dev.swarmsim.simulator.engine.json;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.HealthCheck;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.base.text.json.JsonException;
import dev.swarmsim.simulator.base.text.json.JsonView;
import dev.swarmsim.simulator.engine.ContainerPlan;
import dev.swarmsim.simulator.engine.image.ImageConfig;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;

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

    var settings = new ContainerSettings(new JsonView(config), host);
    return new ContainerPlan(
        name,
        task(settings),
        networks(settings, request.object("NetworkingConfig").object("EndpointsConfig")),
        restart(host.object("RestartPolicy").fields()),
        host.flag("AutoRemove"),
        config,
        host.copy());
  }

  /**
   * Applies the rules of an API version to a request body.
   *
   * @param atLeast tests the minor version
   * @throws JsonException if the body is invalid in that version
   */
  public static Object ofVersion(Object body, IntPredicate atLeast) {
    if (atLeast.test(44) || !(body instanceof Map<?, ?> given)) {
      return body;
    }
    var request = new TreeMap<String, Object>(String.CASE_INSENSITIVE_ORDER);
    given.forEach((key, value) -> request.put(key.toString(), value));
    Set<String> networks =
        JsonView.of(request.get("NetworkingConfig")).map("EndpointsConfig").keySet();
    if (networks.size() > 1) {
      throw new JsonException(
          "Container cannot be connected to network endpoints: " + String.join(", ", networks));
    }
    JsonView host = JsonView.of(request.get("HostConfig"));
    if (!atLeast.test(40)
        && request.get("HostConfig") instanceof Map
        && host.text("IpcMode").isEmpty()) {
      Map<String, Object> changed = host.copy();
      changed.put("IpcMode", "shareable");
      request.put("HostConfig", changed);
    }
    return request;
  }

  /**
   * Parses the body of an update into the fields that it changes: those that are not zero.
   *
   * @throws JsonException if a field has the wrong type
   */
  public static Map<String, Object> changes(Object body) {
    Map<String, Object> host;
    try {
      host = ContainerTypes.HOST.read(body);
    } catch (JsonException wrongType) {
      // The struct of an update has the same fields under another name.
      throw new JsonException(wrongType.getMessage().replace("HostConfig", "UpdateConfig"));
    }
    Map<String, Object> zero = ContainerTypes.HOST.read(null);
    host.entrySet()
        .removeIf(field ->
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

  /** Returns the networks of {@code EndpointsConfig}, or else that of {@code NetworkMode}. */
  private static Map<String, Object> networks(ContainerSettings settings, JsonView endpoints) {
    Map<String, Object> networks = new LinkedHashMap<>();
    if (settings.config().flag("NetworkDisabled")
        || settings.sharedWith("NetworkMode").isPresent()) {
      return networks;
    }
    String main = networkName(settings.host().text("NetworkMode"));
    if (endpoints.fields().size() != 1) {
      networks.put(main, endpoint(null));
    }
    endpoints.copy().forEach((name, endpoint) -> networks.put(networkName(name), endpoint));
    return networks;
  }

  /**
   * Parses the settings of an endpoint.
   *
   * @throws JsonException if a field has the wrong type
   */
  public static Map<String, Object> endpoint(Object json) {
    return ContainerTypes.ENDPOINT.read(json);
  }

  /** Returns the name of the network that a value of {@code NetworkMode} stands for. */
  public static String networkName(String mode) {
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
        .addAllGroups(host.texts("GroupAdd"))
        .addAllCapabilityAdd(host.texts("CapAdd"))
        .addAllCapabilityDrop(host.texts("CapDrop"));
    for (String entry : host.texts("ExtraHosts")) {
      spec.addHosts(entry.replaceFirst("^([^:]*):(.*)", "$2 $1"));
    }
    spec.getDnsBuilder()
        .addAllNameservers(host.texts("Dns"))
        .addAllSearch(host.texts("DnsSearch"))
        .addAllOptions(host.texts("DnsOptions"));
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

  /** Returns a request with the exposed ports and the volumes of its image added. */
  public static ContainerPlan withImage(ContainerPlan plan, ImageConfig image) {
    ImageConfig all =
        ImageDocuments.readConfig(plan.config())
            .plusPorts(image.ports())
            .plusVolumes(image.volumes());
    var config = new LinkedHashMap<>(plan.config());
    config.put("Volumes", ImageDocuments.set(all.volumes()));
    config.put("ExposedPorts", ImageDocuments.set(all.ports()));
    Task.Builder task =
        task(new ContainerSettings(new JsonView(config), new JsonView(plan.host()))).toBuilder();
    if (List.of().equals(config.get("Entrypoint")) && image.process().getCommandCount() > 0) {
      // An empty list discards the image's entrypoint, and keeps its command.
      ContainerSpec.Builder spec = task.getSpecBuilder().getContainerBuilder().addCommand("");
      spec.addAllArgs(spec.getArgsCount() == 0 ? image.process().getArgsList() : List.of());
    }
    // Only the client's own ports conflict with a shared network, so its Config keeps just those.
    config.compute("ExposedPorts", (key, _) -> plan.config().get(key));
    return new ContainerPlan(
        plan.name(),
        task.build(),
        plan.networks(),
        plan.restart(),
        plan.autoRemove(),
        config,
        plan.host());
  }

  /** Returns the {@code Healthcheck} of a spec; null if it has none. */
  public static Object healthCheck(ContainerSpec spec) {
    return ContainerSpecShapes.CONTAINER.write(spec).get("Healthcheck");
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
