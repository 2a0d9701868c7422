package dev.swarmsim.simulator.container.local;

import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.container.host.HostContainer;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.engine.EngineContainers;
import dev.swarmsim.simulator.engine.EngineContent;
import dev.swarmsim.simulator.engine.EngineEvent;
import dev.swarmsim.simulator.engine.EngineExecs;
import dev.swarmsim.simulator.engine.EngineImages;
import dev.swarmsim.simulator.engine.EngineNetworks;
import dev.swarmsim.simulator.engine.EngineRegistries;
import dev.swarmsim.simulator.engine.EngineVolumes;
import dev.swarmsim.simulator.engine.LogEntry;
import dev.swarmsim.simulator.engine.LogLine;
import dev.swarmsim.simulator.engine.image.Image;
import dev.swarmsim.simulator.scenario.CpuPlatform;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The part of an Engine that is the same under every orchestrator. */
public abstract class LocalEngine implements Engine {
  private final EngineHost host;
  private final NodeNetworks networks;
  private final NodeContainers containers;
  private final NodeExecs execs;
  private final NodeImages images;
  private final NodeContent content;
  private final NodeRegistries registries;
  private final NodeVolumes volumes;
  private final OperationQueue operations;
  private final EventLog events;

  @SuppressWarnings("this-escape") // The networks call control only for later requests.
  protected LocalEngine(EngineHost host) {
    this.host = host;
    this.events = host.events();
    this.operations = new OperationQueue(host);
    this.networks = new NodeNetworks(host, this::control);
    this.volumes = new NodeVolumes(host);
    this.content = new NodeContent(host, operations);
    this.registries = new NodeRegistries(host, operations, content);
    this.images = new NodeImages(host, content, registries);
    this.containers = new NodeContainers(host, networks, volumes, operations);
    this.execs = new NodeExecs(host, operations);
  }

  /** Restores the standalone containers after the daemon has started. */
  public void started() {
    containers.started();
  }

  /** Fails all pending operations because the daemon has exited. */
  public void gone() {
    operations.close();
  }

  protected OperationQueue operations() {
    return operations;
  }

  @Override
  public String hostname() {
    return host.hostname();
  }

  @Override
  public List<LogLine> logs(String containerId) {
    return logEntries(containerId).stream().map(LogEntry::line).toList();
  }

  @Override
  public EngineContainers lifecycle() {
    return containers;
  }

  @Override
  public EngineExecs execs() {
    return execs;
  }

  @Override
  public EngineImages images() {
    return images;
  }

  @Override
  public EngineContent content() {
    return content;
  }

  @Override
  public EngineRegistries registries() {
    return registries;
  }

  @Override
  public boolean needsPush(String image) {
    return registries.needsPush(image);
  }

  @Override
  public List<CpuPlatform> platformsOf(String image) {
    return host.containers().platform().platformsOf(image);
  }

  /** An image that runs on every node is listed for the platforms of the world's machines. */
  @Override
  public List<CpuPlatform> listedPlatformsOf(String image) {
    List<CpuPlatform> given = platformsOf(image);
    return !given.isEmpty()
        ? given
        : Stream.concat(
                Stream.of(CpuPlatform.AMD64),
                host.containersEverywhere().map(each -> each.platform().plan().host().platform()))
            .distinct()
            .sorted()
            .toList();
  }

  @Override
  public Optional<Image> imageOf(Container container) {
    return content.imageOf(container);
  }

  @Override
  public EngineVolumes volumes() {
    return volumes;
  }

  @Override
  public EngineNetworks networks() {
    return networks;
  }

  @Override
  public List<Container> containers() {
    return host.containers().all();
  }

  @Override
  public CompletableFuture<Void> kill(String reference) {
    return containers.kill(reference, "");
  }

  @Override
  public List<LogEntry> logEntries(String containerId) {
    return host.containers().withId(containerId).map(HostContainer::logEntries).orElse(List.of());
  }

  @Override
  public Optional<Gap> gapOfLog(String containerId) {
    return host.containers().withId(containerId).flatMap(one -> one.lifecycle().gapOfLog());
  }

  @Override
  public Optional<Gap> gapOfExit(String containerId) {
    return host.containers()
        .withId(containerId)
        .filter(one -> one.container().isOwn() && !one.container().state().alive())
        .flatMap(one ->
            one.lifecycle()
                .gap()
                .map(gap ->
                    new Gap(
                        "the exit code of %s is not the real one: %s"
                            .formatted(one.container().name(), gap.sentence()))));
  }

  @Override
  public List<EngineEvent> events() {
    return events.past();
  }

  @Override
  public Runnable listen(Consumer<EngineEvent> listener) {
    return events.listen(listener);
  }

  @Override
  public int listeners() {
    return events.listeners();
  }

  @Override
  public long eventCount() {
    return events.count();
  }
}
