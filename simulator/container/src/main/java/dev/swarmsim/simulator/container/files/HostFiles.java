package dev.swarmsim.simulator.container.files;

import dev.swarmsim.simulator.base.archive.FileTrees;
import dev.swarmsim.simulator.base.gap.Gap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** The files of a machine that containers can mount. Writes are durable immediately. */
public final class HostFiles {
  private final FileLayer files = new FileLayer(Map.of());
  private final List<Consumer<FileChange>> watchers = new ArrayList<>();

  private final SortedMap<String, Remote> remotes = new TreeMap<>();

  /** The directories of all volumes. They are kept apart, since a volume without entries is new. */
  private final FileLayer volumes = new FileLayer(Map.of());

  /**
   * The paths at and below which a real machine has more, with the gaps in the order of gravity.
   */
  private final SortedMap<String, List<Mark>> marks = new TreeMap<>();

  /** The directories that were created when no container ran that could have written into them. */
  private final Set<String> fresh = new TreeSet<>();

  private final Runnable onChange;
  private int generation;

  /** Creates files that no observer of the world reads directly, such as those of a server. */
  public HostFiles() {
    this(() -> {});
  }

  /** Creates files that report each change, without counting as {@linkplain #isWatched watched}. */
  public HostFiles(Runnable onChange) {
    this.onChange = onChange;
  }

  private record Mark(Gap gap, long sinceNanos) {}

  /**
   * A directory whose files are on a server. It receives the changes by the server's other clients.
   */
  private final class Remote implements Consumer<FileChange> {
    private final String mountPoint;
    private final HostFiles server;
    private final String export;

    Remote(String mountPoint, HostFiles server, String export) {
      this.mountPoint = mountPoint;
      this.server = server;
      this.export = export;
    }

    String onServer(String path) {
      return UnixPaths.rebase(path, mountPoint, export);
    }

    String onClient(String path) {
      return UnixPaths.rebase(path, export, mountPoint);
    }

    @Override
    public void accept(FileChange change) {
      if (UnixPaths.isIn(change.path(), export)) {
        notifyWatchers(change.withPath(onClient(change.path())), this);
      }
    }
  }

  /** Mounts a directory of a server, until {@link #removeAll} removes the mount point. */
  public void mount(String mountPoint, HostFiles server, String export) {
    var remote = new Remote(mountPoint, server, export);
    remotes.put(mountPoint, remote);
    server.watch(remote);
    onChange.run();
  }

  /** Returns whether a directory of a server is mounted at a path. */
  public boolean isMountPoint(String path) {
    return remotes.containsKey(path);
  }

  /** Returns whether a directory of a server is mounted. */
  public boolean hasMounts() {
    return !remotes.isEmpty();
  }

  private Optional<Remote> remoteOf(String path) {
    return remotes.values().stream()
        .filter(remote -> UnixPaths.isIn(path, remote.mountPoint))
        .findFirst();
  }

  /** Returns the directory in which the local driver stores a volume. */
  public static String volumePath(String name) {
    return "/var/lib/docker/volumes/" + name + "/_data";
  }

  /** Shows the directory of a volume to the machine's shell, until {@link #removeAll}. */
  public void addVolume(String name) {
    volumes.apply(new FileChange(0, FileChange.Kind.WRITE, volumePath(name) + "/", ""));
    onChange.run();
  }

  /** Records that a program which has not run may have written at or below a path. */
  public void mark(String path, Gap gap, long nowNanos) {
    Optional<Remote> remote = remoteOf(path);
    if (remote.isPresent()) {
      remote.get().server.mark(remote.get().onServer(path), gap, nowNanos);
      return;
    }
    fresh.removeIf(directory -> UnixPaths.isIn(directory, path));
    List<Mark> known = marks.computeIfAbsent(path, _ -> new ArrayList<>());
    if (known.isEmpty() || !known.getLast().gap().isAtLeast(gap.effect())) {
      known.add(new Mark(gap, nowNanos));
    }
  }

  /** Returns the gravest gap of a path at a time, so that a script's past does not change. */
  public Optional<Gap> gap(String path, long atNanos) {
    Optional<Remote> remote = remoteOf(path);
    if (remote.isPresent()) {
      return remote.get().server.gap(remote.get().onServer(path), atNanos);
    }
    Optional<Gap> gravest = Optional.empty();
    for (String at = path; !marks.isEmpty() && !at.equals("/"); at = FileTrees.parent(at)) {
      for (Mark mark : marks.getOrDefault(at, List.of())) {
        gravest = mark.sinceNanos() <= atNanos ? mark.gap().after(gravest) : gravest;
      }
      if (fresh.contains(at)) {
        break;
      }
    }
    return gravest;
  }

