package dev.swarmsim.simulator.engine;

import dev.swarmsim.simulator.scenario.InstalledPlugin;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * A volume on a node.
 *
 * @param name 64 hexadecimal digits for an anonymous volume
 * @param driver {@code local}, or a plugin with its tag
 * @param createdAtNanos the virtual creation time
 * @param users the number of containers that mount it, including stopped ones
 */
public record VolumeInfo(
    String name,
    String driver,
    Map<String, String> labels,
    Map<String, String> options,
    boolean anonymous,
    long createdAtNanos,
    int users) {
  public VolumeInfo {
    labels = Collections.unmodifiableMap(new TreeMap<>(labels));
    options = Collections.unmodifiableMap(new TreeMap<>(options));
  }

  /** Returns the path of the volume on its node. */
  public String mountpoint() {
    return "/var/lib/docker/volumes/" + name + "/_data";
  }

  /** Returns the driver that the Engine reports for a requested one, which may be empty. */
  public static String driverFor(String requested) {
    return requested.isEmpty() || requested.equals("local")
        ? "local"
        : InstalledPlugin.tagged(requested);
  }
}
