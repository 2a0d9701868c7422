package dev.swarmsim.simulator.container.settings;

import dev.swarmsim.simulator.scenario.HostSetup;
import java.util.ArrayDeque;
import java.util.List;
import java.util.stream.Stream;

/**
 * Decides whether the source of a bind mount exists on a machine.
 *
 * <p>A directory that {@code docker run -v} has created and that stays empty is still missing for a
 * later bind mount, unlike in Docker.
 */
final class HostPaths {
  /** Paths that every machine has, with everything below them. */
  private static final List<String> SYSTEM =
      List.of(
          "/bin",
          "/boot",
          "/dev",
          "/etc/hostname",
          "/etc/hosts",
          "/etc/localtime",
          "/etc/machine-id",
          "/etc/passwd",
          "/etc/resolv.conf",
          "/etc/timezone",
          "/lib",
          "/lib64",
          "/proc",
          "/run/docker.sock",
          "/sbin",
          "/sys",
          "/usr",
          "/var/lib/docker",
          "/var/run/docker.sock");

  /** Directories that every machine has, but without content. */
  private static final List<String> EMPTY =
      List.of("/home/", "/media/", "/mnt/", "/opt/", "/root/", "/srv/", "/tmp/", "/var/log/");

  private HostPaths() {}

  /** Returns whether an absolute path exists. */
  static boolean exists(HostSetup host, String path) {
    String source = normalized(path);
    return EMPTY.contains(source)
        || Stream.concat(SYSTEM.stream(), host.paths().stream())
            .map(HostPaths::normalized)
            .anyMatch(present -> source.startsWith(present) || present.startsWith(source));
  }

  /** Resolves dots and ends every element with a slash, so that a prefix is a parent. */
  private static String normalized(String path) {
    var elements = new ArrayDeque<String>();
    for (String element : path.split("/", -1)) {
      switch (element) {
        case "", "." -> {}
        case ".." -> elements.pollLast();
        default -> elements.add(element + "/");
      }
    }
    return "/" + String.join("", elements);
  }
}
