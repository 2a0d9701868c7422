package dev.swarmsim.simulator.docker.stackfile;

import dev.swarmsim.simulator.docker.opts.ResourceAmounts;
import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Scalar;
import java.util.List;
import java.util.Locale;

/**
 * Casts interpolated strings at the keys where docker allows variables for numbers and booleans
 * (docker/cli, loader/interpolate).
 */
final class TypeCasts {
  private static final List<String> INTEGERS =
      List.of(
          "services.*.configs.[].mode",
          "services.*.secrets.[].mode",
          "services.*.healthcheck.retries",
          "services.*.deploy.replicas",
          "services.*.deploy.update_config.parallelism",
          "services.*.deploy.rollback_config.parallelism",
          "services.*.deploy.restart_policy.max_attempts",
          "services.*.deploy.placement.max_replicas_per_node",
          "services.*.ports.[].target",
          "services.*.ports.[].published",
          "services.*.ulimits.*",
          "services.*.ulimits.*.*",
          "services.*.oom_score_adj");
  private static final List<String> DECIMALS =
      List.of(
          "services.*.deploy.update_config.max_failure_ratio",
          "services.*.deploy.rollback_config.max_failure_ratio");
  private static final List<String> BOOLEANS =
      List.of(
          "services.*.healthcheck.disable",
          "services.*.privileged",
          "services.*.read_only",
          "services.*.stdin_open",
          "services.*.tty",
          "services.*.volumes.[].read_only",
          "services.*.volumes.[].volume.nocopy",
          "networks.*.external",
          "networks.*.internal",
          "networks.*.attachable",
          "volumes.*.external",
          "secrets.*.external",
          "configs.*.external");

  private TypeCasts() {}

  static Scalar cast(String text, KeyPath path, Place place) throws ComposeException {
    try {
      if (INTEGERS.stream().anyMatch(path::matches)) {
        return Scalar.integer(integer(text), place);
      }
      if (DECIMALS.stream().anyMatch(path::matches)) {
        return PlainScalars.decimal(ResourceAmounts.decimal(text), place);
      }
      return BOOLEANS.stream().anyMatch(path::matches)
          ? Scalar.flag(bool(text), place)
          : Scalar.string(text, place);
    } catch (IllegalArgumentException invalid) {
      throw new ComposeException(
          place,
          "error while interpolating %s: failed to cast to expected type: %s"
              .formatted(path, invalid.getMessage()));
    }
  }

  /** Parses a decimal integer, even with a leading zero: a mode of 0440 is not octal here. */
  private static long integer(String text) {
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException invalid) {
      throw new IllegalArgumentException(
          "strconv.Atoi: parsing \"" + text + "\": invalid syntax", invalid);
    }
  }

  private static boolean bool(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "y", "yes", "true", "on" -> true;
      case "n", "no", "false", "off" -> false;
      default -> throw new IllegalArgumentException("invalid boolean: " + text);
    };
  }
}
