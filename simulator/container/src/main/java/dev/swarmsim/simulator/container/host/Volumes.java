package dev.swarmsim.simulator.container.host;

import dev.swarmsim.scheduler.model.Mount;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.container.files.HostFiles;
import dev.swarmsim.simulator.engine.VolumeInfo;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** The volumes of one machine, by name. */
public final class Volumes {
  private final TreeMap<String, VolumeInfo> byName = new TreeMap<>();
  private final RandomGenerator names;
  private final HostFiles files;
  private HostFiles exports = new HostFiles();

  /**
   * Creates an empty set of volumes.
   *
   * @param names random stream for the names of anonymous volumes
   */
  public Volumes(RandomGenerator names, HostFiles files) {
    this.files = files;
    this.names = names;
  }

  /** Generates a name of 64 hexadecimal digits for an anonymous volume. */
  public String freeName() {
    return "%016x%016x%016x%016x"
        .formatted(names.nextLong(), names.nextLong(), names.nextLong(), names.nextLong());
  }

  /** Returns all volumes, sorted by name, without usage counts. */
  public List<VolumeInfo> all() {
    return List.copyOf(byName.values());
  }

  /** Returns the volume with this name. */
  public Optional<VolumeInfo> of(String name) {
    return Optional.ofNullable(byName.get(name));
  }

  /** Adds a volume unless its name exists, and returns the stored volume. */
  public VolumeInfo addIfAbsent(VolumeInfo volume) {
    if (byName.putIfAbsent(volume.name(), volume) == null) {
      files.addVolume(volume.name());
      NfsExport.of(volume)
          .ifPresent(
              export -> files.mount(HostFiles.volumePath(volume.name()), exports, export.path()));
    }
    return byName.get(volume.name());
  }

  /** Sets the files of all NFS servers, which the machines of a world share. */
  public void shareExports(HostFiles all) {
    exports = all;
  }

  /** Returns whether one of the volumes is on an NFS server. */
  public boolean hasExports() {
    return files.hasMounts();
  }

  /** Creates the volume of a mount from the mount's options, unless it exists. */
  public void mounted(Mount mount, long nowNanos) {
    var _ = addIfAbsent(volumeOf(mount, nowNanos));
  }

  private static VolumeInfo volumeOf(Mount mount, long nowNanos) {
    Mount.VolumeOptions options = mount.getVolume();
    return new VolumeInfo(
        mount.getSource(),
        VolumeInfo.driverFor(options.getDriver().getName()),
        options.getLabelsMap(),
        options.getDriver().getOptionsMap(),
        false,
        nowNanos,
        0);
  }

  /**
   * Checks a volume unless its name exists, in which case its options are ignored.
   *
   * @throws EngineException if the local driver would not create it
   */
  public void check(VolumeInfo volume) {
    if (volume.driver().equals("local") && !byName.containsKey(volume.name())) {
      LocalVolumeRules.check(volume);
    }
  }

  /** Like {@link #check(VolumeInfo)}, for each volume of a task. */
  public void check(Task task) {
    for (Mount mount : task.getSpec().getContainer().getMountsList()) {
      if (mount.getType() == Mount.Type.VOLUME) {
        // An anonymous volume gets its name later; this one appears only in an error.
        String name = mount.getSource().isEmpty() ? task.getId() : mount.getSource();
        check(volumeOf(mount.toBuilder().setSource(name).build(), 0));
      }
    }
  }

  /** Returns the size of the files in a volume. */
  public long sizeBytes(String name) {
    return files.sizeBytes(HostFiles.volumePath(name));
  }

  /** Removes a volume and its files. */
  public void remove(String name) {
    byName.remove(name);
    files.removeAll(HostFiles.volumePath(name));
  }

  /** Removes all volumes when the machine is replaced. */
  public void wipe() {
    byName.clear();
  }
}
