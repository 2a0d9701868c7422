package dev.swarmsim.simulator.docker.stackfile;

import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Mapping;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks the words of {@code deploy:} that docker sends as they are, and that dockerd rejects
 * (moby, daemon/cluster/convert). A spec cannot hold them, so the converters use the default and
 * the deployment fails when it reaches the service.
 */
final class DaemonWords {
  private DaemonWords() {}

  /** Returns dockerd's error for the first invalid word. */
  static Optional<String> rejection(Mapping deploy) {
    return Stream.of(
            check(
                deploy.mapping("restart_policy").text("condition"),
                "none|on-failure|any",
                "invalid RestartCondition: \"%s\""),
            failureAction(deploy.mapping("update_config")),
            failureAction(deploy.mapping("rollback_config")),
            check(
                deploy.text("endpoint_mode").toLowerCase(Locale.ROOT),
                "vip|dnsrr",
                "invalid resolution mode: \"%s\""))
        .flatMap(Optional::stream)
        .findFirst();
  }

  private static Optional<String> failureAction(Mapping config) {
    return check(
        config.text("failure_action"),
        "pause|continue|rollback",
        "unrecognized update failure action %s");
  }

  private static Optional<String> check(String word, String valid, String error) {
    return word.isEmpty() || word.matches(valid)
        ? Optional.empty()
        : Optional.of(error.replace("%s", word));
  }
}
