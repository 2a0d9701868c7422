package dev.swarmsim.cli.browser;

import dev.swarmsim.server.EngineServer;
import dev.swarmsim.server.ListenOptions;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.live.LiveWorld;
import dev.swarmsim.server.session.Branches;
import dev.swarmsim.server.session.Journal;
import dev.swarmsim.server.session.SessionHeader;
import dev.swarmsim.server.session.SessionWorld;
import dev.swarmsim.server.threads.ThreadedHost;
import dev.swarmsim.simulator.base.stored.Build;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A served swarm with its page open. It starts paused, so that tests move virtual time. */
final class ServedPage implements AutoCloseable {
  final SessionWorld world;
  final EngineServer server;
  final Browser browser;
  private boolean stopped;

  /**
   * @param cluster the keys of a scenario's {@code cluster}
   */
  ServedPage(String cluster, long seed, Browser.Screen screen)
      throws IOException, ScenarioException {
    Chromium.shared(); // Skips the test before anything is opened.
    ScenarioReader reader = ScenarioRunner.reader();
    String text = "scenario: 1\nname: page\nnetwork: {wire: direct}\ncluster: {" + cluster + "}\n";
    ScenarioSpec scenario = reader.read("page", text);
    var header = new SessionHeader(seed, 0, 0, false, new Build("test", "1a2b3c4", "test"), text);
    world =
        SessionWorld.open(
            header,
            scenario,
            RunOptions.DEFAULT,
            EngineServer.handlers(scenario.cluster(), reader),
            Journal.NONE,
            true,
            new ThreadedHost());
    server = EngineServer.open(world, scenario.cluster().names(), ListenOptions.free());
    world.live().start(System::nanoTime);
    browser = Browser.open("http://127.0.0.1:" + server.control().getPort() + "/", screen);
    browser.await("document.documentElement.dataset.drawn");
    browser.eval("import('./web/live/live.js').then(module => { window.page = module.page; })");
  }

  SessionWorld branch(int id) {
    return world.branches().all().stream()
        .filter(branch -> branch.id() == id)
        .findFirst()
        .orElseThrow()
        .world();
  }

  /** Sends a request to the control port, without waiting for the response. */
  void post(String path, String body) {
    var _ =
        world.endpoint("control").handle(new HttpRequest("POST", path, Map.of(), Map.of(), body));
  }

  void createService(int replicas) {
    post("/docker", "service create -d --name web --replicas " + replicas + " nginx");
    pass(Branches.MAIN, 10);
  }

  /** Applies manifests, without waiting for the response. */
  void apply(String manifests) {
    post(
        "/kubectl",
        Json.compact(Map.of("line", "apply -f a.yaml", "files", Map.of("a.yaml", manifests))));
  }

  /**
   * Returns the manifests of a workload and its namespace.
   *
   * @param podSpec further keys of its pods, each followed by a comma
   */
  static String workload(String kind, String namespace, String name, int replicas, String podSpec) {
    return """
    ---
    {apiVersion: v1, kind: Namespace, metadata: {name: %2$s}}
    ---
    apiVersion: apps/v1
    kind: %1$s
    metadata: {namespace: %2$s, name: %3$s}
    spec:
      replicas: %4$s
      selector: {matchLabels: {app: %3$s}}
      template:
        metadata: {labels: {app: %3$s}}
        spec: {%5$s containers: [{name: a, image: nginx, resources: {requests: {cpu: 50m, memory: 128Mi}}}]}
    """
        .formatted(kind, namespace, name, replicas, podSpec);
  }

  /** Advances a branch, and waits until the page shows that time. */
  void pass(int id, long seconds) {
    LiveWorld live = branch(id).live();
    live.skip(TimeUnit.SECONDS.toNanos(seconds)).join();
    browser.await("page.player.time >= " + live.nowNanos() / 1_000);
  }

  /**
   * Advances the branch that the page shows until a JavaScript expression is truthy. Use it after a
   * click, whose request could arrive only after a fixed time has passed.
   */
  void passUntil(String condition) {
    browser.await("page.post('skip?for=1s').then(() => %s)".formatted(condition));
  }

  /** Chooses an item from a node's menu. */
  void choose(String node, String item) {
    browser.click("[data-node=" + node + "]");
    browser.clickText(item);
  }

  void stopServer() {
    if (!stopped) {
      stopped = true;
      server.close();
      world.live().close();
    }
  }

  @Override
  public void close() {
    browser.close();
    stopServer();
  }
}
