package dev.swarmsim.simulator.container;

import dev.swarmsim.simulator.engine.ContainerErrors;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.engine.RegistryAddress;
import dev.swarmsim.simulator.engine.RegistryLogin;
import dev.swarmsim.simulator.engine.image.Image;
import dev.swarmsim.simulator.engine.registry.RegistryClient;
import dev.swarmsim.simulator.engine.registry.RegistryRequest;
import dev.swarmsim.simulator.engine.registry.RegistryResponse;
import dev.swarmsim.simulator.scenario.Behaviour;
import dev.swarmsim.simulator.scenario.CpuPlatform;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * How one machine's daemon reaches registries: containers over the simulated network, and those
 * outside the world directly.
 */
public record RegistryAccess(ContainerHost host) {
  private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /**
   * A pull whose manifest has been requested.
   *
   * @param refusal the error of that request
   * @param layers the digests of the layers; empty if the image is present
   * @param finish to be run after {@code durationNanos}: downloads and stores the image, or throws
   *     an {@link EngineException}
   */
  public record Download(
      Optional<EngineException> refusal,
      boolean upToDate,
      String digest,
      List<String> layers,
      long durationNanos,
      Runnable finish) {}

  public boolean needsPush(ImageName name) {
    return host.registries().needsPush(name);
  }

  /**
   * Returns the error of a pull if the image has several platforms, but not the machine's. An image
   * with one platform has no manifest list, so any machine pulls it.
   */
  public Optional<EngineException> missingManifest(String image) {
    List<CpuPlatform> platforms = host.platformsOf(image);
    CpuPlatform own = host.plan().host().platform();
    return platforms.size() < 2 || own.runsOneOf(platforms)
        ? Optional.empty()
        : Optional.of(
            new EngineException(
                404,
                "no matching manifest for %s in the manifest list entries"
                    .formatted(own == CpuPlatform.ARM64 ? own + "/v8" : own)));
  }

  /** Makes the registry of an image authoritative if it is a simulated one that is running. */
  public void discover(ImageName name) {
    RegistryAddress address = RegistryAddress.of(name);
    if (address.isLocal()
        && !needsPush(name)
        && host.network().connect(address.host(), address.port()) instanceof Route.Open open
        && RegistryProcess.of(open.container()).isPresent()) {
      host.registries().requirePush(address.port());
    }
  }

  public RegistryClient client(RegistryAddress address, RegistryLogin login) {
    return new RegistryClient(address, login, request -> send(address, request));
  }

  private RegistryResponse send(RegistryAddress address, RegistryRequest request)
      throws IOException {
    if (host.registryUnreachable()) {
      throw new IOException(RegistryClient.TIMEOUT);
    }
    if (!address.isLocal()) {
      return host.registries().outside(address).handle(request);
    }
    return switch (host.network().connect(address.host(), address.port())) {
      case Route.Open open ->
          RegistryProcess.of(open.container())
              .filter(registry -> registry.port() == open.port())
              .orElseThrow(() -> new IOException("EOF"))
              .handle(request);
      case Route.Closed closed ->
          throw new IOException(
              "dial tcp "
                  + address.host().replace("localhost", "127.0.0.1")
                  + ":"
                  + address.port()
                  + ": connect: connection refused");
      case Route.Silent silent -> throw new IOException(RegistryClient.TIMEOUT);
      case Route.UnknownHost unknown ->
          throw new IOException("dial tcp: lookup " + address.host() + ": no such host");
    };
  }

  /**
   * Starts to pull an image that {@link #needsPush}. The scenario's behaviour gives the duration
   * and additional failures.
   */
  public Download pull(
      ImageName name, RegistryLogin login, Behaviour.Image behaviour, RandomGenerator random) {
    RegistryClient client = client(RegistryAddress.of(name), login);
    try {
      return download(name, client, client.resolve(name), behaviour, random);
    } catch (EngineException error) {
      return rejected(error);
    }
  }

  /** Returns a pull that ends with an error. */
  public static Download rejected(EngineException error) {
    return new Download(
        Optional.of(error),
        false,
        "",
        List.of(),
        RegistryClient.delayNanos(error),
        () -> {
          throw error;
        });
  }

  private Download download(
      ImageName name,
      RegistryClient client,
      RegistryClient.Resolved found,
      Behaviour.Image behaviour,
      RandomGenerator random) {
    ImageStore store = host.images();
    Consumer<Image> add = image -> store.addPulled(image, name, found.digest(), host.nowNanos());
    Optional<Image> present =
        store
            .find(name.repository() + "@" + found.digest(), host.nowNanos())
            .map(ImageStore.StoredImage::image);
    if (present.isPresent()) {
      boolean named =
          store
              .find(name.pinnedOrTagged(), host.nowNanos())
              .map(ImageStore.StoredImage::image)
              .equals(present);
      return new Download(
          Optional.empty(),
          named,
          found.digest(),
          List.of(),
          CHECK_NANOS,
          () -> add.accept(present.get()));
    }
    ImageStore.Pull pull = host.pull(behaviour, random);
    if (!pull.succeeds()) {
      throw behaviour
          .pulling()
          .error()
          .map(text -> new EngineException(500, text))
          .orElseGet(() -> ContainerErrors.pullDenied(name.repository()));
    }
    return new Download(
        Optional.empty(),
        false,
        found.digest(),
        found.manifest().layers(),
        pull.readyNanos() - host.nowNanos(),
        () ->
            add.accept(
                client.download(
                    name,
                    found.manifest(),
                    store.layers(host.nowNanos()),
                    host.registries()::unpack)));
  }
}
