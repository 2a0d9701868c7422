package dev.swarmsim.simulator.docker.stackfile;

import com.google.protobuf.ByteString;
import dev.swarmsim.scheduler.model.ConfigSpec;
import dev.swarmsim.scheduler.model.Driver;
import dev.swarmsim.scheduler.model.IpamConfig;
import dev.swarmsim.scheduler.model.NetworkSpec;
import dev.swarmsim.scheduler.model.SecretSpec;
import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Mapping;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Converts a stack one kind of object at a time, as docker does while deploying: an error in a
 * service surfaces only after networks, secrets and configs exist. Objects are sorted by name,
 * whereas docker's order is random.
 */
public final class StackConverter {
  private static final String DEFAULT_NETWORK = "default";

  private final Compose compose;
  private final Namespace namespace;
  private final Function<String, Optional<String>> files;

  /**
   * @param files gives the files that secrets and configs name, as {@link FileContent}
   */
  public StackConverter(
      Compose compose, Namespace namespace, Function<String, Optional<String>> files) {
    this.compose = compose;
    this.namespace = namespace;
    this.files = files;
  }

  /** Returns the networks to create: those that services are on and that are not external. */
  public List<NetworkSpec> networks() {
    SortedMap<String, NetworkSpec> specs = new TreeMap<>();
    SortedMap<String, Mapping> definitions = compose.section("networks");
    for (String key : usedNetworks()) {
      Mapping definition = definitions.getOrDefault(key, Mapping.empty(Place.NOWHERE));
      if (!definition.flag("external")) {
        NetworkSpec spec = network(key, definition);
        specs.put(spec.getAnnotations().getName(), spec);
      }
    }
    return List.copyOf(specs.values());
  }

  /** Returns the names of networks that must be there already. */
  public List<String> externalNetworks() {
    var names = new ArrayList<String>();
    SortedMap<String, Mapping> definitions = compose.section("networks");
    for (String key : usedNetworks()) {
      Mapping definition = definitions.getOrDefault(key, Mapping.empty(Place.NOWHERE));
      if (definition.flag("external")) {
        names.add(definition.text("name"));
      }
    }
    return names;
  }

  private SortedSet<String> usedNetworks() {
    var used = new TreeSet<String>();
    for (Mapping service : compose.section("services").values()) {
      Mapping networks = service.mapping("networks");
      used.addAll(networks.entries().keySet());
      if (networks.entries().isEmpty()) {
        used.add(DEFAULT_NETWORK);
      }
    }
    return used;
  }

  private NetworkSpec network(String key, Mapping definition) {
    var spec = NetworkSpec.newBuilder();
    spec.getAnnotationsBuilder()
        .setName(namespace.nameOf(key, definition))
        .putAllLabels(namespace.labels(definition.mapping("labels").strings()));
    spec.setDriver(
        driver(
            definition.has("driver") ? definition.text("driver") : "overlay",
            definition.mapping("driver_opts")));
    spec.setInternal(definition.flag("internal")).setAttachable(definition.flag("attachable"));
    Mapping ipam = definition.mapping("ipam");
    if (ipam.has("driver") || ipam.has("config")) {
      spec.getIpamBuilder().setDriver(driver(ipam.text("driver"), Mapping.empty(Place.NOWHERE)));
      for (ComposeValue config : ipam.items("config")) {
        spec.getIpamBuilder()
            .addConfigs(IpamConfig.newBuilder().setSubnet(((Mapping) config).text("subnet")));
      }
    }
    return spec.build();
  }

  static Driver driver(String name, Mapping options) {
    return Driver.newBuilder()
        .setName(name)
        .putAllOptions(new TreeMap<>(options.strings()))
        .build();
  }

  /**
   * Returns the secrets to create.
   *
   * @throws ComposeException if a file is missing
   */
  public List<SecretSpec> secrets() throws ComposeException {
    var specs = new ArrayList<SecretSpec>();
    for (var entry : compose.section("secrets").entrySet()) {
      Mapping definition = entry.getValue();
      if (definition.flag("external")) {
        continue;
      }
      var spec = SecretSpec.newBuilder();
      spec.getAnnotationsBuilder()
          .setName(namespace.nameOf(entry.getKey(), definition))
          .putAllLabels(namespace.labels(definition.mapping("labels").strings()));
      if (definition.has("driver")) {
        spec.setDriver(driver(definition.text("driver"), definition.mapping("driver_opts")));
      } else {
        spec.setData(data(definition));
      }
      if (definition.has("template_driver")) {
        spec.getTemplatingBuilder().setName(definition.text("template_driver"));
      }
      specs.add(spec.build());
    }
    return specs;
  }

  /**
   * Returns the configs to create.
   *
   * @throws ComposeException if a file is missing
   */
  public List<ConfigSpec> configs() throws ComposeException {
    var specs = new ArrayList<ConfigSpec>();
    for (var entry : compose.section("configs").entrySet()) {
      Mapping definition = entry.getValue();
      if (definition.flag("external")) {
        continue;
      }
      var spec = ConfigSpec.newBuilder().setData(data(definition));
      spec.getAnnotationsBuilder()
          .setName(namespace.nameOf(entry.getKey(), definition))
          .putAllLabels(namespace.labels(definition.mapping("labels").strings()));
      if (definition.has("template_driver")) {
        spec.getTemplatingBuilder().setName(definition.text("template_driver"));
      }
      specs.add(spec.build());
    }
    return specs;
  }

  private ByteString data(Mapping definition) throws ComposeException {
    String path = definition.text("file");
    Optional<String> content = files.apply(path);
    if (content.isEmpty()) {
      String whole = Paths.resolve(Paths.HOME, path);
      throw new ComposeException(
          definition.place(), "open %s: no such file or directory".formatted(whole));
    }
    return ByteString.copyFrom(FileContent.bytes(content.get()));
  }

  /**
   * Returns the error with which dockerd rejects a service for a word that its spec cannot hold.
   *
   * @param name the service's name in the swarm
   */
  public Optional<String> rejection(String name) {
    return compose.section("services").entrySet().stream()
        .filter(service -> namespace.scope(service.getKey()).equals(name))
        .findFirst()
        .flatMap(service -> DaemonWords.rejection(service.getValue().mapping("deploy")));
  }

  /**
   * Returns the services without a swarm: the name of a secret or config stands for its id.
   *
   * @throws ComposeException if one names what is nowhere defined, or a value is invalid
   */
  public List<ServiceSpec> services() throws ComposeException {
    return services(namesAsIds("secrets"), namesAsIds("configs"));
  }

  private Map<String, String> namesAsIds(String section) {
    var ids = new TreeMap<String, String>();
    for (var entry : compose.section(section).entrySet()) {
      String name = namespace.nameOf(entry.getKey(), entry.getValue());
      ids.put(name, name);
    }
    return ids;
  }

  /**
   * Returns the services to create or update.
   *
   * @param secretIds ids of the swarm's secrets by name
   * @param configIds ids of the swarm's configs by name
   * @throws ComposeException if one names what is nowhere defined, or a value is invalid
   */
  public List<ServiceSpec> services(Map<String, String> secretIds, Map<String, String> configIds)
      throws ComposeException {
    var converter = new ServiceConverter(compose, namespace, secretIds, configIds);
    var specs = new ArrayList<ServiceSpec>();
    for (var service : compose.section("services").entrySet()) {
      try {
        specs.add(converter.service(service.getKey(), service.getValue()));
      } catch (ComposeException e) {
        throw new ComposeException(
            e.place(), "service %s: %s".formatted(service.getKey(), e.getMessage()));
      }
    }
    return specs;
  }
}
