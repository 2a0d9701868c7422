package dev.swarmsim.simulator.dockerd;

import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.engine.EngineEvent;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.EngineInfo;
import dev.swarmsim.simulator.json.InfoJson;
import dev.swarmsim.simulator.json.TlsInfo;
import dev.swarmsim.simulator.time.VirtualClock;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** System information, events and plugins of one node. */
public final class SystemBackend {
  private final Engine engine;
  private final VirtualClock clock;

  SystemBackend(Engine engine, VirtualClock clock) {
    this.engine = engine;
    this.clock = clock;
  }

  /** Returns the error for any plugin: simulated nodes have only Docker's built-in drivers. */
  public static EngineException noSuchPlugin(String name) {
    return DaemonErrors.notFound("plugin \"" + name + "\" not found");
  }

  /** Returns the JSON tree of {@code GET /info}. */
  public Map<String, Object> info() {
    EngineInfo info = engine.info();
    Map<String, Object> json =
        InfoJson.of(info, engine.hostname(), clock.nowNanos(), info.cluster().flatMap(TlsInfo::of));
    return InfoDefaults.addedTo(json, engine.images().list().size(), engine.listeners());
  }

  /**
   * Sends the matching events to a listener: past ones immediately, later ones as they occur.
   *
   * @param sinceNanos earliest virtual time; empty for no past events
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
    long until = untilNanos.orElse(Long.MAX_VALUE);
    Consumer<EngineEvent> filtered =
        event -> {
          if (filter.matches(event)) {
            listener.accept(event);
          }
        };
    sinceNanos.ifPresent(
        since ->
            engine.events().stream()
                .filter(event -> since <= event.timeNanos() && event.timeNanos() <= until)
                .forEach(filtered));
    if (until <= clock.nowNanos()) {
      onEnd.run();
      return Optional.empty();
    }
    Runnable unsubscribe = engine.listen(filtered);
    if (untilNanos.isPresent()) {
      var unused = clock.sleep(until - clock.nowNanos()).thenRun(unsubscribe).thenRun(onEnd);
    }
    return Optional.of(unsubscribe);
  }
}
