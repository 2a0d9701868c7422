package dev.swarmsim.simulator.container.settings;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.Mount;
import dev.swarmsim.simulator.archive.FileContent;
import dev.swarmsim.simulator.archive.FileTrees;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.image.Image;
import dev.swarmsim.simulator.image.ImageConfig;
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

  ImageChecks(Container container, Image image, Supplier<SortedMap<String, String>> files) {
    ContainerSpec given = container.task().getSpec().getContainer();
    this.spec = image.isPublic() ? given : image.config().applyTo(given);
    this.files = isKnown(image) ? Optional.of(files.get()) : Optional.empty();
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

  /** Checks that the program exists. With {@code Init}, runc starts another one. */
  void executable() {
    List<String> words = spec.getCommandCount() > 0 ? spec.getCommandList() : spec.getArgsList();
    if (files.isEmpty() || words.isEmpty() || spec.getInit()) {
      return;
    }
    String program = words.getFirst();
    String error = "unable to start container process: exec: \"%s\": ";
    if (!program.contains("/")) {
      String path = ImageConfig.of(spec).withDefaultPath().environment().get("PATH");
      if (program.isEmpty()
          || Stream.of(path.split(":", -1))
              .noneMatch(directory -> mayBeFile(FileTrees.resolve(directory, program)))) {
        throw Errors.ofRunc(error + "executable file not found in $PATH", program);
      }
      return;
    }
    String path = FileTrees.resolve(spec.getDir(), program);
    if (FileTrees.isDirectory(files.get(), path) || GENERATED.contains(path)) {
      throw Errors.ofRunc(error + "permission denied", program);
    } else if (!mayBeFile(path)) {
      throw Errors.ofRunc(error + "stat %1$s: no such file or directory", program);
    }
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