  /** Subscribes a running container to all later changes. */
  public void watch(Consumer<FileChange> watcher) {
    watchers.add(watcher);
  }

  /** Returns whether a container or a client has these files mounted. */
  public boolean isWatched() {
    return !watchers.isEmpty();
  }

  public void unwatch(Consumer<FileChange> watcher) {
    watchers.remove(watcher);
  }

  /** Applies a change and notifies all watchers except the one that made it. */
  public void apply(FileChange change, Consumer<FileChange> author) {
    remoteOf(change.path())
        .ifPresentOrElse(
            remote -> remote.server.apply(change.withPath(remote.onServer(change.path())), remote),
            () -> files.apply(change));
    if (!marks.isEmpty()) {
      unmark(change);
    }
    notifyWatchers(change, author);
  }

  /**
   * A mark ends with the content of its file, and does not reach a directory that is made later.
   */
  private void unmark(FileChange change) {
    String path = UnixPaths.resolve("/", change.path());
    boolean isDirectory = change.path().endsWith("/");
    if (change.kind() == FileChange.Kind.DELETE) {
      marks.remove(path);
      fresh.remove(path);
    } else if (change.kind() == FileChange.Kind.WRITE && !isDirectory) {
      marks.remove(path);
    } else if (isDirectory && !isWatched()) {
      fresh.add(path);
    }
  }

  private void notifyWatchers(FileChange change, Consumer<FileChange> author) {
    onChange.run();
    for (Consumer<FileChange> watcher : watchers) {
      if (!watcher.equals(author)) {
        watcher.accept(change);
      }
    }
  }

  /** Returns these files as a shell on the machine uses them. All watchers see its changes. */
  public FileStore store() {
    return new FileStore() {
      @Override
      public void apply(FileChange change) {
        HostFiles.this.apply(change, _ -> {});
      }

      private FileStore at(String path) {
        return remoteOf(path).isPresent() ? new FileLayer(snapshot(path)) : files;
      }

      @Override
      public Optional<String> text(String path) {
        return at(path).text(path);
      }

      @Override
      public boolean isFile(String path) {
        return at(path).isFile(path);
      }

      @Override
      public boolean has(String root) {
        return at(root).has(root) || volumes.has(root);
      }

      @Override
      public List<String> paths(String root) {
        var paths = new TreeSet<>(at(root).paths(root));
        paths.addAll(volumes.paths(root));
        return List.copyOf(paths);
      }

      @Override
      public SortedMap<String, String> snapshot(String root) {
        SortedMap<String, String> entries = HostFiles.this.snapshot(root);
        entries.putAll(volumes.snapshot(root));
        return entries;
      }

      @Override
      public OptionalLong modifiedNanos(String path) {
        return remoteOf(path)
            .map(remote -> remote.server.store().modifiedNanos(remote.onServer(path)))
            .orElseGet(() -> files.modifiedNanos(path));
      }

      @Override
      public void modifiedNanos(String path, long timeNanos) {
        files.modifiedNanos(path, timeNanos);
      }
    };
  }

  /** Returns the total size of the files in a directory tree, without those on a server. */
  public long sizeBytes(String root) {
    return FileTrees.sizeBytes(files.snapshot(root));
  }

  public boolean isEmpty(String root) {
    return remoteOf(root)
        .map(remote -> remote.server.isEmpty(remote.onServer(root)))
        .orElseGet(() -> files.paths(root).isEmpty());
  }

  /** Deletes a directory tree that no container mounts. Files on a server stay there. */
  public void removeAll(String root) {
    generation += root.equals("/") ? 1 : 0;
    onChange.run();
    files.removeAll(root);
    volumes.removeAll(root);
    marks.keySet().removeIf(path -> UnixPaths.isIn(path, root));
    fresh.removeIf(path -> UnixPaths.isIn(path, root));
    for (Remote remote : List.copyOf(remotes.values())) {
      if (UnixPaths.isIn(remote.mountPoint, root)) {
        remote.server.unwatch(remotes.remove(remote.mountPoint));
      }
    }
  }

  /** Returns how often all files have been removed, as for a new machine. */
  public int generation() {
    return generation;
  }

  /** Returns the contents of the files in a directory tree, by path. */
  public SortedMap<String, String> snapshot(String root) {
    Optional<Remote> remote = remoteOf(root);
    if (remote.isEmpty()) {
      return files.snapshot(root);
    }
    var mounted = new TreeMap<String, String>();
    remote
        .get()
        .server
        .snapshot(remote.get().onServer(root))
        .forEach((path, text) -> mounted.put(remote.get().onClient(path), text));
    return mounted;
  }
}
