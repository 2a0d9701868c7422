package dev.swarmsim.simulator.engine.dockerd;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.NetworkAttachment;
import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.Lookup;
import dev.swarmsim.simulator.engine.image.Image;
import dev.swarmsim.simulator.engine.json.ContainerJson;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Selects containers (moby, daemon/list.go). Names are regular expressions; {@code isolation} has
 * no effect on Linux.
 */
public record ContainerFilter(Filters filters) {
  private static final List<String> STATES =
      List.of("created", "dead", "exited", "paused", "removing", "restarting", "running");
  private static final List<String> HEALTH =
      Arrays.stream(Container.Health.values()).map(Container.Health::word).toList();
  private static final Pattern PORTS = Pattern.compile("(\\d{1,5})(?:-(\\d{1,5}))?(?:/(\\w+))?");

  public ContainerFilter {
    filters.allowKeys(
        "ancestor",
        "before",
        "exited",
        "expose",
        "health",
        "id",
        "is-task",
        "isolation",
        "label",
        "name",
        "network",
        "publish",
        "since",
        "status",
        "volume");
    filters.allowValues(
        "exited",
        value -> value.matches("[+-]?\\d{1,9}"),
        value ->
            DaemonErrors.unclassified("strconv.Atoi: parsing \"" + value + "\": invalid syntax"));
    filters.allowValues(
        "status", STATES::contains, value -> DaemonErrors.invalidFilter("status=" + value));
    filters.allowBooleans("is-task");
    filters.allowValues(
        "health",
        HEALTH::contains,
        value -> DaemonErrors.invalid("Unrecognised filter value for health: " + value));
    for (String key : List.of("publish", "expose")) {
      filters.allowValues(key, PORTS.asMatchPredicate(), value -> invalidPorts(key, value));
    }
  }

  private static EngineException invalidPorts(String key, String value) {
    return DaemonErrors.unclassified(
        value.contains(":")
            ? "filter for '%s' should not contain ':': %s".formatted(key, value)
            : "error while looking up for %s %s: strconv.ParseUint: parsing \"%s\": invalid syntax"
                .formatted(key, value, value));
  }

  /**
   * Returns the matching containers.
   *
   * @param containers all containers of the node, newest first
   * @param all whether to include stopped containers even if the filter does not ask for a state
   */
  Stream<Container> select(
      List<Container> containers, boolean all, Engine engine, Function<Container, Image> images) {
    int from = positions("before", containers).max().orElse(-1) + 1;
    int to = positions("since", containers).min().orElse(containers.size());
    boolean stopped = all || filters.has("status");
    return containers.stream()
        .limit(to)
        .skip(from)
        .filter(container ->
            stopped || container.state().alive() || container.state() == Container.State.RESTARTING)
        .filter(this::matches)
        .filter(container -> matchesPorts(container, images.apply(container)))
        .filter(container ->
            filters.matches(
                "ancestor", image -> descendsFrom(images.apply(container).id(), image, engine)));
  }

  private IntStream positions(String key, List<Container> containers) {
    return filters.get(key).stream()
        .mapToInt(reference -> containers.indexOf(Lookup.CONTAINERS.find(containers, reference)));
  }

  private boolean matches(Container container) {
    ContainerSpec spec = container.task().getSpec().getContainer();
    return filters.matches("id", container.id()::startsWith)
        && (filters.matchesPattern("name", container.name())
            || filters.matchesPattern("name", "/" + container.name()))
        && filters.matches("status", container.state().word()::equals)
        && filters.matchesBoolean("is-task", !container.isOwn())
        && filters.matches("health", container.health().word()::equals)
        && filters.matches("exited", code -> exitedWith(container, code))
        && filters.matches("network", network -> isAttached(container, network))
        && filters.matches("volume", volume -> mounts(spec, volume))
        && filters.matchesLabels("label", ContainerJson.labels(container));
  }

  private static boolean exitedWith(Container container, String code) {
    return container.state() == Container.State.EXITED
        && container.exitCode() == Integer.parseInt(code);
  }

  private static boolean descendsFrom(String id, String reference, Engine engine) {
    return engine.images().find(reference).filter(ancestor -> ancestor.id().equals(id)).isPresent()
        || engine
            .content()
            .image(id)
            .filter(local -> descendsFrom(local.parentId(), reference, engine))
            .isPresent();
  }

  private static boolean mounts(ContainerSpec spec, String volume) {
    return spec.getMountsList().stream()
        .anyMatch(mount -> mount.getSource().equals(volume) || mount.getTarget().equals(volume));
  }

  private static boolean isAttached(Container container, String reference) {
    if (!container.isOwn() && container.task().getNetworksCount() == 0) {
      return reference.equals("bridge");
    }
    return container.task().getNetworksList().stream()
        .map(NetworkAttachment::getNetwork)
        .anyMatch(network -> Lookup.SWARM_NETWORKS.search(List.of(network), reference).isPresent());
  }

  /** Unlike other keys, {@code publish} and {@code expose} are alternatives. */
  private boolean matchesPorts(Container container, Image image) {
    if (!filters.has("publish") && !filters.has("expose")) {
      return true;
    }
    return container.state().alive()
        && Stream.concat(
                container.hostPorts().stream(),
                ContainerJson.unpublishedPorts(container, image).stream())
            .anyMatch(port ->
                includes("publish", port.getPublishedPort(), port.getProtocol())
                    || includes("expose", port.getTargetPort(), port.getProtocol()));
  }

  private boolean includes(String key, int port, PortConfig.Protocol protocol) {
    return filters.get(key).stream()
        .map(PORTS::matcher)
        .anyMatch(range ->
            range.matches()
                && Integer.parseInt(range.group(1)) <= port
                && port
                    <= Integer.parseInt(Objects.requireNonNullElse(range.group(2), range.group(1)))
                && protocol
                    .name()
                    .equalsIgnoreCase(Objects.requireNonNullElse(range.group(3), "tcp")));
  }
}
