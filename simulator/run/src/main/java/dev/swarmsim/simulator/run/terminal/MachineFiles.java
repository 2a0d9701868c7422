package dev.swarmsim.simulator.run.terminal;

import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.container.files.FileChange;
import dev.swarmsim.simulator.container.files.FileLayer;
import dev.swarmsim.simulator.container.files.FileStore;
import dev.swarmsim.simulator.container.files.HostFiles;
import dev.swarmsim.simulator.container.files.UnixPaths;
import dev.swarmsim.simulator.container.shell.FileAccessException;
import dev.swarmsim.simulator.run.cluster.MachineAccess;
import dev.swarmsim.simulator.run.cluster.MachineSystem;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files of a machine as its shell sees them: those that containers can mount, and the {@link
 * StateFiles} of the orchestrator.
 *
 * <p>A real machine has many more, and some of them configure its daemons. So a system directory is
 * listed only in part, and any other use of it is rejected, since "no such file" would be false and
 * a write would have no effect.
 */
final class MachineFiles implements FileStore {
  /** How much the shells of one terminal may write, on all machines together. */
  static final int MAX_BYTES = 32 << 20;

  /** The quota that an entry uses besides its content. This also limits the number of entries. */
  private static final int ENTRY_BYTES = 4096;

  /** Linux's {@code PATH_MAX}. */
  private static final int MAX_PATH_LENGTH = 4096;

  private static final List<String> SYSTEM =
      List.of(
          "/bin",
          "/boot",
          "/dev",
          "/etc",
          "/lib",
          "/proc",
          "/run",
          "/sbin",
          "/sys",
          "/usr",
          "/var/lib",
          "/var/log",
          "/var/run");
  private static final String DOCKER = "/var/lib/docker";
  private static final String VOLUMES = DOCKER + "/volumes";

  private static final String CONTAINERS = DOCKER + "/containers";

  /** Directories of dockerd whose names are shown, and whose content is not simulated. */
  private static final List<String> OF_DOCKER =
      List.of(
          "buildkit",
          "containers",
          "image/overlay2",
          "network",
          "overlay2",
          "plugins",
          "runtimes",
          "tmp");

  /** The directories that always exist. */
  private static final FileLayer SKELETON =
      new FileLayer(
          Stream.concat(
                  Stream.concat(
                      SYSTEM.stream(), OF_DOCKER.stream().map(name -> DOCKER + "/" + name)),
                  Stream.of(
                      "/data",
                      "/home",
                      "/media",
                      "/mnt",
                      "/opt",
                      "/root",
                      "/srv",
                      "/tmp",
                      "/var/backups",
                      "/var/tmp",
                      VOLUMES))
              .collect(Collectors.toMap(path -> path + "/", _ -> "")));

  /** The disk quota that the machines of a terminal share. */
  static final class Quota {
    private long usedBytes;
  }

  private final SimCluster cluster;
  private final String machine;
  private final Map<String, String> home;
  private final Quota quota;
  private final HostFiles host;
  private final Optional<StateFiles> state;
  private final Optional<MachineSystem> system;

  /** The system files that have changed since the last {@link #takeNotes}. */
  private final Set<String> changed = new TreeSet<>();

  /** The generation of the host files whose home directory has received the scenario's files. */
  private int furnished = -1;

  /** The size of each entry that a shell has written. */
  private final Map<String, Long> sizes = new TreeMap<>();

  /** The paths that tools have written elsewhere, each with the reason. */
  private final Map<String, String> elsewhere = new TreeMap<>();

  MachineFiles(SimCluster cluster, String machine, Map<String, String> home, Quota quota) {
    this.cluster = cluster;
    this.machine = machine;
    this.home = home;
    this.quota = quota;
    Optional<MachineAccess> access = cluster.access(machine);
    this.host = access.map(MachineAccess::files).orElseGet(HostFiles::new);
    this.system = access.flatMap(MachineAccess::system);
    this.state =
        access
            .flatMap(MachineAccess::state)
            .map(directory -> new StateFiles(directory, cluster.infrastructure().machine(machine)));
  }

