package dev.swarmsim.simulator.docker.service;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.simulator.docker.flag.Converters;
import picocli.CommandLine.Option;

/** Container flags shared by {@code service create} and {@code service update}. */
final class ContainerOptions {
  @Option(names = "--hostname", paramLabel = "NAME", description = "Host name of containers.")
  private String hostname;

  @Option(
      names = "--stop-grace-period",
      paramLabel = "DURATION",
      converter = Converters.Duration.class,
      description = "Time to stop before being killed (default 10s).")
  private Long stopGraceNanos;

  @Option(
      names = "--entrypoint",
      paramLabel = "COMMAND",
      converter = ShellWords.class,
      description = "Replaces the image's entry point.")
  private ShellWords.Line entrypoint;

  @Option(names = "--no-resolve-image", description = "Does not ask the registry for the image.")
  private boolean noResolveImage;

  /** Returns whether {@code --no-resolve-image} is set. */
  boolean noResolveImage() {
    return noResolveImage;
  }

  /** Applies the given flags to a spec, keeping its other settings. */
  void applyTo(ContainerSpec.Builder container) {
    if (hostname != null) {
      container.setHostname(hostname);
    }
    if (stopGraceNanos != null) {
      container.setStopGracePeriod(stopGraceNanos);
    }
    if (entrypoint != null) {
      container.clearCommand().addAllCommand(entrypoint.words());
    }
  }
}
