package dev.swarmsim.simulator.engine.imported.source;

import dev.swarmsim.scheduler.Ids;
import dev.swarmsim.scheduler.Networks;
import dev.swarmsim.scheduler.allocator.Subnet;
import dev.swarmsim.scheduler.model.Annotations;
import dev.swarmsim.scheduler.model.ConfigReference;
import dev.swarmsim.scheduler.model.Driver;
import dev.swarmsim.scheduler.model.EndpointSpec;
import dev.swarmsim.scheduler.model.Meta;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.NetworkSpec;
import dev.swarmsim.scheduler.model.SecretReference;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.StoreSnapshot;
import dev.swarmsim.scheduler.model.TaskSpec;
import dev.swarmsim.scheduler.model.VirtualIp;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.base.time.RandomStreams;
import dev.swarmsim.simulator.engine.imported.ImportGap;
import dev.swarmsim.simulator.engine.imported.ImportSummary;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Adds the objects that a swarm needs or its services refer to, and that the source did not
 * contain.
 */
final class MissingObjects {
  private final StoreSnapshot.Builder all;
  private final Meta meta;
  private final Set<String> ids = new HashSet<>();
  private final SortedSet<String> inventedNetworks = new TreeSet<>();

  /** Seeded, so that equal input gives an equal file. */
  private final RandomGenerator random = new RandomStreams(0).stream("missing-objects");

  private MissingObjects(StoreSnapshot.Builder all, long nowNanos) {
    this.all = all;
    this.meta = meta(nowNanos);
    all.getNetworksList().forEach(network -> ids.add(network.getId()));
    all.getSecretsList().forEach(secret -> ids.add(secret.getId()));
    all.getConfigsList().forEach(config -> ids.add(config.getId()));
  }

  /** Returns the version and times of an object whose real ones are unknown. */
  static Meta meta(long nowNanos) {
    return Meta.newBuilder().setVersion(1).setCreatedAt(nowNanos).setUpdatedAt(nowNanos).build();
  }

  static void addTo(StoreSnapshot.Builder all, long nowNanos, Consumer<String> notes) {
    new MissingObjects(all, nowNanos).add(notes);
  }

  private void add(Consumer<String> notes) {
    boolean partial = all.getClustersCount() == 0;
    if (partial) {
      all.addClustersBuilder().setId(Ids.next(random)).setMeta(meta);
      notes.accept(ImportGap.SWARM_SETTINGS.note());
    }
    int configs = all.getConfigsCount();
    int secrets = all.getSecretsCount();
    for (Service service : all.getServicesList()) {
      secrets(service.getSpec().getTask());
      configs(service.getSpec().getTask());
      networks(service, notes);
    }
    // Only a list that was read shows that an object of an earlier version is gone.
    int current = ids.size();
    if (all.getSecretsCount() > secrets || (partial && secrets == 0)) {
      previousSpecs().forEach(this::secrets);
    }
    if (all.getConfigsCount() > configs || (partial && configs == 0)) {
      previousSpecs().forEach(this::configs);
    }
    if (ids.size() > current) {
      notes.accept("assumed: the secrets and configs that a rollback needs still exist");
    }

    for (Network usual : Networks.first(random)) {
      // The ingress network can be removed on purpose.
      boolean missing =
          Networks.isIngress(usual)
              ? partial && all.getNetworksList().stream().noneMatch(Networks::isIngress)
              : all.getNetworksList().stream()
                  .map(ObjectKind.NETWORK::name)
                  .noneMatch(ObjectKind.NETWORK.name(usual)::equals);
      if (missing) {
        all.addNetworks(usual.toBuilder().setMeta(meta));
      }
    }
    if (all.getConfigsCount() > configs) {
      notes.accept(
          "assumed: a deployment does not change the data of "
              + Prose.count(all.getConfigsCount() - configs, "config")
              + " that could not be read");
    }
    if (!inventedNetworks.isEmpty()) {
      notes.accept(
          "assumed: names of networks, so a stack deploy replaces their tasks: "
              + ImportSummary.names(inventedNetworks));
    }
  }

  private List<TaskSpec> previousSpecs() {
    return all.getServicesList().stream()
        .map(service -> service.getPreviousSpec().getTask())
        .toList();
  }

  private void secrets(TaskSpec spec) {
    for (SecretReference secret : spec.getContainer().getSecretsList()) {
      if (ids.add(secret.getSecretId())) {
        all.addSecretsBuilder()
            .setId(secret.getSecretId())
            .setMeta(meta)
            .getSpecBuilder()
            .getAnnotationsBuilder()
            .setName(secret.getSecretName());
      }
    }
  }

  private void configs(TaskSpec spec) {
    for (ConfigReference config : spec.getContainer().getConfigsList()) {
      if (ids.add(config.getConfigId())) {
        all.addConfigsBuilder()
            .setId(config.getConfigId())
            .setMeta(meta)
            .getSpecBuilder()
            .getAnnotationsBuilder()
            .setName(config.getConfigName());
      }
    }
  }

  private void networks(Service service, Consumer<String> notes) {
    List<String> targets = Networks.targets(service.getSpec());
    for (VirtualIp ip : service.getEndpoint().getVirtualIpsList()) {
      // Docker lists a node-local network too, without an address.
      if (!ip.getAddress().isEmpty() && ids.add(ip.getNetworkId())) {
        Network.Builder network = overlay(ip.getNetworkId(), !targets.contains(ip.getNetworkId()));
        subnet(ip.getAddress())
            .ifPresent(subnet ->
                network
                    .setDriverState(network.getSpec().getDriver())
                    .getIpamBuilder()
                    .addConfigsBuilder()
                    .setSubnet(subnet));
      }
    }
    for (String target : targets) {
      if (ids.add(target) && !addPredefined(service, target, notes)) {
        overlay(target, false);
      }
    }
  }

  /** A network is predefined if the service has neither a virtual IP nor an alias on it. */
  private boolean addPredefined(Service service, String id, Consumer<String> notes) {
    if (service.getSpec().getEndpoint().getMode() != EndpointSpec.Mode.VIP
        || service.getSpec().getTask().getNetworksList().stream()
            .anyMatch(network -> network.getTarget().equals(id) && network.getAliasesCount() > 0)) {
      return false;
    }
    Optional<Network> free =
        Stream.of("host", "bridge")
            .filter(name ->
                all.getNetworksList().stream()
                    .map(ObjectKind.NETWORK::name)
                    .noneMatch(name::equals))
            .flatMap(name ->
                Networks.first(new RandomStreams(0).stream(id)).stream()
                    .filter(usual -> ObjectKind.NETWORK.name(usual).equals(name)))
            .findFirst();
    free.ifPresent(network -> all.addNetworks(network.toBuilder().setId(id).setMeta(meta)));
    free.filter(network -> ObjectKind.NETWORK.name(network).equals("host"))
        .ifPresent(_ -> notes.accept(ImportGap.HOST_NETWORK.note()));
    return free.isPresent();
  }

  private Network.Builder overlay(String id, boolean ingress) {
    String name = ingress ? "ingress" : "network-" + id;
    if (!ingress) {
      inventedNetworks.add(name);
    }
    return all.addNetworksBuilder()
        .setId(id)
        .setMeta(meta)
        .setSpec(
            NetworkSpec.newBuilder()
                .setIngress(ingress)
                .setAnnotations(Annotations.newBuilder().setName(name))
                .setDriver(Driver.newBuilder().setName(Networks.OVERLAY)));
  }

  private static Optional<String> subnet(String address) {
    return Subnet.parse(address).map(Subnet::toString);
  }
}
