package dev.swarmsim.simulator.run.terminal;

import dev.swarmsim.simulator.container.files.FileChange;
import dev.swarmsim.simulator.container.files.FileLayer;
import dev.swarmsim.simulator.container.files.FileStore;
import dev.swarmsim.simulator.container.files.UnixPaths;
import dev.swarmsim.simulator.machine.SimMachine;
import dev.swarmsim.simulator.run.cluster.StateDirectory;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Shows a {@link StateDirectory} as files, so that {@code cp}, {@code tar} and {@code rm} can
 * trigger the faults {@code backup} and {@code restore}.
 *
 * <p>A copied file holds only the name of its backup. Changes are collected while a program runs,
 * and count only if they remove or restore the whole directory.
 */
final class StateFiles implements FileStore {
  private static final String CONTENT = StateDirectory.CONTENT;

  private static final String RESTORED =
      "swarmsim: unlike in Docker, a restored manager never rejoins other managers";
  private static final String AFTER_RESTORE =
      "after its start, unless it has autolock, type: docker swarm init --force-new-cluster";

  /** Each backup holds a Raft log, so only this many names are used for a machine. */
  private static final int MAX_BACKUPS = 50;

  private final StateDirectory directory;
  private final SimMachine hardware;
  private Optional<TerminalMachine> user = Optional.empty();
  private Optional<FileLayer> changed = Optional.empty();
  private Optional<String> backup = Optional.empty();
  private int backups;

  /** Whether the directory itself has been removed. A daemon that starts creates it again. */
  private boolean removed;

  StateFiles(StateDirectory directory, SimMachine hardware) {
    this.directory = directory;
    this.hardware = hardware;
  }

  /** Returns whether a path is the directory, in it, or the parent that leads to it. */
  boolean contains(String path) {
    return UnixPaths.isIn(path, directory.path())
        || UnixPaths.resolve(directory.path(), "..").equals(path);
  }

  /** Returns whether a path is in a sibling such as {@code swarm.old}, an ordinary directory. */
  boolean isBeside(String path) {
    return path.startsWith(directory.path()) && !contains(path);
  }

  /** Called before a program of the shell runs that may use the directory. */
  void begin(TerminalMachine machine) {
    user = Optional.of(machine);
  }

  /** Applies or rejects the changes of a program that has ended. */
  void commit() {
    Optional<SortedMap<String, String>> files =
        changed.map(layer -> layer.snapshot(directory.path()));
    TerminalMachine machine = user.orElseThrow();
    abandon();
    if (files.isEmpty()) {
      return;
    }
    boolean removes = files.get().isEmpty();
    files.get().keySet().removeIf(path -> path.endsWith("/"));
    Set<String> contents = new TreeSet<>(files.get().values());
    Optional<String> copy =
        StateDirectory.backupIn(contents.size() == 1 ? contents.iterator().next() : "");
    if (files.get().keySet().equals(current("").keySet())
        && contents.stream().allMatch(text -> text.equals(CONTENT + ".\n"))) {
      removed = removes;
      return;
    } else if (hardware.hasProcess()) {
      throw new IllegalArgumentException(
          directory.path()
              + " is unchanged, because Docker is running; first type: systemctl stop docker");
    } else if (contents.isEmpty()) {
      directory.remove();
      removed = removes;
    } else if (copy.isPresent() && directory.files().isEmpty() && isWhole(files.get().keySet())) {
      inject(machine, "restore", copy.get());
      if (directory.isOutdated()) {
        machine
            .line()
            .write(
                machine.cluster().infrastructure().withAdvice(RESTORED, AFTER_RESTORE) + "\n",
                true);
      }
    } else if (directory.files().isEmpty()) {
      throw new IllegalArgumentException(
          "%s stays empty, because that is no whole copy of it. A copy has exactly %s"
              .formatted(directory.path(), String.join(", ", directory.filesOfBackup())));
    } else {
      throw new IllegalArgumentException(
          directory.path()
              + " is unchanged. Only two changes are simulated: removing all of it, and then"
              + " putting a whole copy in its place");
    }
  }

  /** Forgets the changes of a program. */
  void abandon() {
    user = Optional.empty();
    changed = Optional.empty();
    backup = Optional.empty();
  }

  private boolean isWhole(Set<String> paths) {
    return paths.equals(
        directory.filesOfBackup().stream()
            .map(name -> directory.path() + "/" + name)
            .collect(Collectors.toSet()));
  }

  private static void inject(TerminalMachine machine, String fault, String name) {
    machine.line().usedShell();
    machine
        .terminal()
        .inject(machine.line(), "{%s: %s, name: %s}".formatted(fault, machine.name(), name), false)
        .ifPresent(error -> {
          throw new IllegalArgumentException(error);
        });
  }

  private SortedMap<String, String> current(String content) {
    var files = new TreeMap<String, String>();
    directory.files().forEach(name -> files.put(directory.path() + "/" + name, content));
    return files;
  }

  private FileLayer layer(String content) {
    SortedMap<String, String> files = current(content);
    removed &= files.isEmpty() && !hardware.hasProcess();
    files.put(UnixPaths.resolve(directory.path(), "..") + "/", "");
    if (!removed) {
      files.put(directory.path() + "/", "");
    }
    return new FileLayer(files);
  }

  private FileLayer view() {
    return changed.orElseGet(() -> layer(CONTENT + ".\n"));
  }

  private TerminalMachine requireProgram(String path) {
    if (user.isEmpty() || !UnixPaths.isIn(path, directory.path())) {
      throw new IllegalArgumentException(
          "of %s, only %s is simulated, for cp, mv, rm, scp and tar"
              .formatted(UnixPaths.resolve(directory.path(), ".."), directory.path()));
    }
    return user.get();
  }

  @Override
  public void apply(FileChange change) {
    requireProgram(change.path());
    changed = Optional.of(view());
    changed.get().apply(change);
  }

  @Override
  public SortedMap<String, String> snapshot(String root) {
    TerminalMachine machine = requireProgram(root);
    if (backup.isEmpty() && !directory.files().isEmpty()) {
      if (backups == MAX_BACKUPS) {
        throw new IllegalArgumentException(
            "swarmsim keeps " + MAX_BACKUPS + " copies of a machine's state");
      }
      String name = machine.name() + "-" + (backups + 1);
      inject(machine, "backup", name);
      directory.keptInFiles(name);
      backups++;
      backup = Optional.of(name);
    }
    return layer(CONTENT + ". It belongs to the backup " + backup.orElse("") + ".\n")
        .snapshot(root);
  }

  @Override
  public Optional<String> text(String path) {
    if (user.isEmpty() && isFile(path)) {
      throw new IllegalArgumentException("the content of " + path + " is not simulated");
    }
    return view().text(path);
  }

  @Override
  public boolean isFile(String path) {
    return view().isFile(path);
  }

  @Override
  public boolean has(String root) {
    return view().has(root);
  }

  @Override
  public List<String> paths(String root) {
    return view().paths(root);
  }
}
