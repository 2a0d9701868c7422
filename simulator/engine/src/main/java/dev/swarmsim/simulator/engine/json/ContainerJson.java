package dev.swarmsim.simulator.engine.json;

import static dev.swarmsim.simulator.base.text.Durations.SECOND_NANOS;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.base.text.json.JsonView;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.HealthLog;
import dev.swarmsim.simulator.engine.image.Image;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * JSON of containers, for {@code GET /containers/json} and {@code /containers/{id}/json}. Paths,
 * drivers and cgroups have the values of a default installation.
 */
public final class ContainerJson {
  private static final String LAYERS = "/var/lib/docker/overlay2/";

  private ContainerJson() {}

  /**
   * Returns the summary used in lists.
   *
   * @param nowNanos the current time, for {@code Status}
   */
  public static Map<String, Object> listed(Container container, Image image, long nowNanos) {
    return new JsonObject()
        .put("Id", container.id())
        .put("Names", List.of("/" + container.name()))
        .put("Image", spec(container).getImage())
        .put("ImageID", image.id())
        .put("Command", container.command())
        .put("Created", created(container))
        .put(
            "Ports",
            container.state().alive()
                ? ContainerNetworkJson.ports(container, unpublishedPorts(container, image))
                : List.of())
        .put("Labels", labels(container))
        .put("State", state(container))
        .put("Status", status(container, nowNanos))
        .put("HostConfig", Map.of("NetworkMode", networkMode(container)))
        .put("NetworkSettings", Map.of("Networks", ContainerNetworkJson.networks(container)))
        .put("Mounts", ContainerMounts.of(container))
        .build();
  }

  /** Returns the details shown by inspect. */
  public static Map<String, Object> inspected(Container container, Image image) {

    List<String> words = new ArrayList<>(spec(container).getCommandList());
    words.addAll(spec(container).getArgsList());
    return new JsonObject()
        .put("Id", container.id())
        .put("Created", Rfc3339.text(container.createdAtNanos()))
        .put("Path", words.isEmpty() ? "" : words.getFirst())
        .put("Args", words.isEmpty() ? List.of() : words.subList(1, words.size()))
        .put("State", fullState(container))
        .put("Image", image.id())
        .put("ResolvConfPath", file(container, "resolv.conf"))
        .put("HostnamePath", file(container, "hostname"))
        .put("HostsPath", file(container, "hosts"))
        .put(
            "LogPath",
            ContainerSettings.of(container).logDriver().equals("json-file")
                ? file(container, container.id() + "-json.log")
                : "")
        .put("Name", "/" + container.name())
        .put("RestartCount", container.restarts())
        .put("Driver", "overlay2")
        .put("Platform", "linux")
        .put("MountLabel", "")
        .put("ProcessLabel", "")
        .put("AppArmorProfile", "")
        .put("ExecIDs", null)
        .put("HostConfig", ContainerConfigJson.host(container))
        .put("GraphDriver", layers(container, image))
        .put("Mounts", ContainerMounts.of(container))
        .put("Config", ContainerConfigJson.config(container, image))
        .put(
            "NetworkSettings",
            ContainerNetworkJson.settings(container, unpublishedPorts(container, image)))
        .build();
  }

  /**
   * Adds the short id and the host name to the aliases in the result of {@link #inspected}. Engines
   * with API 1.44 show them before the first start.
   */
  public static void addOwnAliases(Map<String, Object> inspected) {
    var container = new JsonView(inspected);
    Map<String, Object> networks = container.object("NetworkSettings").object("Networks").copy();
    networks.replaceAll((name, settings) -> {
      Map<String, Object> endpoint = JsonView.of(settings).copy();
      if (!name.matches("bridge|host|none")) {
        var aliases = new LinkedHashSet<>(JsonView.of(settings).texts("Aliases"));
        aliases.add(Image.shortId(container.text("Id")));
        aliases.add(container.object("Config").text("Hostname"));
        endpoint.put("Aliases", List.copyOf(aliases));
      }
      return endpoint;
    });
    Map<String, Object> settings = container.object("NetworkSettings").copy();
    settings.put("Networks", networks);
    inspected.put("NetworkSettings", settings);
  }

  /** Returns the ports that a container or its image exposes, such as {@code 80/tcp}. */
  static SortedSet<String> exposedKeys(Container container, Image image) {
    var ports =
        new TreeSet<>(ContainerSettings.of(container).config().map("ExposedPorts").keySet());
    ports.addAll(image.config().ports());
    return ports;
  }

  /** Returns the valid ports that a container or its image exposes, by number. */
  public static List<PortConfig> exposedPorts(Container container, Image image) {
    return exposedKeys(container, image).stream()
        .flatMap(key -> PortBindingParser.port(key).stream())
        .sorted(Comparator.comparingInt(PortConfig::getTargetPort))
        .toList();
  }

  /** Returns the ports that a container exposes but does not publish on its host. */
  public static List<PortConfig> unpublishedPorts(Container container, Image image) {
    List<String> published = container.hostPorts().stream().map(PortBindingParser::key).toList();
    return container.isOwn() && !container.hasOwnPorts()
        ? List.of()
        : exposedPorts(container, image).stream()
            .filter(port -> !published.contains(PortBindingParser.key(port)))
            .toList();
  }

  /** Returns where the host has the container's root file system. */
  public static String rootPath(Container container) {
    return layer(container) + "/merged";
  }

