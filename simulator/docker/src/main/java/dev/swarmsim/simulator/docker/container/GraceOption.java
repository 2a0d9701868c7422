package dev.swarmsim.simulator.docker.container;

import dev.swarmsim.simulator.engine.dockerd.ContainerBackend;
import java.util.OptionalLong;
import picocli.CommandLine.Option;

/** Flag for a container's stop timeout. */
final class GraceOption {
  @Option(
      names = {"-t", "--timeout", "--time"},
      paramLabel = "SECONDS",
      description = "Seconds until it is killed (default 10); a negative number is for ever.")
  private Integer seconds;

  /** Returns the timeout; empty to use the container's own. */
  OptionalLong nanos() {
    if (seconds == null) {
      return OptionalLong.empty();
    }
    return OptionalLong.of(ContainerBackend.graceNanos(seconds));
  }
}
