package dev.swarmsim.simulator.container.host;

import dev.swarmsim.simulator.container.files.UnixPaths;
import dev.swarmsim.simulator.engine.VolumeInfo;
import java.util.List;
import java.util.Optional;

/**
 * The directory of an NFS server that a local volume mounts (moby, {@code volume/local}).
 *
 * @param soft whether calls fail while the server is down; otherwise they wait
 */
public record NfsExport(String server, String directory, boolean soft) {
  /** The port of NFS. */
  public static final int PORT = 2049;

  /** Returns the export of a volume; empty for any other kind of volume. */
  public static Optional<NfsExport> of(VolumeInfo volume) {
    if (!volume.driver().equals("local")
        || !volume.options().getOrDefault("type", "").matches("nfs4?")) {
      return Optional.empty();
    }
    String device = volume.options().getOrDefault("device", "");
    List<String> options = List.of(volume.options().getOrDefault("o", "").split(",", -1));
    int colon = device.indexOf(":/");
    String server =
        options.stream()
            .filter(option -> option.startsWith("addr="))
            .map(option -> option.substring("addr=".length()))
            .findFirst()
            .orElse(device.substring(0, Math.max(0, colon)));
    return Optional.of(
        new NfsExport(
            server, UnixPaths.resolve("/", device.substring(colon + 1)), options.contains("soft")));
  }

  /** Returns where its files are among those of all servers. */
  String path() {
    return UnixPaths.resolve("/", server.replace('/', '_') + ":" + directory);
  }
}
