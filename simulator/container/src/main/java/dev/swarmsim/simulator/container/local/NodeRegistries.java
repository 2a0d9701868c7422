package dev.swarmsim.simulator.container.local;

import dev.swarmsim.simulator.container.ImageStore;
import dev.swarmsim.simulator.container.RegistryAccess;
import dev.swarmsim.simulator.container.host.MachinePlatform;
import dev.swarmsim.simulator.engine.ContainerErrors;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.EngineRegistries;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.engine.ImageProgress;
import dev.swarmsim.simulator.engine.RegistryAddress;
import dev.swarmsim.simulator.engine.RegistryLogin;
import dev.swarmsim.simulator.engine.catalog.PublicImage;
import dev.swarmsim.simulator.engine.image.Image;
import dev.swarmsim.simulator.engine.image.Layer;
import dev.swarmsim.simulator.engine.registry.ImagePush;
import dev.swarmsim.simulator.engine.registry.RegistryClient;
import dev.swarmsim.simulator.scenario.Behaviour;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** The Engine's pulls, pushes and logins. A public image needs no registry, only time. */
public final class NodeRegistries implements EngineRegistries {
  private static final long LATENCY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final EngineHost host;
  private final OperationQueue operations;
  private final NodeContent content;

  public NodeRegistries(EngineHost host, OperationQueue operations, NodeContent content) {
    this.host = host;
    this.operations = operations;
    this.content = content;
  }

  private MachinePlatform platform() {
    return host.containers().platform();
  }

  private ImageStore store() {
    return host.containers().images();
  }

  private RegistryAccess access() {
    return platform().registryAccess();
  }

  public boolean needsPush(String reference) {
    return access().needsPush(ImageName.of(reference));
  }

  @Override
  public void requirePush(ImageName name) {
    access().host().registries().requirePush(name);
  }

  @Override
  public ImageTransfer pull(String reference, RegistryLogin login) {
    ImageName name = ImageName.of(reference);
    Behaviour.Image behaviour = platform().behaviour(name.tagged()).image();
    var random =
        host.streams().stream(
            "pull", host.hostname(), name.tagged(), host.streams().nameOf(host.nowNanos()));
    Set<String> present = store().layers(host.nowNanos()).keySet();
    access().discover(name);
    RegistryAccess.Download download =
        access()
            .missingManifest(name.tagged())
            .map(RegistryAccess::rejected)
            .orElseGet(() ->
                access().needsPush(name)
                    ? access().pull(name, login, behaviour, random)
                    : pullPublic(reference, behaviour, random));
    return new ImageTransfer(
        download.refusal(),
        download.upToDate(),
        download.layers().stream()
            .map(digest -> Map.entry(Image.shortId(digest), present.contains(digest)))
            .toList(),
        download.digest(),
        after(
            download.durationNanos(),
            () -> {
              download.finish().run();
              publish("pull", reference, name);
              return content
                  .image(reference)
                  .orElseThrow(() -> ContainerErrors.noSuchImage(name.pinnedOrTagged()))
                  .info();
            }));
  }

  private RegistryAccess.Download pullPublic(
      String reference, Behaviour.Image behaviour, RandomGenerator random) {
    ImageName name = ImageName.of(reference);
    long now = host.nowNanos();
    Optional<Image> local =
        store().find(name.pinnedOrTagged(), now).map(ImageStore.StoredImage::image);
    boolean here = local.isPresent() || store().hasPulled(name, now);
    boolean upToDate = local.isPresent() && local.get().isPublic();
    ImageStore.Pull pull =
        here
            ? new ImageStore.Pull(
                now + LATENCY_NANOS, !platform().failsRegistryRequest() && !behaviour.missing())
            : store().fetch(reference, now, () -> access().host().pull(behaviour, random));
    Optional<EngineException> error =
        pull.succeeds() ? Optional.empty() : Optional.of(error(name, behaviour));
    return new RegistryAccess.Download(
        error,
        upToDate,
        name.manifestDigest(),
        upToDate ? List.of() : new PublicImage(name).layers().stream().map(Layer::digest).toList(),
        Math.max(0, pull.readyNanos() - now),
        () -> {
          if (error.isPresent()) {
            throw error.get();
          }
          if (here && !upToDate) {
            store().addPulled(new PublicImage(name), name, name.manifestDigest(), host.nowNanos());
          }
        });
  }

  private EngineException error(ImageName name, Behaviour.Image image) {
    if (platform().registryIsDown()) {
      return ContainerErrors.registryUnreachable();
    }
    return image
        .pulling()
        .error()
        .filter(_ -> !image.missing())
        .map(words -> new EngineException(500, words))
        .orElseGet(() -> ContainerErrors.pullDenied(name.repository()));
  }

  @Override
  public CompletableFuture<Void> push(
      ImageName name, RegistryLogin login, Consumer<ImageProgress> progress) {
    return operations.submitAsync(() -> {
      Image image =
          store()
              .find(name.tagged(), host.nowNanos())
              .orElseThrow(() -> ContainerErrors.noSuchImage(name.tagged()))
              .image();
      requirePush(name);
      return new ImagePush(
              access().client(RegistryAddress.of(name), login),
              name,
              image,
              layer -> mountSource(name, layer),
              content::sleep,
              progress)
          .run()
          .thenAccept(digest -> {
            store().name(image.id(), name.repository() + "@" + digest);
            publish("push", name.tagged(), name);
          });
    });
  }

  /** Returns a repository of the same registry that this node exchanged the layer with. */
  private Optional<String> mountSource(ImageName target, Layer layer) {
    return store().images(host.nowNanos()).stream()
        .filter(stored ->
            stored.image().layers().stream()
                .anyMatch(other -> other.diffId().equals(layer.diffId())))
        .flatMap(stored -> store().digests(stored.id()).stream())
        .map(ImageName::of)
        .filter(name -> RegistryAddress.of(name).equals(RegistryAddress.of(target)))
        .map(RegistryAddress::path)
        .findFirst();
  }

  @Override
  public CompletableFuture<String> digest(String reference, RegistryLogin login) {
    ImageName name = ImageName.of(reference);
    return request(() -> {
      if (access().needsPush(name)) {
        return access().client(RegistryAddress.of(name), login).resolve(name).digest();
      }
      if (platform().failsRegistryRequest()) {
        throw ContainerErrors.registryUnreachable();
      }
      if (platform().behaviour(name.tagged()).image().missing()) {
        throw ContainerErrors.distributionDenied();
      }
      return name.manifestDigest();
    });
  }

  @Override
  public CompletableFuture<Void> login(RegistryLogin login) {
    return request(() -> {
      access().client(login.server(), login).login();
      return null;
    });
  }

  /** Sends a request now, and delivers its result after the latency or timeout. */
  private <T> CompletableFuture<T> request(Supplier<T> request) {
    try {
      T result = request.get();
      return after(LATENCY_NANOS, () -> result);
    } catch (EngineException error) {
      return after(
          RegistryClient.delayNanos(error),
          () -> {
            throw error;
          });
    }
  }

  private <T> CompletableFuture<T> after(long nanos, Supplier<T> result) {
    return operations.submitAsync(() -> host.sleep(nanos)).thenApply(_ -> result.get());
  }

  private void publish(String action, String reference, ImageName name) {
    host.events()
        .publish(
            "local", "image", action, reference, new TreeMap<>(Map.of("name", name.repository())));
  }
}
