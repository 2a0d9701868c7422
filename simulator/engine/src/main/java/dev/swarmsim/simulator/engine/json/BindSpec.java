package dev.swarmsim.simulator.engine.json;

import dev.swarmsim.scheduler.model.Mount;
import java.util.List;
import java.util.regex.Pattern;

/**
 * An element of {@code HostConfig.Binds}: {@code [SOURCE:]TARGET[:MODE]}. It may be invalid.
 *
 * @param source a host path or the name of a volume; empty for an anonymous volume
 * @param mode options, separated by commas
 */
public record BindSpec(String source, String target, String mode) {
  public static final Pattern PROPAGATION = Pattern.compile("r?(private|slave|shared)");

  /** The kinds of option. A mode has at most one of each. */
  private static final List<String> OPTIONS =
      List.of("rw|ro", "z|Z", PROPAGATION.pattern(), "nocopy", "consistent|cached|delegated");

  public static BindSpec of(String text) {
    String[] parts = text.split(":", 3);
    return parts.length == 1
        ? new BindSpec("", text, "")
        : new BindSpec(parts[0], parts[1], parts.length > 2 ? parts[2] : "");
  }

  public static boolean isValidMode(String mode) {
    List<String> given = List.of(mode.split(",", -1));
    return mode.isEmpty()
        || given.size()
            == OPTIONS.stream()
                .filter(kind -> given.stream().anyMatch(option -> option.matches(kind)))
                .count();
  }

  /** Returns the equivalent mount. Unlike {@code Mounts}, it creates a missing directory. */
  public Mount mount(String volumeDriver) {
    boolean isPath = source.startsWith("/");
    Mount.Builder mount =
        Mount.newBuilder()
            .setType(isPath ? Mount.Type.BIND : Mount.Type.VOLUME)
            .setSource(source)
            .setTarget(target);
    if (isPath) {
      mount.getBindBuilder().setCreateMountpoint(true);
    } else if (!volumeDriver.isEmpty()) {
      mount.getVolumeBuilder().getDriverBuilder().setName(volumeDriver);
    }
    for (String option : mode.split(",", -1)) {
      if (option.equals("ro")) {
        mount.setReadOnly(true);
      } else if (option.equals("nocopy")) {
        mount.getVolumeBuilder().setNoCopy(true);
      } else if (PROPAGATION.matcher(option).matches()) {
        mount.getBindBuilder().setPropagation(option);
      }
    }
    return mount.build();
  }
}
