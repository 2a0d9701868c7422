package dev.swarmsim.server.api;

import static dev.swarmsim.simulator.base.text.Durations.SECOND_NANOS;

import dev.swarmsim.scheduler.model.NodeDescription;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.dockerd.ContainerBackend;
import dev.swarmsim.simulator.engine.json.Rfc3339;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * JSON of container statistics. Simulated processes use no CPU time, and the memory that the
 * scenario gives them; limits and machine size are the configured ones.
 */
final class StatsJson {
  private static final String NEVER = "0001-01-01T00:00:00Z";

  /** Memory counters of cgroups v1. */
  private static final List<String> MEMORY =
      List.of(
          "active_anon",
          "active_file",
          "cache",
          "dirty",
          "inactive_anon",
          "inactive_file",
          "mapped_file",
          "pgfault",
          "pgmajfault",
          "pgpgin",
          "pgpgout",
          "rss",
          "rss_huge",
          "unevictable",
          "writeback");

  private StatsJson() {}

  static Map<String, Object> of(
      Container container, ContainerBackend.Stats stats, NodeDescription machine, long nowNanos) {
    boolean runs = container.state().alive();
    return new JsonObject()
        .put("read", runs ? Rfc3339.text(nowNanos) : NEVER)
        .put("preread", runs ? Rfc3339.text(Math.max(0, nowNanos - SECOND_NANOS)) : NEVER)
        .put("pids_stats", runs ? Map.of("current", stats.processes()) : Map.of())
        .put("blkio_stats", disks())
        .put("num_procs", 0)
        .put("storage_stats", Map.of())
        .put("cpu_stats", cpu(machine, nowNanos, runs))
        .put("precpu_stats", cpu(machine, Math.max(0, nowNanos - SECOND_NANOS), runs))
        .put("memory_stats", runs ? memory(stats) : Map.of())
        .put("name", "/" + container.name())
        .put("id", container.id())
        .putIfAny("networks", runs ? networks(container) : Map.of())
        .build();
  }

  private static Map<String, Object> disks() {
    var counters = new JsonObject();
    for (String what :
        List.of(
            "io_service_bytes",
            "io_serviced",
            "io_queue",
            "io_service_time",
            "io_wait_time",
            "io_merged",
            "io_time",
            "sectors")) {
      counters.put(what + "_recursive", List.of());
    }
    return counters.build();
  }

  private static Map<String, Object> cpu(NodeDescription machine, long nowNanos, boolean runs) {
    int cpus = (int) Math.max(1, machine.getResources().getNanoCpus() / SECOND_NANOS);
    var usage = new JsonObject().put("total_usage", 0);
    if (runs) {
      usage.put("percpu_usage", Collections.nCopies(cpus, 0));
    }
    usage.put("usage_in_kernelmode", 0).put("usage_in_usermode", 0);
    Map<String, Object> throttling =
        new JsonObject()
            .put("periods", 0)
            .put("throttled_periods", 0)
            .put("throttled_time", 0)
            .build();
    var json = new JsonObject().put("cpu_usage", usage.build());
    if (runs) {
      json.put("system_cpu_usage", nowNanos * cpus).put("online_cpus", cpus);
    }
    return json.put("throttling_data", throttling).build();
  }

  private static Map<String, Object> memory(ContainerBackend.Stats stats) {
    var counters = new JsonObject();
    for (String scope : List.of("", "total_")) {
      MEMORY.forEach(
          what -> counters.put(scope + what, what.equals("rss") ? stats.memoryBytes() : 0));
    }
    return new JsonObject()
        .put("usage", stats.memoryBytes())
        .put("max_usage", stats.memoryBytes())
        .put("stats", counters.build())
        .put("limit", stats.memoryLimitBytes())
        .build();
  }

  private static Map<String, Object> networks(Container container) {
    var networks = new JsonObject();
    List<?> all = container.task().getNetworksList();
    for (int i = 0; i < all.size(); i++) {
      var counters = new JsonObject();
      for (String way : new String[] {"rx", "tx"}) {
        for (String what : new String[] {"bytes", "packets", "errors", "dropped"}) {
          counters.put(way + "_" + what, 0);
        }
      }
      networks.put("eth" + i, counters.build());
    }
    return networks.build();
  }
}
