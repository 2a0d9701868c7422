package dev.swarmsim.simulator.world.engine;

import dev.swarmsim.simulator.container.ImageStore;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.ContainerRefusals;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.EngineImages;
import dev.swarmsim.simulator.engine.ImageInfo;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.host.ContainerRuntime;
import dev.swarmsim.simulator.scenario.Behaviour;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The Engine's image operations, on the machine's image store and the simulated registry. */
public final class NodeImages implements EngineImages {
  /** Timeout for an unreachable registry. */
  private static final long REGISTRY_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(15);

  /** Response time of the registry. */
  private static final long REGISTRY_LATENCY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final EngineHost host;
  private final OperationQueue operations;

  public NodeImages(EngineHost host, OperationQueue operations) {
    this.host = host;
    this.operations = operations;
  }

  private ContainerRuntime containers() {
    return host.containers();
  }

  private ImageStore store() {
    return containers().images();
  }

  @Override
  public List<ImageInfo> list() {
    return store().images(host.nowNanos()).stream().map(this::info).toList();
  }

  @Override
  public Optional<ImageInfo> find(String reference) {
    return store().find(reference, host.nowNanos()).map(this::info);
  }

  private ImageInfo info(ImageStore.Image image) {
    return new ImageInfo(
        image.id(),
        List.copyOf(image.tags()),
        List.of(image.content().repository() + "@" + image.content().manifestDigest()),
        image.sinceNanos(),
        image.content().sizeBytes(),
        users(image).size());
  }

  private List<Container> users(ImageStore.Image image) {
    return containers().all().stream()
        .filter(
            container ->
                store()
                    .find(container.task().getSpec().getContainer().getImage(), host.nowNanos())
                    .filter(used -> used.id().equals(image.id()))
                    .isPresent())
        .toList();
  }

  @Override
  public Pull pull(String reference) {
    ImageName name = ImageName.of(reference);
    Behaviour.Image image = containers().platform().behaviour(name.tagged()).image();
    boolean here = store().find(name.tagged(), host.nowNanos()).isPresent();
    if (here && !containers().platform().registryIsDown() && !image.missing()) {
      return new Pull(
          true, Optional.empty(), after(REGISTRY_LATENCY_NANOS, () -> pulled(name, reference)));
    }
    var random =
        host.streams().stream(
            "pull", host.hostname(), name.tagged(), Long.toString(host.nowNanos()));
    ImageStore.Pull pull =
        here
            ? new ImageStore.Pull(host.nowNanos() + REGISTRY_LATENCY_NANOS, false)
            : store()
                .fetch(
                    name.tagged(),
                    host.nowNanos(),
                    () -> containers().platform().pull(image, random));
    Optional<EngineException> error =
        pull.succeeds() ? Optional.empty() : Optional.of(error(name, image));
    return new Pull(
        here,
        error,
        after(
            Math.max(0, pull.readyNanos() - host.nowNanos()),
            () -> {
              if (error.isPresent()) {
                throw error.get();
              }
              return pulled(name, reference);
            }));
  }

  private ImageInfo pulled(ImageName name, String reference) {
    var attributes = new TreeMap<String, String>();
    attributes.put("name", name.repository());
    host.events().publish("local", "image", "pull", reference, attributes);
    return find(name.tagged()).orElseThrow(() -> ContainerRefusals.noSuchImage(name.tagged()));
  }

  private EngineException error(ImageName name, Behaviour.Image image) {
    if (containers().platform().registryIsDown()) {
      return ContainerRefusals.registryUnreachable();
    }
    return image
        .pulling()
        .error()
        .filter(words -> !image.missing())
        .map(words -> new EngineException(500, words))
        .orElseGet(() -> ContainerRefusals.pullDenied(name.repository()));
  }

  private <T> CompletableFuture<T> after(long nanos, Supplier<T> what) {
    return operations.submitAsync(() -> host.sleep(nanos).thenApply(slept -> what.get()));
  }

  @Override
  public CompletableFuture<String> digest(String reference) {
    ImageName name = ImageName.of(reference);
    if (containers().platform().registryIsDown()) {
      return after(
          REGISTRY_TIMEOUT_NANOS,
          () -> {
            throw ContainerRefusals.registryUnreachable();
          });
    }
    return after(
        REGISTRY_LATENCY_NANOS,
        () -> {
          if (containers().platform().behaviour(name.tagged()).image().missing()) {
            throw ContainerRefusals.distributionDenied();
          }
          return name.manifestDigest();
        });
  }

  @Override
  public void tag(String source, String target) {
    ImageStore.Image image =
        store()
            .find(source, host.nowNanos())
            .orElseThrow(() -> ContainerRefusals.noSuchImage(ImageName.of(source).tagged()));
    store().tag(image, target, host.nowNanos());
    publish("tag", image.id(), ImageName.of(target).tagged());
  }

  private void publish(String action, String id, String name) {
    var attributes = new TreeMap<String, String>();
    attributes.put("name", name);
    host.events().publish("local", "image", action, id, attributes);
  }

  @Override
  public List<Removal> remove(String reference, boolean force) {
    ImageStore.Image image =
        store()
            .find(reference, host.nowNanos())
            .orElseThrow(() -> ContainerRefusals.noSuchImage(ImageName.of(reference).tagged()));
    String tag = ImageName.of(reference).tagged();
    boolean byTag = image.tags().contains(tag);
    List<Container> users = users(image);
    boolean last = !byTag || image.tags().size() == 1;
    boolean used = force ? users.stream().anyMatch(c -> c.state().alive()) : !users.isEmpty();
    if (last && used) {
      throw ContainerRefusals.imageInUse(tag, users.getFirst().id(), image.id());
    }
    var removed = new ArrayList<Removal>();
    for (String name : byTag ? List.of(tag) : List.copyOf(image.tags())) {
      store().untag(name);
      removed.add(new Removal("Untagged", name));
      publish("untag", image.id(), image.id());
    }
    if (last) {
      removed.add(
          new Removal(
              "Untagged", image.content().repository() + "@" + image.content().manifestDigest()));
      removed.add(new Removal("Deleted", image.id()));
      publish("delete", image.id(), image.id());
    }
    return removed;
  }

  @Override
  public List<Removal> prune(boolean all, Predicate<ImageInfo> filter) {
    var removed = new ArrayList<Removal>();
    if (all) {
      for (ImageStore.Image image : store().images(host.nowNanos())) {
        if (users(image).isEmpty() && filter.test(info(image))) {
          removed.addAll(remove(image.id(), false));
        }
      }
    }
    return removed;
  }
}
