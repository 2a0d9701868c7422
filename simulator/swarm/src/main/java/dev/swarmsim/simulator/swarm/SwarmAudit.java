package dev.swarmsim.simulator.swarm;

import dev.swarmsim.scheduler.model.Annotations;
import dev.swarmsim.scheduler.model.Cluster;
import dev.swarmsim.scheduler.model.ClusterSpec;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.NodeStatus;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.scheduler.model.TaskSpec;
import dev.swarmsim.scheduler.model.UpdateStatus;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.Store;
import dev.swarmsim.simulator.container.host.ContainerRuntime;
import dev.swarmsim.simulator.docker.DockerCli;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.ContainerPlan;
import dev.swarmsim.simulator.engine.VolumeInfo;
import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.run.cluster.Asset;
import dev.swarmsim.simulator.run.cluster.Asset.Aspect;
import dev.swarmsim.simulator.run.cluster.ClusterAudit;
import dev.swarmsim.simulator.run.cluster.ClusterAudit.Defect;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import dev.swarmsim.simulator.swarm.world.ReadingEngine;
import dev.swarmsim.simulator.swarm.world.SimWorld;
import dev.swarmsim.simulator.swarm.world.WorldFacts;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Audits a swarm: lists the assets that a repair should keep, and the defects. */
record SwarmAudit(SimWorld world, WorldFacts facts) implements ClusterAudit {
  private static final Set<UpdateStatus.State> UNFINISHED =
      EnumSet.of(
          UpdateStatus.State.UPDATING,
          UpdateStatus.State.PAUSED,
          UpdateStatus.State.ROLLBACK_STARTED,
          UpdateStatus.State.ROLLBACK_PAUSED);

  @Override
  public List<Asset> assets() {
    return assetsOf(facts.store());
  }

  @Override
  public List<Asset> lastAssets() {
    return assetsOf(facts.store().or(world.groups()::latestStore));
  }

  private List<Asset> assetsOf(Optional<Store> stored) {
    var assets = new ArrayList<Asset>();
    stored.ifPresent(store -> {
      store.all(ObjectKind.SERVICE).forEach(service -> addService(service, assets));
      addIdentities(store, ObjectKind.NETWORK, assets);
      addIdentities(store, ObjectKind.SECRET, assets);
      addIdentities(store, ObjectKind.CONFIG, assets);
      for (Cluster cluster : store.all(ObjectKind.CLUSTER)) {
        // The key is part of the setting: a rotated key that nobody has saved locks the managers
        // out, just as switching autolock on does.
        List<String> key =
            List.of(cluster.getSpec().getAutoLockManagers() ? cluster.getUnlockKey() : "");
        assets.add(Asset.of("", "autolock", Aspect.SETTINGS, key));
        ClusterSpec settings =
            cluster.getSpec().toBuilder().clearAutoLockManagers().clearForceRotateCa().build();
        assets.add(Asset.of("", "swarm", Aspect.SETTINGS, List.of(settings)));
      }
      world
          .names()
          .forEach(name -> nodeOf(name, store).ifPresent(node -> addNode(name, node, assets)));
    });
    world.names().forEach(name -> addLocal(name, assets));
    return assets;
  }

  private static void addService(Service service, List<Asset> assets) {
    String name = ObjectKind.SERVICE.name(service);
    ServiceSpec spec = service.getSpec();
    assets.add(Asset.of("service", name, Aspect.IDENTITY, List.of(service.getId())));
    assets.add(Asset.of("service", name, Aspect.PORTS, spec.getEndpoint().getPortsList()));
    assets.add(
        Asset.of("service", name, Aspect.REPLICAS, (int) spec.getReplicated().getReplicas()));
    assets.add(Asset.of("service", name, Aspect.SETTINGS, List.of(settings(spec))));
    assets.add(Asset.of("service", name, Aspect.LABELS, labels(spec.getAnnotations())));
  }