  static String isOff(String machine) {
    return "%1$s is off; type \"restart %1$s\", or choose another machine".formatted(machine);
  }

  Optional<StateFiles> state() {
    return state;
  }

  Optional<MachineSystem> system() {
    return system;
  }

  /**
   * Returns notes on the system files that have changed since the last call, if the effect of a
   * change is not simulated.
   */
  List<String> takeNotes() {
    List<String> notes = changed.isEmpty() ? List.of() : system.orElseThrow().notesOn(changed);
    changed.clear();
    return notes;
  }

  private boolean isSimulated(String path) {
    return system.filter(own -> own.simulates(path)).isPresent();
  }

  private String exported(String content) {
    return system.map(own -> own.exported(content)).orElse(content);
  }

  /** Returns the paths of the user's files and directories. Unlike a read, it changes nothing. */
  Stream<String> ownPaths() {
    FileStore files = host.store();
    Stream<String> unwritten =
        furnished == host.generation()
            ? Stream.empty()
            : home.keySet().stream().map(path -> UnixPaths.resolve(ShellLogins.HOME, path));
    return Stream.concat(
        unwritten,
        files.paths("/").stream().filter(path -> !UnixPaths.isIn(path, "/var/lib/kubelet/pods")));
  }

  /** Rejects further uses of a path whose content a tool keeps outside these files. */
  void keepElsewhere(String path, String why) {
    reserve("elsewhere " + path, ENTRY_BYTES + path.length());
    elsewhere.put(path, why);
  }

  /** Writes the scenario's files into the home directory, unless this disk has got them before. */
  void furnishHome() {
    if (furnished != host.generation()) {
      furnished = host.generation();
      furnish(host.store());
    }
  }

  /** Returns the store that has a path, or throws if that is not simulated. */
  private FileStore store(String path, boolean writes) {
    if (!cluster.infrastructure().machine(machine).powered()) {
      throw new IllegalArgumentException(isOff(machine));
    }
    FileStore files = host.store();
    furnishHome();
    if (state.filter(own -> own.contains(path)).isPresent()) {
      return state.get();
    }
    elsewhere.forEach((root, why) -> {
      if (UnixPaths.isIn(path, root)) {
        throw new IllegalArgumentException(root + ": " + why);
      }
    });
    boolean ofSystem =
        SYSTEM.stream().anyMatch(root -> UnixPaths.isIn(path, root))
            && !UnixPaths.isIn(path, VOLUMES)
            && !isSimulated(path)
            && state.filter(own -> own.isBeside(path)).isEmpty();
    if (ofSystem && (writes || !files.has(path))) {
      throw new IllegalArgumentException(
          path
              + " is not simulated; "
              + (path.matches("/etc/kubernetes.*|/var/lib/etcd.*")
                  ? "a machine has kubeadm's files only with serve --static-pods, or the key"
                      + " static-pods"
                  : "keep your own files in /root or /tmp"));
    }
    return files;
  }

  /** Prepares a new machine, or one that has been replaced. */
  private void furnish(FileStore files) {
    quota.usedBytes -= sizes.values().stream().mapToLong(Long::longValue).sum();
    sizes.clear();
    // Date the files at time 0, so that their times do not depend on when a shell first looks.
    files.apply(new FileChange(0, FileChange.Kind.WRITE, ShellLogins.HOME + "/", ""));
    home.forEach((path, text) ->
        files.apply(
            new FileChange(
                0, FileChange.Kind.WRITE, UnixPaths.resolve(ShellLogins.HOME, path), text)));
  }

  @Override
  public void apply(FileChange change) {
    FileStore files = store(change.path(), true);
    if (change.path().length() >= MAX_PATH_LENGTH) {
      throw new FileAccessException("File name too long");
    }
    long before =
        change.kind() == FileChange.Kind.APPEND ? sizes.getOrDefault(change.path(), 0L) : 0;
    long bytes = Math.max(before, ENTRY_BYTES + change.path().length()) + change.text().length();
    reserve(change.path(), change.kind() == FileChange.Kind.DELETE ? 0 : bytes);
    files.apply(change);
    if (isSimulated(change.path())) {
      changed.add(change.path());
    }
  }

