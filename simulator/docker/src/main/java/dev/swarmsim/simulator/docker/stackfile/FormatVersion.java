package dev.swarmsim.simulator.docker.stackfile;

import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Mapping;
import java.util.List;

/** Version of the compose file format, from 3.0 to 3.13, and the keys that it allows. */
record FormatVersion(int minor) {
  /** Keys that a minor version added to docker's schema; {@code x-} is any extension key. */
  private record Addition(int minor, List<String> paths) {}

  private static final List<Addition> ADDITIONS =
      List.of(
          since(1, "secrets", "services.*.secrets"),
          since(
              2,
              "networks.*.attachable",
              "services.*.build.cache_from",
              "services.*.deploy.endpoint_mode"),
          since(
              3,
              "configs",
              "services.*.build.labels",
              "services.*.configs",
              "services.*.credential_spec",
              "services.*.deploy.placement.preferences"),
          since(
              4,
              "x-",
              "volumes.*.name",
              "services.*.build.network",
              "services.*.build.target",
              "services.*.deploy.update_config.order",
              "services.*.healthcheck.start_period"),
          since(
              5,
              "configs.*.name",
              "networks.*.name",
              "secrets.*.name",
              "services.*.build.shm_size",
              "services.*.deploy.resources.reservations.generic_resources",
              "services.*.isolation"),
          since(6, "services.*.volumes.*.tmpfs"),
          since(7, "*.*.x-", "services.*.deploy.rollback_config", "services.*.init"),
          since(
              8,
              "*.*.template_driver",
              "secrets.*.driver",
              "secrets.*.driver_opts",
              "services.*.credential_spec.config",
              "services.*.deploy.placement.max_replicas_per_node"),
          since(
              9,
              "services.*.build.extra_hosts",
              "services.*.cgroupns_mode",
              "services.*.deploy.resources.limits.pids"),
          since(12, "services.*.healthcheck.start_interval"),
          since(13, "services.*.networks.*.driver_opts", "services.*.oom_score_adj"));

  private static Addition since(int minor, String... paths) {
    return new Addition(minor, List.of(paths));
  }

  /** Returns the declared version; a missing one and {@code 3} mean the latest. */
  static String declared(Mapping file) {
    String version = file.text("version");
    return version.isEmpty() || version.equals("3") ? "3.13" : version;
  }

  static FormatVersion of(Mapping file) throws ComposeException {
    String version = declared(file);
    if (!version.matches("3\\.([0-9]|1[0-3])")) {
      throw new ComposeException(file.place(), "unsupported Compose file version: " + version);
    }
    return new FormatVersion(Integer.parseInt(version.substring(2)));
  }

  /** Returns whether a key was introduced after this version. */
  boolean predates(KeyPath parent, String key) {
    KeyPath path = parent.child(key.startsWith("x-") ? "x-" : key);
    return ADDITIONS.stream()
        .anyMatch(added -> added.minor() > minor && added.paths().stream().anyMatch(path::matches));
  }

  /** Returns whether the value is a port or volume and this version has only their short form. */
  boolean requiresShortForm(KeyPath path) {
    return minor < 2
        && (path.matches("services.*.ports.*") || path.matches("services.*.volumes.*"));
  }
}
