package dev.swarmsim.cli.testing.sweep;

import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import dev.swarmsim.sweep.SweepException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Lists what a sweep copies: the whole project, and the other directories of its Git repository.
 *
 * <p>The project's parent directories are real directories in the copy too. Their other entries are
 * the project's <em>neighbours</em>. A neighbour is copied whole if the program uses it.
 */
final class ProjectFiles {
  static final int MAX_ENTRIES = 500_000;
  static final long MAX_BYTES = 8L << 30;

  /** What a path is in the copy. */
  enum Form {
    DIRECTORY,
    FILE,
    LINK,
    PLACEHOLDER,
    BORROWED_OBJECTS
  }

  /** The form of each path in the copy. A directory comes before its entries. */
  final NavigableMap<Path, Form> entries = new TreeMap<>();

  /** The paths that are copied with everything below them. */
  final NavigableSet<Path> roots = new TreeSet<>();

  /** The originals to which links inside the roots lead. */
  final NavigableSet<Path> shared = new TreeSet<>();

  /** Whether neighbours become {@link Placeholders}; otherwise they link to their originals. */
  final boolean hasPlaceholders;

  private final Set<Path> named;
  private final ClientFiles clientFiles;
  private final Queue<Path> pending = new ArrayDeque<>();

  /** The share of the limits that each top-level path uses. An error names the largest. */
  private final Map<Path, Double> weights = new TreeMap<>();

  private long bytes;

  /**
   * @param named the paths from {@code --share}
   */
  ProjectFiles(Set<Path> named, ClientFiles clientFiles, boolean hasPlaceholders) {
    this.clientFiles = clientFiles;
    this.named = named;
    this.hasPlaceholders = hasPlaceholders;
  }

  /**
   * Adds paths that are copied whole.
   *
   * @throws SweepException as soon as a limit is exceeded
   */
  void addRoots(Collection<Path> paths) {
    // A neighbour may have been deleted since it got its placeholder.
    paths.forEach(path -> entries.remove(path, Form.PLACEHOLDER));
    paths.forEach(this::addRoot);
    shared.removeIf(this::isCopied);
    named.stream().filter(path -> !GitFiles.isRepository(path)).forEach(shared::add);
    entries.replaceAll(
        (path, form) -> hasPlaceholders && isNeighbour(path) ? Form.PLACEHOLDER : form);
  }