  private void reserve(String path, long bytes) {
    long more = bytes - sizes.getOrDefault(path, 0L);
    if (quota.usedBytes + more > MAX_BYTES) {
      throw new FileAccessException(
          path + ": No space left on device (swarmsim keeps 32 MiB of files for all machines)");
    }
    quota.usedBytes += more;
    sizes.compute(path, (_, _) -> bytes == 0 ? null : bytes);
  }

  @Override
  public Optional<String> text(String path) {
    return path.equals("/etc/hostname")
        ? Optional.of(machine + "\n")
        : isDirectory(path) ? Optional.empty() : store(path, false).text(path).map(this::exported);
  }

  private boolean isDirectory(String path) {
    return SKELETON.has(path)
        || (path.startsWith(CONTAINERS) && containerDirectories().anyMatch((path + "/")::equals));
  }

  private Stream<String> containerDirectories() {
    return cluster.containers(machine).stream()
        .flatMap(runtime -> runtime.all().stream())
        .map(container -> CONTAINERS + "/" + container.id() + "/");
  }

  @Override
  public Optional<Gap> gap(String path) {
    return host.gap(path, Long.MAX_VALUE);
  }

  @Override
  public void mark(String path, Gap gap) {
    host.mark(path, gap, cluster.infrastructure().nowNanos());
  }

  @Override
  public boolean listsAll(String directory) {
    boolean ofSystem =
        SYSTEM.stream()
            .anyMatch(root -> UnixPaths.isIn(directory, root) || directory.equals("/var"));
    return !ofSystem
        || isSimulated(directory)
        || UnixPaths.isIn(directory, VOLUMES)
        || directory.matches(DOCKER + "(/containers|/image)?")
        || state.filter(own -> own.contains(directory) || own.isBeside(directory)).isPresent();
  }

  @Override
  public OptionalLong modifiedNanos(String path) {
    return host.store().modifiedNanos(path);
  }

  @Override
  public void modifiedNanos(String path, long timeNanos) {
    host.store().modifiedNanos(path, timeNanos);
  }

  @Override
  public boolean isFile(String path) {
    return path.equals("/etc/hostname") || (!isDirectory(path) && store(path, false).isFile(path));
  }

  @Override
  public boolean has(String root) {
    return isDirectory(root) || isFile(root) || store(root, false).has(root);
  }

  @Override
  public List<String> paths(String root) {
    // A directory that exists can be listed, even if only in part.
    boolean listed = root.endsWith("/") && isDirectory(UnixPaths.resolve("/", root));
    var paths = new TreeSet<>(store(listed ? ShellLogins.HOME : root, false).paths(root));
    paths.addAll(SKELETON.paths(root));
    if (UnixPaths.isIn(CONTAINERS, root) || root.equals(CONTAINERS + "/")) {
      containerDirectories().forEach(paths::add);
    }
    if (root.equals("/etc/")) {
      paths.add("/etc/hostname");
    }
    state.ifPresent(own -> paths.addAll(own.paths(root)));
    if (state.filter(own -> own.contains(root)).isPresent()) {
      paths.addAll(host.store().paths(root));
    }
    return List.copyOf(paths);
  }

  @Override
  public SortedMap<String, String> snapshot(String root) {
    SortedMap<String, String> entries = moving(root);
    entries.replaceAll((_, content) -> exported(content));
    return entries;
  }

  @Override
  public SortedMap<String, String> moving(String root) {
    if (!UnixPaths.isIn(root, VOLUMES)
        && SYSTEM.stream().anyMatch(directory -> UnixPaths.isIn(directory, root))) {
      throw new IllegalArgumentException(root + " has system files, which are not simulated");
    }
    return root.equals("/etc/hostname")
        ? new TreeMap<>(Map.of(root, machine + "\n"))
        : store(root, false).snapshot(root);
  }
}
