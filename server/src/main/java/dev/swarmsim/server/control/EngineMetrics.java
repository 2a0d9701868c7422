package dev.swarmsim.server.control;

import static dev.swarmsim.simulator.run.metrics.Exposition.label;

import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.engine.EngineInfo;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.metrics.Exposition;
import java.util.SortedMap;
import java.util.TreeMap;

/** Writes dockerd's metrics for each running Engine. */
final class EngineMetrics {
  private static final double NANO_CPUS = 1e9;

  private final WorldStage stage;
  private final Exposition out;
  private final SortedMap<String, Engine> engines = new TreeMap<>();
  private final SortedMap<String, EngineInfo> infos = new TreeMap<>();

  EngineMetrics(WorldStage stage, Exposition out) {
    this.stage = stage;
    this.out = out;
  }

  void write() {
    for (String node : stage.names()) {
      stage
          .engine(node)
          .ifPresent(engine -> {
            engines.put(node, engine);
            infos.put(node, engine.info());
          });
    }
    machine();
    containers();
    events();
  }

  private void machine() {
    out.family(
        "engine_daemon_engine_info",
        "gauge",
        "The information related to the engine and the OS it is running on");
    infos.forEach((node, info) ->
        out.line(
            "engine_daemon_engine_info",
            String.join(
                ",",
                label("node", node),
                label("architecture", info.description().getPlatform().getArchitecture()),
                label("os_type", info.description().getPlatform().getOs()),
                label("version", info.serverVersion())),
            1));
    out.family(
        "engine_daemon_engine_cpus_cpus",
        "gauge",
        "The number of cpus that the host system of the engine has");
    infos.forEach((node, info) ->
        out.line(
            "engine_daemon_engine_cpus_cpus",
            label("node", node),
            info.description().getResources().getNanoCpus() / NANO_CPUS));
    out.family(
        "engine_daemon_engine_memory_bytes",
        "gauge",
        "The number of bytes of memory that the host system of the engine has");
    infos.forEach((node, info) ->
        out.line(
            "engine_daemon_engine_memory_bytes",
            label("node", node),
            (double) info.description().getResources().getMemoryBytes()));
  }

  private void containers() {
    String name = "engine_daemon_container_states_containers";
    out.family(name, "gauge", "The count of containers in various states");
    engines.forEach((node, engine) -> {
      var states = new TreeMap<String, Long>();
      states.put("paused", 0L);
      states.put("running", 0L);
      states.put("stopped", 0L);
      for (Container container : engine.containers()) {
        states.merge(word(container.state()), 1L, Long::sum);
      }
      out.states(name, node, states);
    });
  }

  private void events() {
    out.family("engine_daemon_events_total", "counter", "The number of events logged");
    engines.forEach((node, engine) ->
        out.line("engine_daemon_events_total", label("node", node), (double) engine.eventCount()));
    String subscribers = "engine_daemon_events_subscribers_total";
    out.family(subscribers, "gauge", "The number of current subscribers to events");
    engines.forEach(
        (node, engine) -> out.line(subscribers, label("node", node), engine.listeners()));
  }

  private static String word(Container.State state) {
    return switch (state) {
      case RUNNING -> "running";
      case PAUSED -> "paused";
      case CREATED, RESTARTING, EXITED -> "stopped";
    };
  }
}
