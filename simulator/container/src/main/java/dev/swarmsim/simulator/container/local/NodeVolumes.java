package dev.swarmsim.simulator.container.local;

import dev.swarmsim.scheduler.model.Mount;
import dev.swarmsim.simulator.container.host.ContainerRuntime;
import dev.swarmsim.simulator.container.host.Volumes;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.ContainerErrors;
import dev.swarmsim.simulator.engine.EngineVolumes;
import dev.swarmsim.simulator.engine.VolumeInfo;
import dev.swarmsim.simulator.scenario.InstalledPlugin;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The Engine's volume operations. */
public final class NodeVolumes implements EngineVolumes {
  private static final String LOCAL = "local";

  private final EngineHost host;

  public NodeVolumes(EngineHost host) {
    this.host = host;
  }

  private Volumes volumes() {
    return host.containers().volumes();
  }

  @Override
  public List<VolumeInfo> list() {
    Map<String, Integer> users = countUsers();
    return volumes().all().stream().map(volume -> counted(volume, users)).toList();
  }

  /** Returns the number of containers that mount each volume. */
  private Map<String, Integer> countUsers() {
    var users = new TreeMap<String, Integer>();
    host.containers()
        .unsorted()
        .flatMap(container -> mounts(container).stream().distinct())
        .forEach(name -> users.merge(name, 1, Integer::sum));
    return users;
  }

  private static VolumeInfo counted(VolumeInfo volume, Map<String, Integer> users) {
    return new VolumeInfo(
        volume.name(),
        volume.driver(),
        volume.labels(),
        volume.options(),
        volume.anonymous(),
        volume.createdAtNanos(),
        users.getOrDefault(volume.name(), 0));
  }

  private static List<Container> users(ContainerRuntime containers, String name) {
    return containers.all().stream().filter(container -> mounts(container).contains(name)).toList();
  }

  private static List<String> mounts(Container container) {
    return container.task().getSpec().getContainer().getMountsList().stream()
        .filter(mount -> mount.getType() == Mount.Type.VOLUME)
        .map(Mount::getSource)
        .toList();
  }

  @Override
  public VolumeInfo find(String name) {
    return volumes()
        .of(name)
        .map(volume -> counted(volume, countUsers()))
        .orElseThrow(() -> ContainerErrors.noSuchVolume(name));
  }

  @Override
  public long sizeBytes(String name) {
    return volumes().sizeBytes(name);
  }

  @Override
  public VolumeInfo create(
      String name, String driver, Map<String, String> labels, Map<String, String> options) {
    boolean anonymous = name.isEmpty();
    String chosen = anonymous ? volumes().freeName() : name;
    String resolved = VolumeInfo.driverFor(driver);
    if (!resolved.equals(LOCAL) && !host.hasPlugin(InstalledPlugin.Kind.VOLUME, driver)) {
      throw ContainerErrors.noVolumeDriver(chosen, driver);
    }
    var requested =
        new VolumeInfo(chosen, resolved, labels, options, anonymous, host.nowNanos(), 0);
    volumes().check(requested);
    boolean isNew = volumes().of(chosen).isEmpty();
    VolumeInfo kept = volumes().addIfAbsent(requested);
    if (kept.equals(requested)) {
      publish("create", kept);
    }
    return isNew ? kept : counted(kept, countUsers());
  }

  private void publish(String action, VolumeInfo volume) {
    var attributes = new TreeMap<String, String>();
    attributes.put("driver", volume.driver());
    host.events().publish(LOCAL, "volume", action, volume.name(), attributes);
  }

  @Override
  public void remove(String name, boolean force) {
    if (volumes().of(name).isEmpty()) {
      if (force) {
        return;
      }
      throw ContainerErrors.noSuchVolume(name);
    }
    List<Container> users = users(host.containers(), name);
    if (!users.isEmpty()) {
      throw ContainerErrors.volumeInUse(name, users.getFirst().id());
    }
    VolumeInfo removed = find(name);
    volumes().remove(name);
    publish("destroy", removed);
  }

  @Override
  public List<String> prune(boolean all, Predicate<VolumeInfo> chosen) {
    var removed = new ArrayList<String>();
    for (VolumeInfo volume : list()) {
      if (volume.users() == 0 && (all || volume.anonymous()) && chosen.test(volume)) {
        volumes().remove(volume.name());
        publish("destroy", volume);
        removed.add(volume.name());
      }
    }
    return removed;
  }

  /** Removes the anonymous volumes of a removed container unless another container uses them. */
  void removeAnonymous(Container gone) {
    for (String name : mounts(gone)) {
      if (volumes().of(name).filter(VolumeInfo::anonymous).isPresent()
          && users(host.containers(), name).isEmpty()) {
        remove(name, false);
      }
    }
  }
}
