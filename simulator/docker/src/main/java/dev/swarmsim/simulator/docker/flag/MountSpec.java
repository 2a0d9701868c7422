package dev.swarmsim.simulator.docker.flag;

import dev.swarmsim.scheduler.model.Mount;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.opts.ResourceAmounts;
import dev.swarmsim.simulator.docker.output.DisplayText;
import java.util.Locale;
import java.util.function.BiConsumer;
import picocli.CommandLine.ITypeConverter;

/** Parses {@code --mount}: {@code type=bind,source=/etc,target=/hostetc,readonly}. */
public final class MountSpec implements ITypeConverter<MountSpec.Given> {
  /**
   * A mount as it was given.
   *
   * @param type its type as it was written; only the Engine says whether it exists
   */
  public record Given(Mount mount, String type) {
    /**
     * Returns the mount with its type.
     *
     * @throws DockerException if Docker knows no such type
     */
    public Mount checked() {
      for (Mount.Type known : Mount.Type.values()) {
        if (known != Mount.Type.UNRECOGNIZED && DisplayText.lower(known).equals(type)) {
          return mount.toBuilder().setType(known).build();
        }
      }
      throw DockerException.daemon("invalid MountType: \"" + type + "\"");
    }
  }

  @Override
  public Given convert(String text) {
    var fields = CsvFields.parse(text);
    var mount = Mount.newBuilder();
    String type = "volume";
    String recursion = "enabled";
    for (CsvFields.Field field : fields.fields()) {
      if (field.key().equals("type")) {
        type = field.needed().toLowerCase(Locale.ROOT);
      } else if (field.key().equals("bind-recursive")) {
        recursion = field.needed();
      } else {
        apply(field, mount);
      }
    }
    if (type.isEmpty()) {
      throw new IllegalArgumentException("type is required");
    }
    if (mount.getTarget().isEmpty()) {
      throw new IllegalArgumentException("target is required");
    }
    applyRecursion(recursion, mount);
    refuseMixed(mount.hasVolume(), "volume", type);
    refuseMixed(mount.hasBind(), "bind", type);
    refuseMixed(mount.hasTmpfs(), "tmpfs", type);
    return new Given(mount.build(), type);
  }

  private static void refuseMixed(boolean given, String kind, String type) {
    if (given && !type.equals(kind)) {
      throw new IllegalArgumentException(
          "cannot mix '" + kind + "-*' options with mount type '" + type + "'");
    }
  }

  private static void apply(CsvFields.Field field, Mount.Builder mount) {
    switch (field.key()) {
      case "source", "src" -> mount.setSource(source(field.needed()));
      case "target", "dst", "destination" -> mount.setTarget(field.needed());
      case "readonly", "ro" -> mount.setReadOnly(field.flag(field.key()));
      case "consistency" -> mount.setConsistency(field.needed().toLowerCase(Locale.ROOT));
      case "bind-propagation" ->
          mount.getBindBuilder().setPropagation(field.needed().toLowerCase(Locale.ROOT));
      case "bind-nonrecursive" ->
          mount.getBindBuilder().setNonRecursive(field.flag("bind-nonrecursive"));
      case "volume-nocopy" -> mount.getVolumeBuilder().setNoCopy(field.flag("volume-nocopy"));
      case "volume-subpath" -> mount.getVolumeBuilder().setSubpath(field.needed());
      case "volume-label" -> pair(field, mount.getVolumeBuilder()::putLabels);
      case "volume-driver" -> mount.getVolumeBuilder().getDriverBuilder().setName(field.needed());
      case "volume-opt" -> pair(field, mount.getVolumeBuilder().getDriverBuilder()::putOptions);
      case "tmpfs-size" -> mount.getTmpfsBuilder().setSizeBytes(size(field.needed()));
      case "tmpfs-mode" -> mount.getTmpfsBuilder().setMode(mode(field.needed()));
      default ->
          throw new IllegalArgumentException(
              "unexpected key '"
                  + field.key()
                  + "' in '"
                  + field.key()
                  + "="
                  + field.needed()
                  + "'");
    }
  }

  private static void pair(CsvFields.Field field, BiConsumer<String, String> setter) {
    String[] pair = field.needed().split("=", 2);
    setter.accept(pair[0], pair.length == 2 ? pair[1] : "");
  }

  private static int mode(String text) {
    try {
      return Integer.parseInt(text, 8);
    } catch (NumberFormatException malformed) {
      throw new IllegalArgumentException("invalid value for tmpfs-mode: " + text, malformed);
    }
  }

  /** Applies {@code bind-recursive}. */
  private static void applyRecursion(String value, Mount.Builder mount) {
    switch (value) {
      case "enabled" -> {}
      case "disabled" -> mount.getBindBuilder().setNonRecursive(true);
      case "writable", "readonly" -> {
        String propagation = mount.getBindBuilder().getPropagation();
        require(mount.getReadOnly(), value, "readonly");
        require(
            value.equals("writable") || propagation.equals("rprivate"),
            value,
            "bind-propagation=rprivate");
        mount
            .getBindBuilder()
            .setReadOnlyNonRecursive(value.equals("writable"))
            .setReadOnlyForceRecursive(value.equals("readonly"));
      }
      default ->
          throw new IllegalArgumentException(
              "invalid value for bind-recursive: "
                  + value
                  + " (must be \"enabled\", \"disabled\", \"writable\", or \"readonly\")");
    }
  }

  private static void require(boolean present, String recursion, String option) {
    if (!present) {
      throw new IllegalArgumentException(
          "option 'bind-recursive=%s' requires '%s' to be specified in conjunction"
              .formatted(recursion, option));
    }
  }

  /** Resolves {@code .} and {@code ./PATH} against the simulated user's working directory. */
  public static String source(String text) {
    return text.replaceFirst("^\\.(?=/|:|$)", "/root");
  }

  private static long size(String text) {
    try {
      return ResourceAmounts.bytes(text);
    } catch (IllegalArgumentException malformed) {
      throw new IllegalArgumentException("invalid value for tmpfs-size: " + text, malformed);
    }
  }
}