  private static String layer(Container container) {
    return LAYERS + new StringBuilder(container.id()).reverse();
  }

  /** Returns the storage driver's directories. */
  private static Map<String, Object> layers(Container container, Image content) {
    String layer = layer(container);
    String image = LAYERS + Image.hex(content.id());
    Map<String, Object> data =
        new JsonObject()
            .put("LowerDir", layer + "-init/diff:" + image + "/diff")
            .put("MergedDir", rootPath(container))
            .put("UpperDir", layer + "/diff")
            .put("WorkDir", layer + "/work")
            .build();
    return new JsonObject().put("Data", data).put("Name", "overlay2").build();
  }

  /** Returns the path of a file that the daemon creates at the first start. */
  private static String file(Container container, String name) {
    return !container.wasStarted()
        ? ""
        : "/var/lib/docker/containers/" + container.id() + "/" + name;
  }

  private static ContainerSpec spec(Container container) {
    return container.task().getSpec().getContainer();
  }

  private static String networkMode(Container container) {
    String mode = ContainerSettings.of(container).host().text("NetworkMode");
    return mode.isEmpty() ? "default" : mode;
  }

  private static long created(Container container) {
    return dev.swarmsim.simulator.base.time.VirtualClock.EPOCH.getEpochSecond()
        + Math.floorDiv(container.createdAtNanos(), SECOND_NANOS);
  }

  private static String state(Container container) {
    return container.state().word();
  }

  /** Returns the STATUS column of {@code docker ps}. */
  public static String status(Container container, long nowNanos) {
    return switch (container.state()) {
      case CREATED -> "Created";
      case RUNNING ->
          "Up " + HumanDuration.of(nowNanos - container.startedAtNanos()) + health(container);
      case PAUSED -> "Up " + HumanDuration.of(nowNanos - container.startedAtNanos()) + " (Paused)";
      case RESTARTING ->
          String.format(
              Locale.ROOT,
              "Restarting (%d) %s ago",
              container.exitCode(),
              HumanDuration.of(nowNanos - container.endedAtNanos()));
      case EXITED ->
          String.format(
              Locale.ROOT,
              "Exited (%d) %s ago",
              container.exitCode(),
              HumanDuration.of(nowNanos - container.endedAtNanos()));
    };
  }

  private static String health(Container container) {
    return switch (container.health()) {
      case NONE -> "";
      case STARTING -> " (health: starting)";
      case HEALTHY -> " (healthy)";
      case UNHEALTHY -> " (unhealthy)";
    };
  }

  private static Map<String, Object> fullState(Container container) {
    boolean runs = container.state().alive();
    boolean restarts = container.state() == Container.State.RESTARTING;
    return new JsonObject()
        .put("Status", state(container))
        .put("Running", runs || restarts)
        .put("Paused", container.state() == Container.State.PAUSED)
        .put("Restarting", restarts)
        .put("OOMKilled", container.oomKilled())
        .put("Dead", false)
        .put("Pid", runs ? pid(container) : 0)
        .put("ExitCode", container.exitCode())
        .put("Error", container.startError())
        .put("StartedAt", timestamp(container.startedAtNanos()))
        .put("FinishedAt", timestamp(container.endedAtNanos()))
        .putIfAny("Health", healthLog(container))
        .build();
  }

  /**
   * Returns the host PID of the main process; unless the task has one, it is derived from the
   * container id.
   */
  public static long pid(Container container) {
    long known = container.task().getStatus().getPid();
    return known > 0
        ? known
        : 1_000
            + Math.floorMod(Long.parseUnsignedLong(container.id().substring(0, 15), 16), 30_000);
  }

  private static Map<String, Object> healthLog(Container container) {
    return container.health() == Container.Health.NONE
        ? Map.of()
        : new JsonObject()
            // dockerd marks a container as unhealthy when it stops the checks.
            .put(
                "Status",
                (container.state().alive() ? container.health() : Container.Health.UNHEALTHY)
                    .word())
            .put("FailingStreak", container.healthLog().failingStreak())
            .put(
                "Log",
                container.healthLog().entries().stream().map(ContainerJson::healthEntry).toList())
            .build();
  }

  private static Map<String, Object> healthEntry(HealthLog.Entry entry) {
    return new JsonObject()
        .put("Start", Rfc3339.text(entry.beganNanos()))
        .put("End", Rfc3339.text(entry.endedNanos()))
        .put("ExitCode", entry.result().exitCode())
        .put("Output", entry.result().output())
        .build();
  }

  private static String timestamp(long nanos) {
    return nanos == 0 ? "0001-01-01T00:00:00Z" : Rfc3339.text(nanos);
  }

  /** Returns the configured labels and those that Docker adds to task containers. */
  public static Map<String, String> labels(Container container) {
    var task = container.task();
    Map<String, String> labels = new TreeMap<>(spec(container).getLabelsMap());
    if (container.isOwn()) {
      return labels;
    }
    labels.put("com.docker.swarm.node.id", task.getNodeId());
    labels.put("com.docker.swarm.service.id", task.getServiceId());
    labels.put("com.docker.swarm.service.name", task.getServiceAnnotations().getName());
    labels.put("com.docker.swarm.task", "");
    labels.put("com.docker.swarm.task.id", task.getId());
    labels.put("com.docker.swarm.task.name", container.name());
    return labels;
  }
}
