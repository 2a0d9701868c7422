package dev.swarmsim.simulator.container.host;

import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.VolumeInfo;
import dev.swarmsim.simulator.engine.imported.HiddenValues;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What the local volume driver checks when it creates a volume (moby, volume/local). */
final class LocalVolumeRules {
  private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9_.-]+");
  private static final Pattern SIZE =
      Pattern.compile("([0-9]+(?:\\.[0-9]+)?) ?[kKmMgGtTpP]?[iI]?[bB]?");
  private static final int MAX_FILE_NAME_BYTES = 255;

  private LocalVolumeRules() {}

  /**
   * Checks the name and options of a new volume.
   *
   * @throws EngineException if the driver rejects them
   */
  static void check(VolumeInfo volume) {
    String name = volume.name();
    if (name.length() == 1) {
      throw error(
          400,
          volume,
          "volume name is too short, names should be at least two alphanumeric characters");
    }
    if (!NAME.matcher(name).matches()) {
      throw error(
          400,
          volume,
          "\""
              + name
              + "\" includes invalid characters for a local volume name, only"
              + " \"[a-zA-Z0-9][a-zA-Z0-9_.-]\" are allowed. If you intended to pass a host"
              + " directory, use absolute path");
    }
    if (name.length() > MAX_FILE_NAME_BYTES) {
      throw error(
          500,
          volume,
          "error while creating volume root path '/var/lib/docker/volumes/%1$s': mkdir /var/lib/docker/volumes/%1$s: file name too long"
              .formatted(name));
    }
    checkOptions(volume, volume.options());
  }

  private static void checkOptions(VolumeInfo volume, Map<String, String> options) {
    for (String option : options.keySet()) {
      if (!List.of("type", "o", "device", "size").contains(option)) {
        throw error(400, volume, "invalid option: \"" + option + "\"");
      }
    }
    if (Stream.of("type", "o", "device").anyMatch(options::containsKey)) {
      for (String required : List.of("device", "type")) {
        if (!options.containsKey(required)) {
          throw error(400, volume, "missing required option: \"" + required + "\"");
        }
      }
    }
    // The real Engine has accepted a size that an import has hidden.
    String quota = options.getOrDefault("size", "0");
    Matcher size = SIZE.matcher(HiddenValues.isHidden(quota) ? "0" : quota);
    if (!size.matches()) {
      throw error(500, volume, "invalid size: '" + options.get("size") + "'");
    }
    // Quotas need XFS with project quotas, which a simulated machine does not have.
    if (Double.parseDouble(size.group(1)) > 0) {
      throw error(400, volume, "quota size requested but no quota support");
    }
  }

  private static EngineException error(int status, VolumeInfo volume, String reason) {
    return new EngineException(status, "create " + volume.name() + ": " + reason);
  }
}
