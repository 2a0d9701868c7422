package dev.swarmsim.simulator.advice.data;

import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.engine.imported.HiddenValues;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The mounts of one container, with the settings that tell what it keeps there.
 *
 * @param container its name within a pod
 */
public record MountedPaths(String container, Program program, List<Entry> entries) {
  /**
   * One mount.
   *
   * @param name what the user calls its volume; may be empty
   */
  public record Entry(String path, String name, MountBacking storage, boolean writable) {
    public Entry {
      path = normal(path);
    }
  }

  /**
   * What a container runs. Values may be placeholders of an import.
   *
   * @param variables each as NAME=VALUE
   */
  public record Program(
      String image, List<String> command, List<String> args, List<String> variables) {
    private static final Pattern DATA_VARIABLE =
        Pattern.compile("(PGDATA|\\w*(DATA_?(DIR|PATH)|DB_?PATH|MNESIA_(BASE|DIR)))=");

    /** Returns the image without registry, owner and digest, such as "postgres:16". */
    String shortImage() {
      String tagged = ImageName.of(image).tagged();
      return tagged.substring(tagged.lastIndexOf('/') + 1);
    }

    /** Returns the variables that choose a data directory. */
    List<String> dataVariables() {
      return variables.stream()
          .filter(one -> DATA_VARIABLE.matcher(one).lookingAt())
          .sorted()
          .toList();
    }

    boolean hasHiddenArgs() {
      return args.stream().anyMatch(HiddenValues::isHidden);
    }
  }

  /** Returns a path with a leading slash and no trailing one; empty for the root. */
  static String normal(String path) {
    return ("/" + path + "/").replaceAll("/(\\.?/)+", "/").replaceFirst("/$", "");
  }

  static boolean contains(String directory, String path) {
    return (path + "/").startsWith(directory + "/");
  }

  /** Returns what the container finds at a path. */
  Entry at(String path) {
    Entry mount =
        entries.stream()
            .filter(one -> contains(one.path(), path))
            .max(Comparator.comparingInt(one -> one.path().length()))
            .orElse(new Entry(path, "", MountBacking.UNMOUNTED, true));
    return new Entry(
        path,
        mount.name(),
        mount.storage().below(path.substring(mount.path().length())),
        mount.writable());
  }
}
