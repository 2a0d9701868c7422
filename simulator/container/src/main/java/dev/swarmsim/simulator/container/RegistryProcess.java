package dev.swarmsim.simulator.container;

import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.image.ImageConfig;
import dev.swarmsim.simulator.engine.registry.RegistryRequest;
import dev.swarmsim.simulator.engine.registry.RegistryResponse;
import dev.swarmsim.simulator.engine.registry.RegistryServer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The registry that a container of the image {@code registry} runs, on that container's files. */
public final class RegistryProcess {
  private final ContainerLifecycle container;
  private final Map<String, String> environment;

  private RegistryProcess(ContainerLifecycle container) {
    this.container = container;
    this.environment = ImageConfig.of(container.program().configured()).environment();
  }

  /** Returns the registry if the container runs one. */
  public static Optional<RegistryProcess> of(ContainerLifecycle container) {
    return container.program().repository().equals("registry") && container.runsServer()
        ? Optional.of(new RegistryProcess(container))
        : Optional.empty();
  }

  /** Returns the port on which it listens inside the container. */
  public int port() {
    return RegistryServer.port(environment);
  }

  /** Handles a request and writes the changed files. */
  public RegistryResponse handle(RegistryRequest request) {
    SortedMap<String, String> before = container.files().all();
    var after = new TreeMap<>(before);
    RegistryDirectory directory = container.host().registries();
    RegistryResponse response =
        new RegistryServer(after, environment, directory.passwords()).handle(request);
    List<String> removed =
        before.keySet().stream().filter(path -> !after.containsKey(path)).toList();
    after.entrySet().removeIf(file -> file.getValue().equals(before.get(file.getKey())));
    if (!after.isEmpty() || !removed.isEmpty()) {
      try {
        container.files().write(after, removed);
      } catch (EngineException readOnly) {
        return RegistryServer.internalError(readOnly.getMessage());
      }
      requirePushes();
    }
    return response;
  }

  /** From now on, the registry's published ports offer only what was pushed. */
  public void requirePushes() {
    container
        .container()
        .orElseThrow()
        .task()
        .getEndpoint()
        .getPortsList()
        .forEach(port -> container.host().registries().requirePush(port.getPublishedPort()));
  }
}
