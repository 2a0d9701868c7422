package dev.swarmsim.simulator.scenario;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The address, plugins, generic resources and host paths of a machine.
 *
 * @param ip its IPv4 address; empty for the default, see {@link NodePlan#ip()}
 * @param plugins the plugins that are installed in addition to the built-in drivers
 * @param genericResources by kind, as {@code dockerd --node-generic-resource} would set them
 * @param paths absolute paths that exist, each with its parents and everything below it, in
 *     addition to system paths such as {@code /proc}
 * @param platform that of its processor
 * @param origin in the setup of a group, the swarm file that defines each of its machines instead
 */
public record HostSetup(
    Optional<String> ip,
    List<InstalledPlugin> plugins,
    SortedMap<String, Units> genericResources,
    List<String> paths,
    CpuPlatform platform,
    Optional<ImportedCluster> origin) {

  /** The default address, no plugins, no generic resources, and the usual directories of Linux. */
  public static final HostSetup STANDARD =
      new HostSetup(
          Optional.empty(),
          List.of(),
          new TreeMap<>(),
          List.of(
              "/data", "/etc", "/home", "/media", "/mnt", "/opt", "/root", "/run", "/srv", "/tmp",
              "/var"));

  public HostSetup {
    plugins = plugins.stream().distinct().sorted(InstalledPlugin.ORDER).toList();
    genericResources = Collections.unmodifiableSortedMap(new TreeMap<>(genericResources));
    paths = List.copyOf(paths);
  }

  /** Creates a setup that does not refer to a swarm file. */
  public HostSetup(
      Optional<String> ip,
      List<InstalledPlugin> plugins,
      SortedMap<String, Units> genericResources,
      List<String> paths) {
    this(ip, plugins, genericResources, paths, CpuPlatform.AMD64, Optional.empty());
  }

  /** Returns this setup with another address. */
  public HostSetup withIp(String address) {
    return new HostSetup(
        Optional.of(address), plugins, genericResources, paths, platform, Optional.empty());
  }

  /** Returns this setup with another platform. */
  public HostSetup withPlatform(CpuPlatform other) {
    return new HostSetup(ip, plugins, genericResources, paths, other, origin);
  }

  /** Returns whether a plugin provides a driver; the tag {@code latest} may be omitted. */
  public boolean hasPlugin(InstalledPlugin.Kind kind, String driver) {
    String name = InstalledPlugin.tagged(driver);
    return plugins.stream()
        .anyMatch(
            plugin -> plugin.kind() == kind && InstalledPlugin.tagged(plugin.name()).equals(name));
  }

  /** The units of one kind of generic resource. */
  public sealed interface Units {
    /** Interchangeable units: {@code gpu: 2}. */
    record Discrete(long count) implements Units {}

    /** Units with an identity: {@code gpu: [GPU-1f, GPU-2c]}. */
    record Named(List<String> names) implements Units {
      public Named {
        names = List.copyOf(names);
      }
    }
  }
}
