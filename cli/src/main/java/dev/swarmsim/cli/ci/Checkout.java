package dev.swarmsim.cli.ci;

import dev.swarmsim.cli.command.CliContext;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The directory with the user's repository, from which a build server expects paths to begin. */
public final class Checkout {
  /** Where GitHub Actions and GitLab CI put the repository. */
  private static final List<String> VARIABLES = List.of("GITHUB_WORKSPACE", "CI_PROJECT_DIR");

  private final Path current;
  private final Optional<Path> workspace;

  /**
   * @param current the current directory
   */
  Checkout(Map<String, String> environment, Path current) {
    this.current = real(current.toAbsolutePath());
    this.workspace =
        VARIABLES.stream()
            .map(name -> environment.getOrDefault(name, ""))
            .filter(value -> !value.isEmpty() && new File(value).isDirectory())
            .findFirst()
            .map(value -> real(this.current.resolve(value)));
  }

  public static Checkout of(CliContext context) {
    return new Checkout(context.environment(), Path.of(""));
  }

  /** Returns the directory in which to search for the user's charts. */
  public Path searchRoot() {
    Optional<Path> root = repositoryOf(current).or(() -> workspace.filter(current::startsWith));
    if (root.isPresent()) {
      return root.get();
    }
    Path outermostChart = current;
    for (Path above = current; above != null; above = above.getParent()) {
      if (Files.isRegularFile(above.resolve(HelmCharts.DESCRIPTOR))) {
        outermostChart = above;
      }
    }
    return outermostChart;
  }

  /**
   * Returns a file's path with forward slashes. On a build server it begins at the repository, and
   * elsewhere at the current directory. The path of a file outside of that is absolute, unless the
   * user has given another one and no server reads it.
   */
  public String path(Path file) {
    Path absolute = real(current.resolve(file));
    Path shown = absolute;
    if (workspace.isEmpty()) {
      boolean below = absolute.startsWith(current);
      shown = below ? current.relativize(absolute) : file;
    } else if (absolute.startsWith(workspace.get())) {
      // A job may check its repository out into a directory of the workspace.
      shown =
          repositoryOf(absolute)
              .filter(root -> root.startsWith(workspace.get()))
              .orElse(workspace.get())
              .relativize(absolute);
    }
    return shown.toString().replace(File.separatorChar, '/');
  }

  /**
   * Returns the root of a clone. A submodule, whose {@code .git} is a file, is part of its parent.
   */
  private static Optional<Path> repositoryOf(Path start) {
    Optional<Path> linked = Optional.empty();
    for (Path above = start; above != null; above = above.getParent()) {
      if (Files.isDirectory(above.resolve(".git"))) {
        return Optional.of(above);
      }
      if (Files.isRegularFile(above.resolve(".git"))) {
        linked = Optional.of(above);
      }
    }
    return linked;
  }

  private static Path real(Path path) {
    try {
      return path.toRealPath();
    } catch (IOException missing) {
      return path.normalize();
    }
  }
}
