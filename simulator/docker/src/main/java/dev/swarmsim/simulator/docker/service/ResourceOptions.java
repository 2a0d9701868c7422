package dev.swarmsim.simulator.docker.service;

import dev.swarmsim.scheduler.model.TaskSpec;
import dev.swarmsim.simulator.docker.flag.Converters;
import picocli.CommandLine.Option;

/** Flags for resource limits and reservations. */
final class ResourceOptions {
  @Option(
      names = "--limit-cpu",
      paramLabel = "CPUS",
      converter = Converters.Cpus.class,
      description = "Limit of processors.")
  private Long limitNanoCpus;

  @Option(
      names = "--limit-memory",
      paramLabel = "BYTES",
      converter = Converters.Bytes.class,
      description = "Limit of memory.")
  private Long limitMemoryBytes;

  @Option(
      names = "--reserve-cpu",
      paramLabel = "CPUS",
      converter = Converters.Cpus.class,
      description = "Processors reserved for each task.")
  private Long reserveNanoCpus;

  @Option(
      names = "--reserve-memory",
      paramLabel = "BYTES",
      converter = Converters.Bytes.class,
      description = "Memory reserved for each task.")
  private Long reserveMemoryBytes;

  /** Applies the given flags to a spec, keeping its other settings. */
  void applyTo(TaskSpec.Builder task) {
    if (limitNanoCpus != null) {
      task.getLimitsBuilder().setNanoCpus(limitNanoCpus);
    }
    if (limitMemoryBytes != null) {
      task.getLimitsBuilder().setMemoryBytes(limitMemoryBytes);
    }
    if (reserveNanoCpus != null) {
      task.getReservationsBuilder().setNanoCpus(reserveNanoCpus);
    }
    if (reserveMemoryBytes != null) {
      task.getReservationsBuilder().setMemoryBytes(reserveMemoryBytes);
    }
  }
}
