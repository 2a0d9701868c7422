package dev.swarmsim.browser.worker;

import dev.swarmsim.server.control.SimulationControlApi;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.session.Journal;
import dev.swarmsim.server.session.SessionHeader;
import dev.swarmsim.server.session.SessionWorld;
import dev.swarmsim.simulator.base.stored.Build;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/** A session without thread, socket or file. Requests and responses are JSON texts. */
public final class WorkerSession {
  /** Only a stored journal names its build. */
  private static final Build UNRECORDED = new Build("", "", "");

  private final TimerHost host;
  private final WorkerRoutes routes;

  /**
   * Forms the main cluster. All clusters of the session boot at 0:00, so the page's clock is that
   * of a scenario file.
   *
   * @param clock the real clock, in nanoseconds
   */
  public WorkerSession(String scenarioText, LongSupplier clock) throws ScenarioException {
    this.host = new TimerHost(clock);
    ScenarioReader reader = ScenarioRunner.reader();
    ScenarioSpec scenario = reader.read("the main cluster", scenarioText);
    SessionWorld main =
        SessionWorld.open(
            new SessionHeader(scenario.seed(), 0, 1, false, UNRECORDED, scenarioText),
            scenario,
            RunOptions.DEFAULT,
            (live, _) -> new SimulationControlApi(live, scenario.cluster(), reader),
            Journal.NONE,
            true,
            host);
    this.routes = new WorkerRoutes(main, reader);
    main.live().start(clock);
  }

  /**
   * Starts a request. It makes progress in the following turns.
   *
   * @param json has the texts {@code method}, {@code path} and {@code body}, and the object {@code
   *     query}
   * @param responded receives the status and the body
   */
  public void request(String json, BiConsumer<Integer, String> responded) {
    var _ =
        CompletableFuture.completedFuture(json)
            .thenCompose(text -> routes.handle(parse(text)))
            .exceptionally(SimulationControlApi::errorResponse)
            .thenAccept(response ->
                responded.accept(response.status(), ((HttpResponse.Complete) response).body()));
  }

  /** Does the work that is due, and returns the real nanoseconds until there is more. */
  public long turn() {
    return host.turn();
  }

  private static HttpRequest parse(String json) {
    var fields = (Map<?, ?>) Json.parse(json);
    var query = new TreeMap<String, List<String>>();
    ((Map<?, ?>) fields.get("query"))
        .forEach((name, value) -> query.put((String) name, List.of((String) value)));
    return new HttpRequest(
        (String) fields.get("method"),
        (String) fields.get("path"),
        query,
        Map.of(),
        (String) fields.get("body"));
  }
}
