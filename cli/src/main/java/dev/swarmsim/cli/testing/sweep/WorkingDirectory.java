package dev.swarmsim.cli.testing.sweep;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Working directory of the program: a copy of its project for each job, and notes on the rest. */
final class WorkingDirectory implements AutoCloseable {
  private static final int MAX_LISTED_PATHS = 10;

  /** Every sweep begins with at least three runs without faults. */
  private static final int RUN_WITH_EMPTY_PLACEHOLDERS = 3;

  private static final List<Path> GENERAL =
      Stream.of("/tmp", System.getProperty("java.io.tmpdir"), System.getProperty("user.home"))
          .map(general -> FileSnapshot.realPath(Path.of(general)))
          .toList();

  /** A run has used a placeholder, so its result is void. */
  static final class IncompleteCopyException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private IncompleteCopyException(Set<Path> missed) {
      super("starting again, with a copy of what the program also uses or lists: " + list(missed));
    }
  }

  private final Path directory;
  private final ProjectFiles files;
  private final List<Path> used;
  private final FileSnapshot snapshot = new FileSnapshot();
  private final Set<Path> missed = new ConcurrentSkipListSet<>();
  private final AtomicInteger runs = new AtomicInteger();
  private volatile boolean listedAllParents;

  /** The copied directories by each of their spellings, the longest first. */
  private final Map<String, Path> spellings = new TreeMap<>(Comparator.reverseOrder());

  /**
   * More copies are idle only near the end. Deletion is slow, so it begins during the last trials.
   */
  private final Queue<DirectoryCopy> idle = new ArrayBlockingQueue<>(2);

  private final ExecutorService deletions = Executors.newCachedThreadPool();
  private final Map<Path, DirectoryCopy> inUse = new ConcurrentHashMap<>();

  /**
   * @param spelled the absolute path as the user's shell spells it, possibly through links
   * @param files empty with {@code --in-place}
   * @param used the paths that the program is known to use, apart from the shared ones
   * @param watched further paths whose changes the report names
   */
  WorkingDirectory(Path spelled, ProjectFiles files, List<Path> used, List<Path> watched) {
    this.directory = FileSnapshot.realPath(spelled);
    this.files = files;
    this.used = used;
    snapshot.add(watched);
    snapshot.add(used);
    readRoots();
    for (Path above = spelled; above != null; above = above.getParent()) {
      if (files.roots.stream().anyMatch(FileSnapshot.realPath(above)::startsWith)) {
        spellings.put(above.toString(), FileSnapshot.realPath(above));
      }
    }
  }

  private void readRoots() {
    snapshot.add(files.roots);
    snapshot.add(files.shared);
    snapshot.versions.keySet().stream()
        .filter(path -> !files.entries.containsKey(path))
        .toList()
        .forEach(files::addIfItLeadsBack);
    files.roots.forEach(root -> spellings.put(root.toString(), root));
  }

  /** Adds the neighbours that runs have missed, for a new sweep. No run may be in progress. */
  void addMissed() {
    deleteIdle();
    files.addRoots(missed);
    missed.clear();
    runs.set(0);
    readRoots();
  }

  /** Returns whether a real path holds unrelated files, such as /tmp or the home directory. */
  static boolean isGeneral(Path path) {
    return path.getParent() == null || GENERAL.stream().anyMatch(one -> one.startsWith(path));
  }

  /** Gives a run an idle copy, or a new one. */
  void acquire(Path run, BooleanSupplier interrupted) throws IOException, InterruptedException {
    if (!files.roots.isEmpty()) {
      DirectoryCopy copy = idle.poll();
      if (copy == null) {
        copy = new DirectoryCopy(files, Files.createDirectory(run.resolve("copy")));
      }
      inUse.put(run, copy);
      copy.moveTo(run.resolve("copy"));
      copy.restore(interrupted);
      if (runs.incrementAndGet() == RUN_WITH_EMPTY_PLACEHOLDERS) {
        copy.emptyPlaceholders();
      }
    }
  }

  void release(Path run) throws IOException {
    if (inUse.containsKey(run)) {
      inUse.get(run).moveTo(run.resolveSibling(run.getFileName() + "-copy"));
      DirectoryCopy copy = inUse.remove(run);
      missed.addAll(copy.usedPlaceholders());
      if (copy.listedAllParents()) {
        listedAllParents = true;
      }
      if (!idle.offer(copy)) {
        deletions.execute(copy::delete);
      }
    }
    if (!missed.isEmpty()) {
      throw new IncompleteCopyException(missed);
    }
  }

  @Override
  public void close() {
    deleteIdle();
    deletions.close();
  }

  private void deleteIdle() {
    idle.forEach(copy -> deletions.execute(copy::delete));
    idle.clear();
  }

  /** Lets a run's copy reach the files of kubectl and docker only in the run's home. */
  void leadTo(Path home, Path run) throws IOException {
    if (inUse.containsKey(run)) {
      inUse.get(run).leadTo(home);
    }
  }

  Path of(Path run) {
    return inUse.containsKey(run) ? inUse.get(run).pathOf(directory) : directory;
  }

  /** Returns an argument or a variable whose absolute paths into the project lead into the copy. */
  String redirect(String text, Path run) {
    if (spellings.keySet().stream().noneMatch(text::contains)) {
      return text;
    }
    String paths = spellings.keySet().stream().map(Pattern::quote).collect(Collectors.joining("|"));
    return Pattern.compile(
            "(?<=^|^-\\w|[\\s\"'=,:;<>(@]|file://)(" + paths + ")(?=$|[/\\s\"',:;)])")
        .matcher(text)
        .replaceAll(found ->
            Matcher.quoteReplacement(
                inUse.get(run).pathOf(spellings.get(found.group())).toString()));
  }

  /** Returns notes on what the trials have shared, and on the user's files that have changed. */
  List<String> notes() {
    var notes = new ArrayList<String>();
    notes.add(
        files.roots.isEmpty()
            ? "Not copied, so the trials shared them: all files"
            : "Copied for each trial: " + list(files.roots));
    if (!files.shared.isEmpty()) {
      notes.add(
          "Not copied, so the trials shared them through links, which a search for files may skip: "
              + list(files.shared));
    }
    if (!files.roots.isEmpty() && !files.hasPlaceholders) {
      notes.add(
          "The file system of --out does not record access. If your program uses other files beside"
              + " the project, it may have changed or skipped them; give a --project that has"
              + " them");
    } else if (listedAllParents
        || (files.hasPlaceholders && runs.get() < RUN_WITH_EMPTY_PLACEHOLDERS)) {
      notes.add(
          "If your program needs other files beside the project, give a --project that has them");
    }
    addChanges(notes);
    if (snapshot.versions.size() == FileSnapshot.MAX_ENTRIES) {
      notes.add("Some shared files were not searched for changes, or for links into the project");
    }
    return notes;
  }

  /** Names the changed files. The file system does not record which process has changed one. */
  private void addChanges(List<String> notes) {
    SortedSet<Path> changed = snapshot.changed();
    changed.remove(FileSnapshot.realPath(Path.of("/dev/stdout")));
    changed.remove(FileSnapshot.realPath(Path.of("/dev/stderr")));
    var reached = new HashSet<>(files.shared);
    used.forEach(path -> Collections.addAll(reached, path, FileSnapshot.realPath(path)));
    Map<Boolean, List<Path>> byUse =
        changed.stream().collect(Collectors.partitioningBy(path -> isIn(path, reached)));
    if (!byUse.get(true).isEmpty()) {
      notes.add(
          "Files that the trials share or your command names changed during the sweep, which can"
              + " hide or cause a failure: "
              + list(byUse.get(true)));
    }
    if (!byUse.get(false).isEmpty()) {
      notes.add(
          "Changed during the sweep, possibly by another process, which matters only if your"
              + " program reads or writes them: "
              + list(byUse.get(false)));
    }
  }

  private static boolean isIn(Path path, Set<Path> roots) {
    return path != null && (roots.contains(path) || isIn(path.getParent(), roots));
  }

  static String list(Collection<Path> paths) {
    List<String> names = paths.stream().limit(MAX_LISTED_PATHS).map(Path::toString).toList();
    int more = paths.size() - names.size();
    return String.join(", ", names) + (more == 0 ? "" : " and " + more + " more");
  }
}
