package dev.swarmsim.simulator.engine.imported.source;

import dev.swarmsim.scheduler.Networks;
import dev.swarmsim.scheduler.model.Cluster;
import dev.swarmsim.scheduler.model.Config;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.NetworkAttachment;
import dev.swarmsim.scheduler.model.NetworkSpec;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.Secret;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.StoreSnapshot;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.base.text.json.JsonException;
import dev.swarmsim.simulator.engine.imported.ImportException;
import dev.swarmsim.simulator.engine.imported.ImportGap;
import dev.swarmsim.simulator.engine.imported.JsonTree;
import dev.swarmsim.simulator.engine.imported.RootExpiry;
import dev.swarmsim.simulator.engine.imported.SwarmCapture;
import dev.swarmsim.simulator.engine.json.ClusterJson;
import dev.swarmsim.simulator.engine.json.ConfigJson;
import dev.swarmsim.simulator.engine.json.NetworkJson;
import dev.swarmsim.simulator.engine.json.NodeJson;
import dev.swarmsim.simulator.engine.json.Rfc3339;
import dev.swarmsim.simulator.engine.json.SecretJson;
import dev.swarmsim.simulator.engine.json.ServiceJson;
import dev.swarmsim.simulator.engine.json.TaskJson;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Collects Engine API objects of any kind and in any order. A later object replaces one with the
 * same id.
 */
public final class SwarmCollector {
  private final SortedMap<String, Node> nodes = new TreeMap<>();
  private final SortedMap<String, Service> services = new TreeMap<>();
  private final SortedMap<String, Task> tasks = new TreeMap<>();
  private final SortedMap<String, Network> networks = new TreeMap<>();
  private final SortedMap<String, Secret> secrets = new TreeMap<>();
  private final SortedMap<String, Config> configs = new TreeMap<>();
  private final Set<String> listedNetworks = new HashSet<>();
  private final NewerFields newer = new NewerFields();
  private final List<String> notes = new ArrayList<>();
  private Optional<Cluster> cluster = Optional.empty();
  private String trustRoot = "";

  /**
   * Adds an object, or the swarm settings in {@code docker info}.
   *
   * @return whether its kind was recognized
   * @throws ImportException if a field is invalid
   */
  public boolean add(JsonTree object) {
    try {
      return addByKind(new JsonTree(newer.readable(object.value())));
    } catch (JsonException invalid) {
      throw new ImportException(
          "cannot read \"%s\": %s"
              .formatted(
                  object.has("Spec", "Name") ? object.text("Spec", "Name") : object.text("ID"),
                  invalid.getMessage()));
    }
  }

  private boolean addByKind(JsonTree json) {
    String id = json.text("ID");
    if (json.has("Swarm")) {
      return addByKind(json.at("Swarm", "Cluster"));
    } else if (json.has("IPAM") && json.has("Id")) {
      addNetwork(json);
    } else if (id.isEmpty() || !json.has("Spec")) {
      return false;
    } else if (json.has("Spec", "Availability")) {
      add(NodeJson.read(json.value()));
    } else if (json.has("Spec", "TaskTemplate")) {
      addService(json);
    } else if (json.has("DesiredState")) {
      add(TaskJson.read(json.value()));
    } else if (json.has("Spec", "Raft")) {
      cluster = Optional.of(ClusterJson.read(json.value()));
      trustRoot = json.text("TLSInfo", "TrustRoot");
    } else if (json.has("Spec", "Data")) {
      configs.put(id, ConfigJson.read(json.value()));
    } else {
      secrets.put(id, SecretJson.read(json.value()));
    }
    return true;
  }

  void add(Node node) {
    nodes.put(node.getId(), node);
  }

  void add(Service service) {
    services.put(service.getId(), service);
  }

  void add(Task task) {
    // A task holds the network as the managers store it, and it is the only source for "host".
    task.getNetworksList()
        .forEach(
            attachment -> networks.put(attachment.getNetwork().getId(), attachment.getNetwork()));
    tasks.put(task.getId(), task);
  }

  private void addService(JsonTree json) {
    if (json.has("Spec", "TaskTemplate", "ContainerSpec")) {
      Service service = ServiceJson.read(json.value());
      newer.compare(json.at("Spec"), new JsonTree(ServiceJson.spec(service.getSpec())));
      add(service);
    } else {
      note("left out: service " + json.text("Spec", "Name") + ", which runs no containers");
    }
  }

