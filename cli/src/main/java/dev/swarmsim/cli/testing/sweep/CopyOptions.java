package dev.swarmsim.cli.testing.sweep;

import dev.swarmsim.sweep.SweepException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Option;

/** The options that choose what a sweep copies. */
final class CopyOptions {
  @Option(
      names = "--project",
      paramLabel = "DIR",
      description =
          "The directory that is copied for the trials (default: the Git repository, or else the"
              + " parent of the working directory).")
  private Optional<Path> project = Optional.empty();

  @Option(
      names = "--share",
      paramLabel = "PATH",
      description =
          "Link this part of the project instead of copying it, so trials can change it. Of .git,"
              + " only the history is shared, for reading. Can be repeated.")
  private List<Path> shared = new ArrayList<>();

  @Option(
      names = "--in-place",
      description = "Run all trials in the working directory itself, not each in a copy of it.")
  private boolean inPlace;

  /** Returns the options as arguments. */
  List<String> words() {
    var words = new ArrayList<String>(inPlace ? List.of("--in-place") : List.of());
    project.ifPresent(path -> words.addAll(List.of("--project", path.toString())));
    shared.forEach(path -> words.addAll(List.of("--share", path.toString())));
    return words;
  }

  /** Checks the options, and lists the project's files. {@code directory} must be a real path. */
  WorkingDirectory open(
      Path directory, List<String> command, Map<String, String> environment, Path out, int jobs)
      throws IOException {
    UnaryOperator<Path> real = path -> FileSnapshot.realPath(directory.resolve(path));
    Path root = project.map(real).orElseGet(() -> projectOf(directory));
    require(
        !inPlace || words().size() == 1, "--in-place copies nothing; remove --project and --share");
    require(
        directory.startsWith(root), "--project must contain the working directory " + directory);
    require(
        inPlace || root.getParent() != null,
        "cannot copy the whole file system; start in your project, or give --in-place");
    var named = new HashSet<>(shared.stream().map(real).toList());
    for (Path path : named) {
      require(Files.exists(path), "--share %s: no such file or directory".formatted(path));
      require(
          !directory.startsWith(path) || !path.startsWith(root),
          "--share %s has the working directory; name a part of it, or give --in-place"
              .formatted(path));
      require(
          GitFiles.withWorktree(path).equals(path)
              || GitFiles.isRepository(path)
              || path.endsWith("lfs"),
          "--share %s would let a trial change your repository; name the whole directory .git"
              .formatted(path));
    }
    var roots = new ArrayList<>(List.of(root));
    for (String name : List.of("GIT_DIR", "GIT_WORK_TREE")) {
      roots.add(real.apply(Path.of(environment.getOrDefault(name, ""))));
    }
    var files =
        new ProjectFiles(named, new ClientFiles(environment), !inPlace && Placeholders.workIn(out));
    files.addRoots(inPlace ? List.of() : roots);
    var paths = new NamedPaths(command, environment, directory);
    files.addRoots(
        paths.relative.stream().flatMap(path -> files.neighbourWith(path).stream()).toList());
    files.requireSpace(out, jobs);
    var used = new ArrayList<>(paths.absolute);
    used.addAll(paths.relative);
    if (inPlace) {
      requireNoClientFile(directory, command, environment);
      used.add(directory);
    }
    // Watch the branches of repositories beside the project, so that the report names a commit
    // there.
    FileSnapshot.list(root.resolve("..").normalize())
        .forEach(beside -> roots.add(beside.resolve(".git/refs/heads")));
    Path spelled = directory.resolve(environment.getOrDefault("PWD", ""));
    return new WorkingDirectory(
        real.apply(spelled).equals(directory) ? spelled : directory, files, used, roots);
  }

  /** Without a copy, a relative path in a script still leads to the user's real cluster. */
  private static void requireNoClientFile(
      Path directory, List<String> command, Map<String, String> environment) {
    var clientFiles = new ClientFiles(environment);
    var inherited = new HashMap<>(environment);
    inherited.remove("KUBECONFIG");
    for (Path path : new NamedPaths(command, inherited, directory).relative) {
      require(
          !Files.exists(path) || clientFiles.placeOf(FileSnapshot.realPath(path)).isEmpty(),
          "with --in-place, %s would lead your program to your real cluster; omit --in-place, or let the program use $KUBECONFIG or $DOCKER_HOST"
              .formatted(path));
    }
  }

  private static Path projectOf(Path directory) {
    for (Path above = directory; !WorkingDirectory.isGeneral(above); above = above.getParent()) {
      if (Files.exists(above.resolve(".git"))) {
        return above;
      }
    }
    // A parent such as /usr or /opt is not a project either.
    boolean alone =
        directory.getNameCount() <= 2 || WorkingDirectory.isGeneral(directory.getParent());
    return alone ? directory : directory.getParent();
  }

  private static void require(boolean valid, String message) {
    if (!valid) {
      throw new SweepException(message);
    }
  }
}
