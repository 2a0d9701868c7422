package dev.swarmsim.cli.testing.sweep;

import static dev.swarmsim.cli.testing.sweep.ClientFiles.DOCKER;
import static dev.swarmsim.cli.testing.sweep.ClientFiles.KUBE;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The home directory of one run. It has a link to each entry of the user's, except for those with
 * which a client finds a cluster. These lead to the simulation, or are absent.
 *
 * <p>Helm finds its cluster as kubectl does, so its repositories and plug-ins stay the user's.
 */
final class TrialHome {
  private static final Set<String> NOT_LINKED =
      Set.of(KUBE, DOCKER, ".testcontainers.properties", ".docker-java.properties");

  /** The directories of {@code .docker} that have programs, and no settings. */
  private static final List<String> DOCKER_PROGRAMS = List.of("bin", "cli-plugins");

  /**
   * The variables of tools that store the path of their directory in it, or use that path in the
   * keys of a cache. A link would give them a path that is gone after the run.
   */
  private static final Map<String, String> TOOLS =
      Map.of(
          "GOPATH", "go",
          "CARGO_HOME", ".cargo",
          "RUSTUP_HOME", ".rustup",
          "GRADLE_USER_HOME", ".gradle",
          "PYENV_ROOT", ".pyenv",
          "RBENV_ROOT", ".rbenv",
          "ASDF_DATA_DIR", ".asdf",
          "GNUPGHOME", ".gnupg");

  /** Like {@link #TOOLS}. On other systems than Linux, these would move a tool's directory. */
  private static final Map<String, String> LINUX_TOOLS =
      Map.of("XDG_CACHE_HOME", ".cache", "XDG_DATA_HOME", ".local/share");

  private final Map<String, String> user;
  private final Path original;
  private final ClientFiles clientFiles;
  private final Path path;

  /**
   * @param user the user's variables
   * @param run the run's temporary directory, whose deletion follows no link
   */
  TrialHome(Map<String, String> user, Path run) {
    this.user = user;
    this.original = ofUser(user);
    this.clientFiles = new ClientFiles(user);
    this.path = run.resolve("home");
  }

  /** Returns the home directory that the user's variables name. */
  static Path ofUser(Map<String, String> user) {
    String home = user.getOrDefault("HOME", "");
    return Path.of(home.isEmpty() ? System.getProperty("user.home") : home).toAbsolutePath();
  }

  private Optional<Path> variable(String name) {
    return Optional.ofNullable(user.get(name))
        .filter(value -> !value.isEmpty())
        .map(value -> Path.of(value).toAbsolutePath());
  }

  /** Returns the variables that replace the user's. */
  Map<String, String> variables() {
    return Map.of(
        "HOME", path.toString(),
        "USERPROFILE", path.toString(),
        "DOCKER_CONFIG", path.resolve(DOCKER).toString());
  }

  /** Adds the variables for tools that do not follow {@code HOME}, or must not. */
  void addToolVariables(Map<String, String> variables) {
    // Java takes its home directory from the system's list of users.
    variables.merge(
        "JAVA_TOOL_OPTIONS", "\"-Duser.home=" + path + "\"", (given, own) -> given + " " + own);

    var tools = new TreeMap<>(TOOLS);
    if (System.getProperty("os.name").equals("Linux")) {
      tools.putAll(LINUX_TOOLS);
    }
    tools.forEach((name, directory) -> {
      if (Files.isDirectory(original.resolve(directory))) {
        variables.putIfAbsent(name, original.resolve(directory).toString());
      }
    });
  }

  /** Creates the directory, before the first start of a run. */
  void create() throws IOException {
    Files.createDirectories(path.resolve(KUBE));
    DockerConfig.write(
        path.resolve(DOCKER), variable("DOCKER_CONFIG").orElse(original.resolve(DOCKER)));

    for (Path entry : FileSnapshot.list(original)) {
      if (!NOT_LINKED.contains(entry.getFileName().toString())) {
        link(entry, clientFiles.placeOf(FileSnapshot.realPath(entry)).orElse(entry));
      }
    }
    for (String name : DOCKER_PROGRAMS) {
      Path programs = original.resolve(DOCKER, name);
      if (Files.isDirectory(programs)) {
        link(programs, programs);
      }
    }
  }

  private void link(Path entry, Path target) throws IOException {
    try {
      Files.createSymbolicLink(path.resolve(original.relativize(entry)), target);
    } catch (FileSystemException denied) {
      // Windows allows links only in developer mode. The variables still lead to most tools.
      if (FileSnapshot.IS_UNIX) {
        throw denied;
      }
    }
  }

  /** Lets the clients' files lead to the cluster's addresses for one start. */
  void leadTo(Path kubeconfig, String dockerHost) throws IOException {
    Files.copy(
        kubeconfig,
        Files.createDirectories(path.resolve(KUBE)).resolve("config"),
        StandardCopyOption.REPLACE_EXISTING);
    DockerConfig.writeContext(path.resolve(DOCKER), dockerHost);
  }

  /** Returns an argument or a variable in which the user's {@link ClientFiles} are the run's. */
  String redirect(String text, Path workingDirectory) {
    return clientFiles.redirect(text, workingDirectory, path);
  }

  Path path() {
    return path;
  }
}
