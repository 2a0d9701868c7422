package dev.swarmsim.cli.testing.sweep;

import dev.swarmsim.cli.text.IoErrorText;
import dev.swarmsim.server.sweep.SweepException;
import dev.swarmsim.simulator.text.Prose;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Working directory of the program: a copy for each run, and notes on the files that runs shared.
 *
 * <p>The <em>project</em> around the directory is copied and watched too, because many tools do not
 * follow a link: {@code kubectl apply -f ../base} fails if {@code base} is one.
 */
final class WorkingDirectory {
  private static final int MAX_LISTED_PATHS = 10;

  private final Path directory;
  private final Pattern absolutePath;
  private final FileSnapshot snapshot;

  /** Empty with {@code --in-place}. */
  private final Optional<CopyPlan> plan;

  /**
   * @param spelled the absolute path as the user's shell spells it, possibly through links
   */
  WorkingDirectory(Path spelled, List<String> command, boolean inPlace) {
    this.directory = FileSnapshot.realPath(spelled);
    this.absolutePath =
        Pattern.compile(
            "(?<=^|[\\s\"'=,:;<>(@]|file://)(%s|%s)(?=$|[/\\s\"',:;)])"
                .formatted(Pattern.quote(spelled.toString()), Pattern.quote(directory.toString())));
    Path project = projectOf(directory);
    var named = new NamedPaths(redirect(command, directory), directory);
    var watched = new ArrayList<>(named.all());
    watched.removeIf(WorkingDirectory::isGeneral);
    watched.add(project);
    this.snapshot = new FileSnapshot(directory, watched, FileSnapshot.MAX_ENTRIES);
    this.plan =
        inPlace
            ? Optional.empty()
            : Optional.of(new CopyPlan(directory, project, named.reachable(), snapshot));
  }

  /** Returns the current directory, spelled as in {@code PWD} if that is valid. */
  static Path current(Map<String, String> environment) {
    Path spelled = Path.of(environment.getOrDefault("PWD", "")).toAbsolutePath();
    Path actual = Path.of("").toAbsolutePath();
    return isSameFile(spelled, actual) ? spelled : actual;
  }

  /** Returns the Git repository of a directory, or else its parent, but no general directory. */
  private static Path projectOf(Path directory) {
    for (Path above = directory; !isGeneral(above); above = above.getParent()) {
      if (Files.exists(above.resolve(".git"))) {
        return above;
      }
    }
    // A parent such as /usr or /opt is not a project either.
    boolean alone =
        directory.getNameCount() <= 2 || isGeneral(directory) || isGeneral(directory.getParent());
    return alone ? directory : directory.getParent();
  }

  /** Returns whether a directory holds unrelated files, such as /tmp or the home directory. */
  private static boolean isGeneral(Path path) {
    return path.getParent() == null
        || isSameFile(path, Path.of("/tmp"))
        || isSameFile(path, Path.of(System.getProperty("java.io.tmpdir")))
        || isSameFile(path, Path.of(System.getProperty("user.home")));
  }

  /** Returns the working directory of a run, and creates it at the run's first start. */
  Path prepare(Path run) {
    if (plan.isEmpty()) {
      return directory;
    }
    // Hidden, so that it survives "rm -r $TMPDIR/*".
    var copy = new DirectoryCopy(FileSnapshot.realPath(run).resolve(".copy"));
    try {
      copy.create(plan.get());
    } catch (IOException failed) {
      throw new SweepException(
          "cannot copy the working directory to \"%s\": %s; give another --out, or --in-place"
              .formatted(run, IoErrorText.of(failed)));
    }
    return copy.pathOf(directory);
  }

  /** Returns a command whose absolute paths into the working directory lead into a copy. */
  List<String> redirect(List<String> command, Path copy) {
    if (directory.getParent() == null) {
      return command;
    }
    String replacement = Matcher.quoteReplacement(copy.toString());
    return command.stream()
        .map(word -> absolutePath.matcher(word).replaceAll(replacement))
        .toList();
  }

  /** Returns notes on the user's files that have changed, and on those that were not watched. */
  List<String> notes() {
    var notes = new ArrayList<String>();
    SortedSet<Path> changed = snapshot.changed();
    for (String stream : List.of("/dev/stdout", "/dev/stderr")) {
      changed.removeIf(path -> isSameFile(path, Path.of(stream)));
    }
    if (!changed.isEmpty()) {
      notes.add(
          "The trials shared files that changed during the sweep, which can hide or cause a"
              + " failure: "
              + list(changed));
    }
    Optional<Path> unread = snapshot.firstUnread();
    if (unread.isPresent()) {
      notes.add(
          "Only %s were watched for changes. The trials shared others, such as %s"
              .formatted(Prose.count(snapshot.paths().size(), "file"), name(unread.get())));
    }
    return notes;
  }

  /** Returns a hint for a program that fails without a fault, if links in its copy may be why. */
  Optional<String> linkHint() {
    List<Path> shared = plan.map(CopyPlan::shared).orElse(List.of());
    if (shared.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        "The program ran in a copy of its directory (--in-place switches that off), with symbolic"
            + " links for: "
            + list(shared));
  }

  /** Lists some of the paths, those nearest to the working directory first. */
  private String list(Collection<Path> paths) {
    var sorted = new ArrayList<>(paths);
    sorted.sort(
        Comparator.comparing((Path path) -> !path.startsWith(directory))
            .thenComparingInt(Path::getNameCount));
    List<String> names = sorted.stream().limit(MAX_LISTED_PATHS).map(this::name).toList();
    int more = paths.size() - names.size();
    return String.join(", ", names) + (more == 0 ? "" : " and " + more + " more");
  }

  private String name(Path path) {
    return (path.startsWith(directory) ? directory.relativize(path) : path).toString();
  }

  private static boolean isSameFile(Path one, Path other) {
    try {
      return Files.isSameFile(one, other);
    } catch (IOException missing) {
      return false;
    }
  }
}
