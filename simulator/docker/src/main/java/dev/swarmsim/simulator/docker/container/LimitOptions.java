package dev.swarmsim.simulator.docker.container;

import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.docker.flag.Converters;
import picocli.CommandLine.Option;

/** The limits that {@code docker run} sets and {@code docker update} changes. */
final class LimitOptions {
  @Option(
      names = {"-m", "--memory"},
      paramLabel = "BYTES",
      converter = Converters.Bytes.class,
      description = "Memory limit.")
  private Long memory;

  @Option(
      names = "--memory-reservation",
      paramLabel = "BYTES",
      converter = Converters.Bytes.class,
      description = "Soft memory limit.")
  private Long memoryReservation;

  @Option(
      names = "--memory-swap",
      paramLabel = "BYTES",
      converter = Converters.SwapBytes.class,
      description = "Limit of memory and swap together; -1 for none.")
  private Long memorySwap;

  @Option(
      names = "--cpus",
      paramLabel = "N",
      converter = Converters.Cpus.class,
      description = "CPU limit.")
  private Long nanoCpus;

  @Option(
      names = {"-c", "--cpu-shares"},
      paramLabel = "N",
      converter = Converters.Whole.class,
      description = "Relative CPU weight.")
  private Long cpuShares;

  @Option(
      names = "--cpu-period",
      paramLabel = "MICROSECONDS",
      converter = Converters.Whole.class,
      description = "Period of the CPU quota.")
  private Long cpuPeriod;

  @Option(
      names = "--cpu-quota",
      paramLabel = "MICROSECONDS",
      converter = Converters.Whole.class,
      description = "CPU time in each period.")
  private Long cpuQuota;

  @Option(names = "--cpuset-cpus", paramLabel = "LIST", description = "Allowed CPUs, such as 0-3.")
  private String cpusetCpus = "";

  @Option(names = "--cpuset-mems", paramLabel = "LIST", description = "Allowed memory nodes.")
  private String cpusetMems = "";

  @Option(
      names = "--blkio-weight",
      paramLabel = "N",
      converter = Converters.Whole.class,
      description = "Relative I/O weight, 10 to 1000.")
  private Long blkioWeight;

  @Option(
      names = "--pids-limit",
      paramLabel = "N",
      converter = Converters.Whole.class,
      description = "Limit of processes; -1 for none.")
  private Long pidsLimit;

  /** Adds the flags to a {@code HostConfig}. */
  JsonObject addTo(JsonObject host) {
    return host.put("Memory", memory)
        .put("MemoryReservation", memoryReservation)
        .put("MemorySwap", memorySwap)
        .put("NanoCpus", nanoCpus)
        .put("CpuShares", cpuShares)
        .put("CpuPeriod", cpuPeriod)
        .put("CpuQuota", cpuQuota)
        .put("CpusetCpus", cpusetCpus)
        .put("CpusetMems", cpusetMems)
        .put("BlkioWeight", blkioWeight)
        .put("PidsLimit", pidsLimit);
  }
}
