package dev.swarmsim.simulator.container.settings;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.Mount;
import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.base.archive.FileTrees;
import dev.swarmsim.simulator.engine.image.Image;
import dev.swarmsim.simulator.engine.image.ImageConfig;
import dev.swarmsim.simulator.engine.imported.HiddenValues;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Checks that depend on the files of an image: users, groups, the executable and mount points. The
 * files of a public image are unknown, so any name is assumed to exist in it.
 */
final class ImageChecks {
  private static final Set<String> GENERATED =
      Set.of("/etc/hostname", "/etc/hosts", "/etc/resolv.conf");

  private final ContainerSpec spec;

  /** Empty if the image has unknown files. */
  private final Optional<SortedMap<String, String>> files;

  private final Supplier<SortedMap<String, String>> simulatedFiles;
  private final boolean busyBox;
  private final Image image;

  ImageChecks(ContainerSpec given, Image image, Supplier<SortedMap<String, String>> files) {
    this.spec = image.isPublic() ? given : image.config().applyTo(given);
    this.files = isKnown(image) ? Optional.of(files.get()) : Optional.empty();
    this.simulatedFiles = files;
    this.image = image;
    this.busyBox = StartChecks.isBusyBox(image);
  }

  private static boolean isKnown(Image image) {
    return image.origin().isEmpty()
        && image.layers().stream().allMatch(layer -> layer.markers().isEmpty());
  }

  /** An image that is based on a public one may inherit a command that is not known. */
  static void hasCommand(ContainerSpec given, Image image) {
    if (image.origin().isEmpty() || given.getCommandList().equals(List.of(""))) {
      ContainerSpec spec = image.config().applyTo(given);
      if (spec.getCommandCount() + spec.getArgsCount() == 0) {
        throw Errors.invalid("No command specified");
      }
    }
  }

  /** Checks that the working directory and the mount points of volumes are not files. */
  static void directories(ContainerSpec spec, Image image) {
    if (!spec.getDir().isEmpty() && isFile(image, spec.getDir())) {
      throw Errors.unclassified(
          "Cannot mkdir: %s is not a directory", FileTrees.resolve("/", spec.getDir()));
    }
    for (Mount mount : spec.getMountsList()) {
      if (mount.getType() == Mount.Type.VOLUME
          && !mount.getVolume().getNoCopy()
          && mount.getVolume().getSubpath().isEmpty()
          && isFile(image, mount.getTarget())) {
        throw Errors.unclassified(
            "source /var/lib/docker/overlay2/%s/merged%s is not directory",
            Image.hex(image.id()), mount.getTarget());
      }
    }
  }

  private static boolean isFile(Image image, String given) {
    String path = FileTrees.resolve("/", given);
    String content = image.files().get(path);
    return GENERATED.contains(path)
        || (content != null && FileContent.linkTarget(content).isEmpty());
  }

  /** Checks {@code User} and the additional groups (runc, {@code libcontainer/user}). */
  void user(List<String> groups) {
    if (!spec.getUser().isEmpty()) {
      String[] parts = spec.getUser().split(":", -1);
      if (!parts[0].isEmpty()) {
        lookUp(parts[0], "passwd", "unable to find user");
      }
      if (parts.length > 1 && !parts[1].isEmpty()) {
        lookUp(parts[1], "group", "unable to find group");
      }
    }
    for (String group : groups) {
      lookUp(group, "group", "Unable to find group");
    }
  }

  private void lookUp(String name, String file, String missing) {
    if (GoValues.isInteger(name)) {
      if (!GoValues.isInRange(name, 0, Integer.MAX_VALUE)) {
        throw Errors.unclassified("uids and gids must be in range 0-2147483647");
      }
    } else if (name.isEmpty() || lacksEntry("/etc/" + file, name)) {
      throw Errors.unclassified("%s %s: no matching entries in %s file", missing, name, file);
    }
  }

  private boolean lacksEntry(String path, String name) {
    return files
        .map(known -> known.getOrDefault(path, ""))
        .filter(text -> FileContent.isText(text) && !("\n" + text).contains("\n" + name + ":"))
        .isPresent();
  }

