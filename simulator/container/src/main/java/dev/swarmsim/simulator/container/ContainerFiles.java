package dev.swarmsim.simulator.container;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.Mount;
import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.base.archive.FileTrees;
import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.container.files.FileChange;
import dev.swarmsim.simulator.container.files.FileLayer;
import dev.swarmsim.simulator.container.files.HostFiles;
import dev.swarmsim.simulator.container.files.ImageFiles;
import dev.swarmsim.simulator.container.files.MountTable;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.image.Image;
import dev.swarmsim.simulator.engine.image.ImageConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The files of a container as its daemon and its server see them, whether or not it runs. */
public final class ContainerFiles {
  private final Processes processes;
  private final ContainerHost host;
  private final Image image;
  private final MountTable mounts;

  ContainerFiles(Processes processes, ContainerHost host, Image image) {
    this.processes = processes;
    this.host = host;
    this.image = image;
    this.mounts = ProcessContexts.mounts(processes.container());
  }

  /** Returns all files, including those in mounts. */
  public SortedMap<String, String> all() {
    return processes.container().state().alive()
        ? new TreeMap<>(processes.files())
        : mounts.mountOver(processes.restingFiles(), host.files());
  }

  /**
   * Returns the root file system: where a mount, secret or generated file covers it, the image's
   * files.
   */
  public SortedMap<String, String> root() {
    Set<String> injected = processes.injectedFiles().keySet();
    Predicate<String> covered = path -> mounts.isMounted(path) || injected.contains(path);
    var files = new TreeMap<>(all());
    files.keySet().removeIf(covered);
    image.files().keySet().stream()
        .filter(covered)
        .forEach(path -> files.put(path, image.files().get(path)));
    return files;
  }

  /**
   * Writes and removes files.
   *
   * @throws EngineException if a path is read-only; then nothing changes
   */
  public void write(SortedMap<String, String> written, List<String> removed) {
    var changes = new ArrayList<FileChange>();
    written.forEach((path, text) ->
        changes.add(new FileChange(host.nowNanos(), FileChange.Kind.WRITE, path, text)));
    removed.forEach(
        path -> changes.add(new FileChange(host.nowNanos(), FileChange.Kind.DELETE, path, "")));
    for (FileChange change : changes) {
      if (mounts.isReadOnly(change.path())) {
        throw new EngineException(
            403,
            (mounts.isMounted(change.path()) ? "mounted volume" : "container rootfs")
                + " is marked read-only");
      }
    }
    if (processes.container().state().alive()) {
      processes.filesChanged(changes);
    } else {
      var files = new FileLayer(processes.restingFiles());
      changes.forEach(files::apply);
      changes.forEach(this::writeToHost);
      processes.restingFiles(files.snapshot("/"));
    }
  }

  /** Copies the image's files into the empty volumes that are mounted over them. */
  void populateVolumes() {
    for (Mount mount : processes.container().task().getSpec().getContainer().getMountsList()) {
      if (mount.getType() == Mount.Type.VOLUME
          && !mount.getVolume().getNoCopy()
          && host.files().isEmpty(HostFiles.volumePath(mount.getSource()))) {
        FileTrees.below(image.files(), FileTrees.resolve("/", mount.getTarget()))
            .forEach((path, text) ->
                writeToHost(new FileChange(host.nowNanos(), FileChange.Kind.WRITE, path, text)));
      }
    }
  }

  private void writeToHost(FileChange change) {
    mounts
        .toHost(change.path())
        .ifPresent(path -> host.files().apply(change.withPath(path), _ -> {}));
  }

  /** Returns whether a command names a text file, directly or on the {@code PATH}. */
  public boolean hasScript(String command, String workingDirectory) {
    ContainerSpec spec = processes.program().configured();
    String directories =
        command.contains("/")
            ? FileTrees.resolve(spec.getDir(), workingDirectory)
            : ImageConfig.of(spec).withDefaultPath().environment().get("PATH");
    SortedMap<String, String> files = all();
    return Stream.of(directories.split(":", -1))
        .map(directory -> files.get(FileTrees.resolve(directory, command)))
        .anyMatch(content -> content != null && FileContent.isText(content));
  }

  /** Returns whether only the real image or its server may have files at or below a path. */
  public boolean isUnknown(String path) {
    SortedMap<String, String> files = all();
    if (files.containsKey(path)
        || FileTrees.below(files, path).keySet().stream().anyMatch(entry -> !entry.endsWith("/"))) {
      return false;
    }
    var system = new ContainerSystem(processes, 0, false);
    if (system
        .gap(path, host.nowNanos())
        .filter(gap -> gap.isAtLeast(Gap.Effect.SKIPS))
        .isPresent()) {
      return true;
    }
    ImageFiles listed = system.imageFiles();
    boolean directory =
        FileTrees.isDirectory(files, path) || (listed.has(path) && !listed.isFile(path));
    String inside = directory ? FileTrees.asDirectory(path) + "*" : path;
    if (!mounts.isMounted(path) && listed.listsAll(FileTrees.parent(inside))) {
      return !listed.paths(directory ? path + "/" : path).stream().allMatch((path + "/")::equals)
          && !processes.wasDeleted(path, host.nowNanos());
    }
    return !ProgramRules.knowsFile(inside, mounts, processes.program());
  }

  /**
   * Returns the gap of a script that has not run in full, and may have written any of its files.
   */
  public Optional<Gap> gap() {
    return processes.undone().ofOwnFiles().filter(gap -> gap.isAtLeast(Gap.Effect.SKIPS));
  }
}
