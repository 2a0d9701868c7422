package dev.swarmsim.simulator.engine.dockerd;

import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.engine.EngineEvent;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.EngineInfo;
import dev.swarmsim.simulator.engine.PluginInfo;
import dev.swarmsim.simulator.engine.json.InfoJson;
import dev.swarmsim.simulator.engine.json.TlsInfo;
import dev.swarmsim.simulator.scenario.CpuPlatform;
import dev.swarmsim.simulator.scenario.InstalledPlugin;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** System information, events and plugins of one node. */
public final class SystemBackend {
  /** The newest version of the Engine API that is served. */
  public static final String API_VERSION = "1.50";

  /** The oldest version of the Engine API that is served. */
  public static final String MIN_API_VERSION = "1.24";

  private final Engine engine;
  private final VirtualClock clock;

  SystemBackend(Engine engine, VirtualClock clock) {
    this.engine = engine;
    this.clock = clock;
  }

  /** Lists the installed plugins that match the filters {@code capability} and {@code enabled}. */
  public List<PluginInfo> plugins(Filters filters) {
    filters.allowKeys("capability", "enabled");
    filters.allowBooleans("enabled");
    return PluginInfo.allOf(engine.info().description()).stream()
        .filter(plugin ->
            filters.matchesBoolean("enabled", true)
                && filters.matches("capability", plugin.capabilities()::contains))
        .toList();
  }

  /**
   * Finds a plugin by name, or else by a prefix of its id.
   *
   * @throws EngineException if it is not installed
   */
  public PluginInfo plugin(String reference) {
    List<PluginInfo> all = plugins(Filters.NONE);
    return all.stream()
        .filter(plugin -> plugin.name().equals(InstalledPlugin.tagged(reference)))
        .findFirst()
        .or(() -> all.stream().filter(plugin -> plugin.id().startsWith(reference)).findFirst())
        .orElseThrow(() -> DaemonErrors.notFound("plugin \"" + reference + "\" not found"));
  }

  /** Returns the JSON tree of {@code GET /info}. */
  public Map<String, Object> info() {
    EngineInfo info = engine.info();
    Map<String, Object> json =
        InfoJson.of(
            info,
            engine.hostname(),
            clock.nowNanos() + engine.clockOffsetNanos(),
            info.cluster().flatMap(TlsInfo::of));
    return InfoDefaults.addedTo(json, engine.images().list().size(), engine.listeners());
  }

  /**
   * Sends the matching events to a listener: past ones immediately, later ones as they occur.
   *
   * @param sinceNanos earliest virtual time; past events are sent only if a start or an end is
   *     given
   * @param untilNanos latest virtual time; empty for no end
   * @param onEnd called when {@code untilNanos} is reached
   * @return an action that unsubscribes; empty if the stream has already ended
   */
  public Optional<Runnable> events(
      EventFilter filter,
      Optional<Long> sinceNanos,
      Optional<Long> untilNanos,
      Consumer<EngineEvent> listener,
      Runnable onEnd) {
    Timestamps.requireOrdered(sinceNanos, untilNanos);
    long until = untilNanos.orElse(Long.MAX_VALUE);
    Consumer<EngineEvent> filtered =
        event -> {
          if (filter.matches(event)) {
            listener.accept(event);
          }
        };
    sinceNanos
        .or(() -> untilNanos.map(_ -> Long.MIN_VALUE))
        .ifPresent(since ->
            engine.events().stream()
                .filter(event -> since <= event.timeNanos() && event.timeNanos() <= until)
                .forEach(filtered));
    if (until <= clock.nowNanos()) {
      onEnd.run();
      return Optional.empty();
    }
    Runnable unsubscribe = engine.listen(filtered);
    if (untilNanos.isPresent()) {
      var _ = clock.sleep(until - clock.nowNanos()).thenRun(unsubscribe).thenRun(onEnd);
    }
    return Optional.of(unsubscribe);
  }

  /** Returns the architecture that {@code docker version} shows for an Engine. */
  public static String architecture(EngineInfo info) {
    String reported = info.description().getPlatform().getArchitecture();
    return CpuPlatform.named(reported).map(CpuPlatform::architecture).orElse(reported);
  }
}