  /** Returns runc's error if the program does not exist. */
  Optional<String> programError() {
    List<String> words = words();
    if (busyBox && !words.isEmpty()) {
      return Optional.of(words.getFirst())
          .filter(this::isMissingInBusyBox)
          .map(ImageChecks::notFound);
    } else if (!words.isEmpty() && isMissingInBareImage(words.getFirst())) {
      return Optional.of(notFound(words.getFirst()));
    } else if (files.isEmpty() || words.isEmpty() || HiddenValues.isHidden(words.getFirst())) {
      return Optional.empty();
    }
    String program = words.getFirst();
    String path = FileTrees.resolve(spec.getDir(), program);
    if (!program.contains("/")) {
      String search = ImageConfig.of(spec).withDefaultPath().environment().get("PATH");
      boolean found =
          !program.isEmpty()
              && Stream.of(search.split(":", -1))
                  .anyMatch(directory -> mayBeFile(FileTrees.resolve(directory, program)));
      return found ? Optional.empty() : Optional.of(notFound(program));
    } else if (FileTrees.isDirectory(files.get(), path) || GENERATED.contains(path)) {
      return Optional.of(programError(program, "permission denied"));
    }
    return mayBeFile(path) ? Optional.empty() : Optional.of(notFound(program));
  }

  boolean isMissingInBusyBox(String program) {
    return BusyBoxPrograms.lack(program.substring(program.lastIndexOf('/') + 1))
        && !mayBeSupplied(program);
  }

  /** Without a command, the words may be arguments of an entrypoint, which hello-world lacks. */
  private boolean isMissingInBareImage(String program) {
    return ForeignPrograms.isMissingInBareImage(image, program)
        && (spec.getCommandCount() > 0 || image.origin().orElseThrow().startsWith("hello-world:"))
        && !mayBeSupplied(program);
  }

  /**
   * A volume may supply a program: at its path, or in a directory of the container's own PATH. So
   * may a secret, a config or a copied file of that name.
   */
  private boolean mayBeSupplied(String program) {
    String path = FileTrees.resolve(spec.getDir(), program);
    boolean mayBeMounted =
        program.contains("/")
            ? spec.getMountsList().stream()
                .anyMatch(
                    mount -> (path + "/").startsWith(FileTrees.asDirectory(mount.getTarget())))
            : ((busyBox || spec.getMountsCount() > 0)
                    && spec.getEnvList().stream().anyMatch(entry -> entry.startsWith("PATH=")))
                || spec.getMountsList().stream()
                    .anyMatch(mount -> mount.getTarget().matches(".*bin(/.*)?|/usr(/local)?/?"));
    String name = program.substring(program.lastIndexOf('/') + 1);
    return mayBeMounted
        || HiddenValues.isHidden(program)
        || addedPaths().anyMatch(file -> ("/" + file).endsWith("/" + name));
  }

  private Stream<String> addedPaths() {
    return Stream.of(
            spec.getSecretsList().stream().map(secret -> secret.getFile().getName()),
            spec.getConfigsList().stream().map(config -> config.getFile().getName()),
            simulatedFiles.get().keySet().stream())
        .flatMap(paths -> paths);
  }

  /** Returns a command with the message and exit code of docker-init if the program is unusable. */
  Optional<List<String>> initFailure() {
    return programError()
        .map(error -> {
          boolean denied = error.endsWith("permission denied");
          String message =
              "[FATAL tini (7)] exec %s failed: %s"
                  .formatted(
                      words().getFirst(),
                      denied ? "Permission denied" : "No such file or directory");
          return List.of(
              "sh",
              "-c",
              "echo '%s' >&2; exit %s"
                  .formatted(message.replace("'", "'\\''"), denied ? 126 : 127));
        });
  }

  private List<String> words() {
    return spec.getCommandCount() > 0 ? spec.getCommandList() : spec.getArgsList();
  }

  private static String programError(String program, String reason) {
    return "unable to start container process: exec: \"" + program + "\": " + reason;
  }

  static String notFound(String program) {
    return programError(
        program,
        program.contains("/")
            ? "stat " + program + ": no such file or directory"
            : "executable file not found in $PATH");
  }

  /** Returns whether a directory is known not to exist. */
  boolean lacksDirectory(String given) {
    String path = FileTrees.resolve("/", given);
    return files.isPresent()
        && !FileTrees.isDirectory(files.get(), path)
        && !mayBeFile(path)
        && !path.matches("/(dev|proc|sys)(/.*)?");
  }

  /** A link or a mount on the way may lead to a file that is not known. */
  private boolean mayBeFile(String path) {
    for (String at = path; !at.equals("/"); at = FileTrees.parent(at)) {
      String directory = at;
      if (files.orElseThrow().containsKey(at)
          || spec.getMountsList().stream()
              .filter(mount -> mount.getType() == Mount.Type.BIND)
              .anyMatch(mount -> FileTrees.resolve("/", mount.getTarget()).equals(directory))) {
        return true;
      }
    }
    return false;
  }
}
