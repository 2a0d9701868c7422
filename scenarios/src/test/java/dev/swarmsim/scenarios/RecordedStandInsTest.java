package dev.swarmsim.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.server.EngineServer;
import dev.swarmsim.server.journal.JournalReader;
import dev.swarmsim.server.session.Journal;
import dev.swarmsim.server.session.RestoreResult;
import dev.swarmsim.server.session.SessionFile;
import dev.swarmsim.server.session.SessionWorld;
import dev.swarmsim.server.threads.ThreadedHost;
import dev.swarmsim.simulator.lessons.play.LessonPlay;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * The sessions of 9950b02 resume with every acknowledged write, also those with containers that run
 * only in the simulation. The README beside them describes them.
 */
class RecordedStandInsTest {
  private static final Path RECORDED = Path.of("src/test/resources/recorded/session-9950b02");

  private SessionWorld world;

  @AfterEach
  void close() {
    world.live().close();
  }

  @Test
  void projectContainersAndServicesAreRestored() throws Exception {
    resume("stand-ins");

    assertEquals(
        List.of("box", "database", "shop-db-1", "shop-web-1"),
        typed("m1", "docker ps -a --format '{{.Names}}' | grep -vF . | sort"));
    assertEquals(
        List.of("closed 1", "idle 2", "store 1", "typo 2"),
        typed(
            "m1",
            "docker service inspect -f '{{.Spec.Name}} {{.Spec.Mode.Replicated.Replicas}}'"
                + " closed idle store typo"));
    assertEquals(List.of("last"), typed("m1", "docker config ls --format '{{.Name}}'"));
    assertEquals(
        List.of("from compose"),
        typed("m1", "docker run --rm -v shop_data:/data alpine cat /data/first"));
  }

  @Test
  void podsAndDeploymentsAreRestored() throws Exception {
    resume("pods");

    assertEquals(
        List.of("pod/box", "deployment.apps/store", "deployment.apps/typo", "configmap/last"),
        typed("cp1", "kubectl get pod/box deploy/store deploy/typo configmap/last -o name"));
  }

  @Test
  void lessonIsAtItsThirdStep() throws Exception {
    resume("lesson");

    LessonPlay play = world.live().lesson().orElseThrow();
    assertEquals(3, play.stepNumber());
    assertEquals(2, play.guesses());
  }

  private void resume(String session) throws Exception {
    SessionFile past = JournalReader.read(RECORDED.resolve(session).resolve("session.jsonl"));
    ScenarioReader reader = ScenarioRunner.reader();
    ScenarioSpec scenario = reader.read(session, past.header().scenario());
    world =
        SessionWorld.open(
            past.header(),
            scenario,
            RunOptions.DEFAULT,
            EngineServer.handlers(scenario.cluster(), reader),
            Journal.NONE,
            true,
            new ThreadedHost());

    RestoreResult restored = world.restore(past, past.endNanos(), () -> false);

    assertEquals(past.calls(), restored.requests());
    assertEquals(List.of(), restored.differingResponses());
  }

  private List<String> typed(String machine, String line) {
    var result = world.cluster().commands().terminal().run(machine, line);
    assertTrue(world.cluster().await(result, TimeUnit.MINUTES.toNanos(1)), line);
    assertEquals(0, result.join().exitCode(), result.join().stderr());
    return result.join().stdout().lines().toList();
  }
}
