package dev.swarmsim.simulator.docker.container;

import dev.swarmsim.simulator.dockerd.ContainerBackend;
import java.util.OptionalLong;
import picocli.CommandLine.Option;

/** How long a container may take to end. */
final class GraceOption {
  @Option(
      names = {"-t", "--timeout", "--time"},
      paramLabel = "SECONDS",
      description = "Seconds until it is killed (default 10); a negative number is for ever.")
  private Integer seconds;

  /** In nanoseconds; empty for what the container was made with. */
  OptionalLong nanos() {
    if (seconds == null) {
      return OptionalLong.empty();
    }
    return OptionalLong.of(ContainerBackend.graceNanos(seconds));
  }
}
