package dev.swarmsim.simulator.kube.kubeadm;

import dev.swarmsim.kubernetes.api.Timers;
import dev.swarmsim.kubernetes.kubelet.StaticManifest;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.object.TreeJson;
import dev.swarmsim.simulator.container.files.FileChange;
import dev.swarmsim.simulator.kubectl.text.ManifestYaml;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The static pods in a directory, as one kubelet reads them ({@code pkg/kubelet/config/file.go}).
 *
 * <p>It reads a file as soon as the file changes, and scans the whole directory every 20 s. Only
 * the scan drops the pod of a broken file, and lets the last of several files with one pod name
 * win.
 */
public final class ManifestDirectory implements Consumer<FileChange> {
  private static final long SCAN_NANOS = 20 * Times.SECOND;

  /** The delay before a changed file is read, which lets a program finish its write. */
  private static final long EVENT_NANOS = 50 * Times.MILLISECOND;

  /** A node has no room for more pods. */
  private static final int MAX_FILES = 110;

  private final KubeadmFiles files;
  private final String directory;
  private final Timers timers;
  private final ProgramLog journal;
  private final long startNanos;

  /** By namespace and name. */
  private final Map<String, Tree> pods = new TreeMap<>();

  /** By path, the namespace and name of the pod that each file had when it was last read. */
  private final Map<String, String> keys = new TreeMap<>();

  /** The files that wait to be read, each with whether it was removed meanwhile. */
  private final Map<String, Boolean> changed = new LinkedHashMap<>();

  private Consumer<Collection<Tree>> receiver = _ -> {};
  private boolean scanDue;

  /** Reads the directory. The caller passes on the changes of the machine's files. */
  public ManifestDirectory(
      KubeadmFiles files, String directory, Timers timers, ProgramLog journal) {
    this.files = files;
    this.directory = directory;
    this.timers = timers;
    this.journal = journal;
    this.startNanos = timers.monotonicNanos();
    scan();
  }

  public Collection<Tree> pods() {
    return List.copyOf(pods.values());
  }

  /** Sets the receiver of all pods, which is called when they may have changed. */
  public void onChange(Consumer<Collection<Tree>> listener) {
    receiver = listener;
  }

  /** Returns whether a kubelet that watches a directory reads the file at a path. */
  public static boolean isManifest(String directory, String path) {
    return path.startsWith(directory + "/")
        && path.substring(directory.length() + 1).matches("[^./][^/]*");
  }

  /** Returns the paths of the files that a kubelet reads, in the order of reading. */
  public static List<String> manifestsIn(KubeadmFiles files, String directory) {
    return files.host().store().paths(directory).stream()
        .filter(path -> isManifest(directory, path))
        .limit(MAX_FILES)
        .toList();
  }

  /**
   * Returns the pod in a file.
   *
   * @throws IllegalArgumentException with the kubelet's message
   */
  public static Tree read(KubeadmFiles files, String path) {
    String text =
        files
            .read(path)
            .orElseThrow(
                () -> new IllegalArgumentException("open " + path + ": no such file or directory"));
    Object document;
    try {
      // A kubelet reads only the first document.
      document = ManifestYaml.read(text.replaceFirst("(?s)(?<=\\nkind:)(.*?)\\n---.*", "$1\n"));
    } catch (IllegalArgumentException malformed) {
      throw StaticManifest.malformed(path, malformed.getMessage());
    }
    return StaticManifest.read(document, files.machine(), path);
  }

  @Override
  public void accept(FileChange change) {
    if (isManifest(directory, change.path()) && changed.size() < MAX_FILES) {
      if (changed.isEmpty()) {
        timers.after(EVENT_NANOS, this::readChanged);
      }
      changed.merge(change.path(), change.kind() == FileChange.Kind.DELETE, Boolean::logicalOr);
    }
  }

  private void readChanged() {
    var events = new LinkedHashMap<>(changed);
    changed.clear();
    events.forEach((path, removed) -> {
      if (removed) {
        Optional.ofNullable(keys.remove(path)).ifPresent(pods::remove);
        receiver.accept(pods());
      }
    });
    for (String path : events.keySet()) {
      try {
        if (files.read(path).isPresent()) {
          add(path);
        }
      } catch (IllegalArgumentException invalid) {
        String error = "can't process config file \"%s\": %s".formatted(path, invalid.getMessage());
        journal.klog(
            'E', "file.go:108", "\"Unable to process watch event\" err=" + TreeJson.of(error));
      }
    }
    receiver.accept(pods());
    scanLater();
  }

  private void add(String path) {
    Tree pod = read(files, path);
    keys.put(path, pod.key());
    pods.put(pod.key(), pod);
  }

  /** Schedules the next scan. Only a change does that: other scans would find nothing new. */
  private void scanLater() {
    if (!scanDue) {
      scanDue = true;
      timers.after(
          SCAN_NANOS - (timers.monotonicNanos() - startNanos) % SCAN_NANOS,
          () -> {
            scanDue = false;
            scan();
            receiver.accept(pods());
          });
    }
  }

  private void scan() {
    pods.clear();
    keys.clear();
    if (!files.host().store().has(directory)) {
      journal.klog(
          'E',
          "file.go:104",
          "\"Unable to read config path\" err=\"path does not exist, ignoring\" path="
              + TreeJson.of(directory));
    }
    for (String path : manifestsIn(files, directory)) {
      try {
        add(path);
      } catch (IllegalArgumentException invalid) {
        journal.klog(
            'E',
            "file.go:187",
            "\"Could not process manifest file\" err=%s path=%s"
                .formatted(TreeJson.of(invalid.getMessage()), TreeJson.of(path)));
      }
    }
  }
}
