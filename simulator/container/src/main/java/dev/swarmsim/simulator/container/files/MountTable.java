package dev.swarmsim.simulator.container.files;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.Mount;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Maps the paths of a container to those of its machine. The deepest mount point of a path applies.
 */
public final class MountTable {
  /** A writable root file system without mounts. */
  public static final MountTable NONE = of(ContainerSpec.getDefaultInstance());

  /**
   * One mount.
   *
   * @param source the path on the machine; empty if the files last only while the container runs,
   *     as in a tmpfs or the anonymous volume of a task
   */
  private record Entry(
      String target, Optional<String> source, boolean readOnly, boolean bind, boolean copies) {}

  /** Deepest first. */
  private final List<Entry> entries;

  private final boolean readOnlyRoot;

  private MountTable(List<Entry> entries, boolean readOnlyRoot) {
    this.entries = entries;
    this.readOnlyRoot = readOnlyRoot;
  }

  /** Returns the mounts of a container. */
  public static MountTable of(ContainerSpec spec) {
    return new MountTable(
        spec.getMountsList().stream()
            .map(MountTable::entry)
            .sorted(Comparator.comparing(Entry::target).reversed())
            .toList(),
        spec.getReadOnly());
  }

  private static Entry entry(Mount mount) {
    Optional<String> source = Optional.empty();
    if (mount.getType() == Mount.Type.BIND) {
      source = Optional.of(UnixPaths.resolve("/", mount.getSource()));
    } else if (mount.getType() == Mount.Type.VOLUME && !mount.getSource().isEmpty()) {
      source = Optional.of(HostFiles.volumePath(mount.getSource()));
    }
    return new Entry(
        UnixPaths.resolve("/", mount.getTarget()),
        source,
        mount.getReadOnly(),
        mount.getType() == Mount.Type.BIND,
        mount.getType() == Mount.Type.VOLUME && !mount.getVolume().getNoCopy());
  }

  private Optional<Entry> mountOf(String path) {
    return entries.stream().filter(entry -> UnixPaths.isIn(path, entry.target())).findFirst();
  }

  /** Returns whether the container mounts any of the machine's files. */
  public boolean sharesFiles() {
    return entries.stream().anyMatch(entry -> entry.source().isPresent());
  }

  /** Returns the mount points whose files are the machine's. */
  public List<String> sharedTargets() {
    return entries.stream().filter(entry -> entry.source().isPresent()).map(Entry::target).toList();
  }

  /** Returns whether a path is in a volume that gets the image's files if it is empty. */
  public boolean copiesImage(String path) {
    return mountOf(path).filter(Entry::copies).isPresent();
  }

  /** Returns whether a path is in a mount rather than in the root file system. */
  public boolean isMounted(String path) {
    return mountOf(path).isPresent();
  }

  /** Returns whether a path is in a volume or tmpfs, all of whose files are simulated. */
  public boolean startsEmpty(String path) {
    return mountOf(path).filter(entry -> !entry.bind()).isPresent();
  }

  /** Returns whether a path is the target of a mount. */
  public boolean isMountPoint(String path) {
    return entries.stream().map(Entry::target).anyMatch(UnixPaths.resolve("/", path)::equals);
  }

  /**
   * Returns whether writes to a path fail. {@code /dev} and {@code /proc} are not part of the root
   * file system.
   */
  public boolean isReadOnly(String path) {
    return mountOf(path)
        .map(Entry::readOnly)
        .orElse(readOnlyRoot && !UnixPaths.isIn(path, "/dev") && !UnixPaths.isIn(path, "/proc"));
  }

  /** Returns the machine's path for a container path; empty if it is private to the container. */
  public Optional<String> toHost(String path) {
    return mountOf(path)
        .flatMap(
            entry -> entry.source().map(source -> UnixPaths.rebase(path, entry.target(), source)));
  }

  /** Returns the paths at which the container sees a path of the machine. */
  public List<String> toContainer(String hostPath) {
    var paths = new ArrayList<String>();
    for (Entry entry : entries) {
      String source = entry.source().orElse(null);
      if (source != null && UnixPaths.isIn(hostPath, source)) {
        String path = UnixPaths.rebase(hostPath, source, entry.target());
        if (mountOf(path).orElseThrow().equals(entry)) {
          paths.add(path);
        }
      }
    }
    return paths;
  }

  /**
   * Returns a root file system with the current content of each mount in place of what it hides.
   */
  public SortedMap<String, String> mountOver(Map<String, String> root, HostFiles host) {
    var files = new TreeMap<>(root);
    for (Entry entry : entries.reversed()) {
      files.keySet().removeIf(path -> UnixPaths.isIn(path, entry.target()));
      if (entry.source().isPresent()) {
        String source = entry.source().get();
        host.snapshot(source)
            .forEach(
                (path, text) -> files.put(UnixPaths.rebase(path, source, entry.target()), text));
      }
      if (!files.containsKey(entry.target())) {
        files.put(UnixPaths.asDirectory(entry.target()), "");
      }
    }
    return files;
  }

  /** Returns the lines of {@code mount} for these mounts, with a made-up device. */
  public String describe() {
    return entries.reversed().stream()
        .map(entry ->
            "/dev/sda1 on %s type ext4 (%s,relatime)\n"
                .formatted(entry.target(), entry.readOnly() ? "ro" : "rw"))
        .collect(Collectors.joining());
  }
}