  /**
   * An update with {@code --force} only restarts the tasks, so it changes no setting. Adding and
   * removing a constraint leaves an empty placement, which means the same as none.
   */
  private static List<Object> settings(ServiceSpec spec) {
    TaskSpec task = spec.getTask();
    return List.of(
        task.toBuilder().clearForceUpdate().setPlacement(task.getPlacement()).build(),
        spec.getUpdate(),
        spec.getRollback(),
        spec.getEndpoint().getMode());
  }

  private static <T> void addIdentities(Store store, ObjectKind<T> kind, List<Asset> assets) {
    for (T object : store.all(kind)) {
      assets.add(
          Asset.of(kind.noun(), kind.name(object), Aspect.IDENTITY, List.of(kind.id(object))));
    }
  }

  /** Adds a node's assets. Its id is left out, since a machine that rejoins is the same node. */
  private static void addNode(String name, Node node, List<Asset> assets) {
    NodeSpec spec = node.getSpec();
    assets.add(Asset.of("node", name, Aspect.IDENTITY, 0));
    assets.add(
        Asset.of(
            "node",
            name,
            Aspect.AVAILABILITY,
            spec.getAvailability() == NodeSpec.Availability.ACTIVE ? 1 : 0));
    assets.add(Asset.of("node", name, Aspect.LABELS, labels(spec.getAnnotations())));
  }

  private static List<String> labels(Annotations annotations) {
    return annotations.getLabelsMap().entrySet().stream()
        .map(label -> label.getKey() + "=" + label.getValue())
        .toList();
  }

  private void addLocal(String name, List<Asset> assets) {
    ContainerRuntime runtime = world.machines().named(name).containers();
    for (VolumeInfo volume : runtime.volumes().all()) {
      if (!volume.anonymous()) {
        assets.add(
            Asset.of(
                "volume",
                name + "/" + volume.name(),
                Aspect.IDENTITY,
                List.of(volume.createdAtNanos())));
      }
    }
    for (Container container : runtime.all()) {
      // A container with --rm is meant to vanish.
      if (container.own().filter(plan -> !plan.autoRemove()).isPresent()) {
        ContainerPlan plan = container.own().orElseThrow();
        String path = name + "/" + container.name();
        assets.add(Asset.of("container", path, Aspect.IDENTITY, List.of(container.id())));
        var settings = new ArrayList<Object>(plan.networks().keySet());
        settings.add(plan.restart());
        assets.add(Asset.of("container", path, Aspect.SETTINGS, settings));
        assets.add(
            Asset.of(
                "container",
                path,
                Aspect.STATE,
                container.state() == Container.State.RUNNING ? 1 : 0));
      }
    }
  }

  private Optional<Node> nodeOf(String machine, Store store) {
    return world
        .machines()
        .named(machine)
        .saved()
        .flatMap(saved -> store.get(ObjectKind.NODE, saved.nodeId()));
  }

  @Override
  public List<Defect> defects() {
    var defects = new ArrayList<Defect>();
    facts
        .store()
        .ifPresent(store -> {
          for (Node node : store.all(ObjectKind.NODE)) {
            String name = node.getDescription().getHostname();
            if (node.getStatus().getState() != NodeStatus.State.READY) {
              defects.add(
                  new Defect(name, "the swarm lists a node %s that is not ready".formatted(name)));
            }
          }
          for (String name : world.names()) {
            if (world.machines().named(name).saved().isPresent()
                && nodeOf(name, store).isEmpty()
                && facts.up(name)) {
              defects.add(
                  new Defect(
                      name, "%s is in swarm mode, but is no node of this swarm".formatted(name)));
            }
          }
          for (Service service : store.all(ObjectKind.SERVICE)) {
            String name = ObjectKind.SERVICE.name(service);
            if (UNFINISHED.contains(service.getUpdateStatus().getState())) {
              defects.add(new Defect(name, "the update of %s has not finished".formatted(name)));
            }
          }
        });
    return defects;
  }

  @Override
  public Optional<CommandClient.Result> read(String command) {
    return ReadingEngine.ofLeader(world)
        .map(engine -> new DockerCli(engine, world).run(DockerCommandLine.parse(command)).join())
        .map(end -> new CommandClient.Result(end.exitCode(), end.stdout(), end.stderr()));
  }
}
