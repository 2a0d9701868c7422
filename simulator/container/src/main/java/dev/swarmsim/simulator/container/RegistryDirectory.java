package dev.swarmsim.simulator.container;

import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.engine.RegistryAddress;
import dev.swarmsim.simulator.engine.catalog.CatalogEntry;
import dev.swarmsim.simulator.engine.image.Layer;
import dev.swarmsim.simulator.engine.registry.Htpasswd;
import dev.swarmsim.simulator.engine.registry.RegistryServer;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What all machines of a world share about registries: which images exist only if they were pushed,
 * and what was pushed to registries outside the world.
 *
 * <p>Every other name denotes a public image. So a scenario or an imported swarm can use any name,
 * even that of a private registry, without building anything.
 */
public final class RegistryDirectory {
  private final Set<String> ownRepositories = new TreeSet<>();

  /** Ports of the simulated registries that are in use. The routing mesh gives them many hosts. */
  private final Set<Integer> ownPorts = new TreeSet<>();

  private final Map<String, SortedMap<String, String>> outside = new TreeMap<>();

  /** Unpacked layers, so that a pull on many nodes keeps one copy. */
  private final Map<String, Layer> layers = new TreeMap<>();

  private final Htpasswd passwords = new Htpasswd();

  /** Records that a repository is the user's own, unless it is well known. */
  public void requirePush(ImageName name) {
    if (!CatalogEntry.repositories().contains(name.repository())) {
      ownRepositories.add(name.repository());
    }
  }

  /** Records that the registry on a port has only what was pushed to it. */
  void requirePush(int port) {
    ownPorts.add(port);
  }

  boolean needsPush(ImageName name) {
    if (ownRepositories.contains(name.repository())) {
      return true;
    }
    RegistryAddress address = RegistryAddress.of(name);
    return !ownPorts.isEmpty() && address.isLocal() && ownPorts.contains(address.port());
  }

  RegistryServer outside(RegistryAddress address) {
    return new RegistryServer(
        outside.computeIfAbsent(address.authority(), _ -> new TreeMap<>()), Map.of(), passwords);
  }

  Layer unpack(String blob, String diffId) {
    return layers.computeIfAbsent(FileContent.digest(blob) + diffId, _ -> Layer.read(blob, diffId));
  }

  Htpasswd passwords() {
    return passwords;
  }
}