  private void addNetwork(JsonTree json) {
    if (!json.text("Scope").equals("swarm")) {
      return;
    }
    NetworkSpec spec = NetworkJson.readCreate(json.value());
    var network =
        Network.newBuilder()
            .setId(json.text("Id"))
            .setSpec(spec)
            .setMeta(
                MissingObjects.meta(json.has("Created") ? Rfc3339.nanos(json.text("Created")) : 0));
    if (spec.hasDriver()) {
      network.setDriverState(spec.getDriver()).setIpam(spec.getIpam());
    } else {
      // The API hides the requested subnet of such a network. This one overlaps any other.
      network.getSpecBuilder().getIpamBuilder().addConfigsBuilder().setSubnet("0.0.0.0/0");
      note(
          "assumed: network "
              + json.text("Name")
              + " stays without a subnet, probably because it overlaps another");
    }
    listedNetworks.add(network.getId());
    networks.putIfAbsent(network.getId(), network.build());
  }

  /** Returns the ids of the networks that services use and that have not been added. */
  List<String> unknownNetworks() {
    return services.values().stream()
        .flatMap(service -> Networks.targets(service.getSpec()).stream())
        .filter(id -> !networks.containsKey(id) && id.matches("[a-z0-9]{25}"))
        .distinct()
        .toList();
  }

  boolean hasManager() {
    return nodes.values().stream().anyMatch(Node::hasManagerStatus);
  }

  void note(String sentence) {
    notes.add(sentence);
  }

  /** Returns whether there is a node or service whose id starts with this one. */
  boolean has(String id) {
    return Stream.of(nodes, services)
        .anyMatch(known -> !known.subMap(id, id + Character.MAX_VALUE).isEmpty());
  }

  /** Undoes what {@code docker service inspect} has added to the services. */
  public void removeInsertedDefaults() {
    Map<String, List<Task>> byService =
        tasks.values().stream().collect(Collectors.groupingBy(Task::getServiceId));
    if (services.values().stream().map(Service::getSpec).anyMatch(InsertedDefaults::areIn)) {
      note(ImportGap.STATED_DEFAULTS.note());
    }
    services.replaceAll((id, service) ->
        service.toBuilder()
            .setSpec(
                InsertedDefaults.removeFrom(
                    service.getSpec(), byService.getOrDefault(id, List.of())))
            .build());
  }

  /**
   * Returns the swarm, with all private values.
   *
   * @throws ImportException if there is no manager
   */
  public SwarmCapture capture(long nowNanos) {
    if (!hasManager()) {
      throw new ImportException(
          "the input has no manager; add the output of docker node ls, or of docker node inspect"
              + " $(docker node ls -q)");
    }
    dropRemovedNetworks();
    StoreSnapshot.Builder all =
        StoreSnapshot.newBuilder()
            .addAllNodes(nodes.values())
            .addAllServices(services.values())
            .addAllNetworks(networks.values())
            .addAllSecrets(secrets.values())
            .addAllConfigs(configs.values());
    cluster.ifPresent(all::addClusters);
    tasks.values().stream()
        .filter(task -> services.containsKey(task.getServiceId()))
        .forEach(all::addTasks);
    if (all.getTasksCount() < tasks.size()) {
      note(
          "left out: "
              + Prose.count(tasks.size() - all.getTasksCount(), "task")
              + " without a service, such as attachments of standalone containers");
    }
    dropSharedAddresses(all);
    MissingObjects.addTo(all, nowNanos, this::note);
    newer.note().ifPresent(this::note);
    RootExpiry.note(trustRoot, nowNanos).ifPresent(this::note);
    return SwarmCapture.of(all, nowNanos, notes);
  }

  /** An old task still holds its networks after they have been removed. */
  private void dropRemovedNetworks() {
    var current = new HashSet<>(listedNetworks);
    for (Service service : services.values()) {
      current.addAll(Networks.targets(service.getSpec()));
      service.getEndpoint().getVirtualIpsList().forEach(ip -> current.add(ip.getNetworkId()));
    }
    for (Task task : tasks.values()) {
      if (services.containsKey(task.getServiceId())
          && task.getStatus().getStateValue() <= TaskState.RUNNING_VALUE) {
        task.getNetworksList().forEach(attachment -> current.add(attachment.getNetwork().getId()));
      }
    }
    networks.keySet().retainAll(current);
  }

  /**
   * Docker sometimes allocates an address twice, which would break a check of every run at its
   * start.
   */
  private void dropSharedAddresses(StoreSnapshot.Builder all) {
    var taken = new HashSet<String>();
    services
        .values()
        .forEach(service ->
            service
                .getEndpoint()
                .getVirtualIpsList()
                .forEach(ip -> taken.add(ip.getNetworkId() + ip.getAddress())));
    for (Task.Builder task : all.getTasksBuilderList()) {
      for (NetworkAttachment.Builder attachment : task.getNetworksBuilderList()) {
        if (task.getStatus().getStateValue() <= TaskState.RUNNING_VALUE
            && attachment.getAddressesCount() > 0
            && !taken.add(attachment.getNetwork().getId() + attachment.getAddresses(0))) {
          note(
              "left out: the address %s of task %s, which is allocated twice in the swarm"
                  .formatted(attachment.getAddresses(0), task.getId()));
          attachment.clearAddresses();
        }
      }
    }
  }
}
