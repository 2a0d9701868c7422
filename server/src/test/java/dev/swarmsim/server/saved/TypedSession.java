package dev.swarmsim.server.saved;

import dev.swarmsim.server.EngineServer;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.session.Journal;
import dev.swarmsim.server.session.SessionHeader;
import dev.swarmsim.server.session.SessionWorld;
import dev.swarmsim.server.threads.ThreadedHost;
import dev.swarmsim.simulator.base.stored.Build;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/** A session whose input and time a test supplies. */
final class TypedSession {
  static final long SECOND = 1_000_000_000;
  static final ScenarioReader PARSER = ScenarioRunner.reader();
  static final String SWARM = "managers: 3, workers: 2";
  static final String KUBERNETES = "orchestrator: kubernetes, managers: 3, workers: 2";

  final SessionWorld world;

  /** Like a served session, it begins at some date. */
  TypedSession(String cluster, long seed) throws ScenarioException {
    this(
        seed,
        "{scenario: 1, name: typed, network: {wire: direct}, cluster: {"
            + cluster
            + "}, files: {db.txt: hunter2, a.yml: '{services: {a: {image: nginx, secrets: [s]}},"
            + " secrets: {s: {file: db.txt}}}'}}");
  }

  TypedSession(long seed, String text) throws ScenarioException {
    ScenarioSpec scenario = PARSER.read("typed.yaml", text);
    long beginsNanos = new SplittableRandom(seed).nextLong(100, 100_000_000) * SECOND;
    var kubernetes =
        Optional.of(new SessionHeader.Kubernetes(true))
            .filter(_ -> scenario.orchestrator().has(Capability.KUBERNETES_API));
    var header =
        new SessionHeader(
            seed, beginsNanos, 0, false, new Build("test", "1a2b3c4", "test"), text, kubernetes);
    world =
        SessionWorld.open(
            header,
            scenario,
            RunOptions.DEFAULT,
            EngineServer.handlers(scenario.cluster(), PARSER),
            Journal.NONE,
            true,
            new ThreadedHost());
  }

  /** Sends a request, and lets time pass. */
  void send(String endpoint, String path, String body, long nanos) {
    var _ =
        world
            .endpoint(endpoint)
            .handle(
                new HttpRequest(
                    "POST", path, Map.of(), Map.of("content-type", "application/json"), body));
    world.cluster().runFor(nanos);
  }

  /** Types a command with the name of its program, or a fault in YAML, and lets time pass. */
  TypedSession type(String line, long nanos) {
    send(
        "control",
        line.startsWith("{") ? "/step" : "/" + line.substring(0, line.indexOf(' ')),
        line,
        nanos);
    return this;
  }

  SavedScenario save(boolean withSecrets) {
    var scenario = new SessionScenario();
    world.replay().join().accept(scenario);
    return scenario.save(PARSER, withSecrets);
  }
}
