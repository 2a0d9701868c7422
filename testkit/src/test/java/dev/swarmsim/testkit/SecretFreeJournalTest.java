package dev.swarmsim.testkit;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.server.EngineServer;
import dev.swarmsim.server.journal.JournalReader;
import dev.swarmsim.server.session.SessionFile;
import dev.swarmsim.server.session.SessionReplay;
import dev.swarmsim.server.session.SessionReplayResult;
import dev.swarmsim.server.threads.ThreadedHost;
import dev.swarmsim.simulator.record.TraceBuffer;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests the unrequested journal of a served cluster. */
class SecretFreeJournalTest {
  private static final String SECRET = "maple-anchor-2207";

  private static String post(String url, String body) throws IOException, InterruptedException {
    try (var client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      var request =
          HttpRequest.newBuilder(URI.create(url)).POST(HttpRequest.BodyPublishers.ofString(body));
      return client.send(request.build(), HttpResponse.BodyHandlers.ofString()).body();
    }
  }

  /** Closes the cluster, and returns the text of its journal, which must replay exactly. */
  private static String replayed(ServedCluster cluster) throws Exception {
    Path file = cluster.journal().resolve("session.jsonl");
    cluster.close();
    String text = Files.readString(file);
    SessionFile past = JournalReader.read(file);
    ScenarioSpec scenario = ScenarioRunner.reader().read("header", past.header().scenario());

    SessionReplayResult replay =
        SessionReplay.run(
            past,
            scenario,
            RunOptions.DEFAULT,
            EngineServer.handlers(scenario.cluster(), ScenarioRunner.reader()),
            TraceBuffer.lastOf(1024),
            true,
            () -> false,
            new ThreadedHost());

    assertTrue(replay.same(), replay.differingResponses() + text);
    assertFalse(text.contains("maple") || text.contains("bWFwbGU"), text);
    return text;
  }

  @Test
  void podsThatAreNamedAfterTheHashOfASecretAreReplayed() throws Exception {
    try (ServedCluster cluster = SimulatedKubernetes.of(1, 1).serve()) {
      cluster.kubectl(
          "create deployment web --image nginx -- env DB_PASSWORD=" + SECRET + " sleep 900");
      cluster.runFor(Duration.ofSeconds(30));
      cluster.kubectl("delete --wait=false " + cluster.kubectl("get pods -o name").strip());

      assertTrue(replayed(cluster).contains("DB_PASSWORD=hidden-1xxxxxxxxx"));
    }
  }

  @Test
  void secretIsHiddenBeforeTheSessionEnds() throws Exception {
    try (ServedCluster cluster = SimulatedSwarm.of(1, 0).serve()) {
      String engine = cluster.dockerHost().replace("tcp:", "http:");
      post(engine + "/secrets/create", "{\"Name\": \"a\", \"Data\": \"bWFwbGUK\"}");
      post(
          engine + "/auth",
          "{\"username\": \"a\", \"password\": \"maple\", \"serveraddress\": \"m1:5000\"}");
      post(cluster.page() + "shell", "echo " + SECRET + " | docker secret create b -");

      String soFar = Files.readString(cluster.journal().resolve("session.jsonl"));

      assertFalse(soFar.contains("maple") || soFar.contains("bWFwbGU"), soFar);
      assertTrue(replayed(cluster).contains("secret create b"));
    }
  }

  @Test
  void fileThatBecomesASecretLaterIsHiddenAtTheEnd() throws Exception {
    try (ServedCluster cluster = SimulatedSwarm.of(1, 0).serve()) {
      post(cluster.page() + "shell", "echo " + SECRET + " > a");
      post(cluster.page() + "shell", "docker secret create a a");

      assertTrue(replayed(cluster).contains("echo hidden-1xxxxxxxxx > a"));
    }
  }
}