  List<Path> placeholders() {
    return entries.entrySet().stream()
        .filter(entry -> entry.getValue() == Form.PLACEHOLDER)
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns the links that lead to {@link ClientFiles}, with the places of those in a home. */
  Map<Path, Path> linksToClientFiles() {
    var links = new TreeMap<Path, Path>();
    entries.forEach((path, form) -> {
      if (form == Form.LINK) {
        clientFiles.placeOf(FileSnapshot.realPath(path)).ifPresent(place -> links.put(path, place));
      }
    });
    return links;
  }

  /** Returns the neighbour that contains a path; empty if the path is copied or shared. */
  Optional<Path> neighbourWith(Path path) {
    return entryWith(path).filter(this::isNeighbour);
  }

  private boolean isNeighbour(Path path) {
    if (isCopied(path) || roots.stream().noneMatch(root -> root.startsWith(path.getParent()))) {
      return false;
    }
    // Many tools look for a directory such as .config in all parents, up to the home directory.
    boolean isHidden = path.getFileName().toString().startsWith(".") && Files.isDirectory(path);
    return roots.stream().noneMatch(path::startsWith)
        && named.stream().noneMatch(path::startsWith)
        && formOf(path) != Form.LINK
        && !path.toString().matches("/(dev|etc|proc|run|sys|usr|var)")
        && !WorkingDirectory.isGeneral(isHidden ? path.getParent() : path);
  }

  private void addRoot(Path first) {
    for (Path root = first; root != null; root = pending.poll()) {
      boolean known = entries.containsKey(root) && roots.stream().anyMatch(root::startsWith);
      if (!known && Files.exists(root)) {
        Path outer = root;
        // The error for a copy that is too large suggests --share for an entry of the first
        // root, or for the whole of a later root.
        int topDepth = root.getNameCount() + (roots.isEmpty() ? 1 : 0);
        roots.removeIf(inner -> inner.startsWith(outer));
        roots.add(root);
        open(root.getParent());
        add(root, topDepth);
      }
    }
  }

  /**
   * Makes a directory and its parents real directories in the copy. Their {@code .git} is left out,
   * so that Git finds no other repository there.
   */
  private void open(Path directory) {
    if (directory != null && entries.put(directory, Form.DIRECTORY) != Form.DIRECTORY) {
      open(directory.getParent());
      FileSnapshot.list(directory).forEach(entry -> entries.putIfAbsent(entry, Form.LINK));
      entries.remove(directory.resolve(".git"), Form.LINK);
    }
  }

  private void add(Path path, int topDepth) {
    Form form = formOf(path);
    long size = entries.put(path, form) != form && form == Form.FILE ? path.toFile().length() : 0;
    bytes += size;
    Path top = path.getRoot().resolve(path.subpath(0, Math.min(topDepth, path.getNameCount())));
    weights.merge(top, 1.0 / MAX_ENTRIES + (double) size / MAX_BYTES, Double::sum);
    if (entries.size() > MAX_ENTRIES) {
      throw refusal("that is more than " + Prose.count(MAX_ENTRIES, "file"));
    } else if (bytes > MAX_BYTES) {
      throw refusal("that is more than " + (MAX_BYTES >> 30) + " GiB");
    }
    // Even a shared worktree gets its own .git.
    GitFiles.target(path)
        .map(GitFiles::withWorktree)
        .ifPresent(tree -> Collections.addAll(pending, tree, tree.resolve(".git")));
    if (form == Form.DIRECTORY) {
      FileSnapshot.list(path).forEach(entry -> add(entry, topDepth));
    } else if (form != Form.FILE && clientFiles.placeOf(FileSnapshot.realPath(path)).isEmpty()) {
      shared.add(FileSnapshot.realPath(path));
    }
  }

  private Form formOf(Path path) {
    if (path.endsWith("objects") && named.contains(path.getParent())) {
      return Form.BORROWED_OBJECTS;
    } else if ((named.contains(path) && !GitFiles.isRepository(path))
        || !Files.isReadable(path)
        || clientFiles.placeOf(path).isPresent()) {
      return Form.LINK;
    } else if (Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)) {
      return Form.FILE;
    }
    return Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS) ? Form.DIRECTORY : Form.LINK;
  }

  /** Copies a shared path that leads back into the project, such as npm's link to a workspace. */
  void addIfItLeadsBack(Path path) {
    boolean isLink = Files.isSymbolicLink(path);
    Optional<Path> target =
        isLink ? Optional.of(FileSnapshot.realPath(path)) : GitFiles.target(path);
    if (target.filter(this::isCopied).isPresent()) {
      neighbourWith(path).ifPresent(neighbour -> addRoots(List.of(neighbour)));
      open(path.getParent());
      entries.put(path, isLink ? Form.LINK : Form.FILE);
    }
  }

  /** Returns whether a real path, even a missing one, is behind no link or placeholder. */
  boolean isCopied(Path path) {
    Form form = entryWith(path).map(entries::get).orElse(Form.LINK);
    return form != Form.LINK && form != Form.PLACEHOLDER;
  }

  private Optional<Path> entryWith(Path path) {
    return path == null || entries.containsKey(path)
        ? Optional.ofNullable(path)
        : entryWith(path.getParent());
  }

  /** Throws if the copies do not fit into a directory. An entry wastes up to a block of 4 KiB. */
  void requireSpace(Path out, int jobs) {
    long neededMebibytes = (jobs * (bytes + 4096L * entries.size())) >> 20;
    if (neededMebibytes > out.toFile().getUsableSpace() >> 20) {
      throw refusal(
          "%s has no space for %d MiB; give another --out or fewer --jobs"
              .formatted(out, neededMebibytes));
    }
  }

  private SweepException refusal(String reason) {
    Path largest = Collections.max(weights.keySet(), Comparator.comparing(weights::get));
    return new SweepException(
        """
        cannot copy %s%s: %s
        Name what the program only reads, as in --share %s, or a smaller directory with --project\
        """
            .formatted(
                roots.size() == 1
                    ? "the project "
                    : "the project and what the program uses beside it, ",
                WorkingDirectory.list(roots),
                reason,
                DockerCommandLine.quote(largest.toString())));
  }
}
