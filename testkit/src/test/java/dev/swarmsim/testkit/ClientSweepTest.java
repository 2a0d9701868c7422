package dev.swarmsim.testkit;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ClientSweepTest {
  private static final String SWARM = "{scenario: 1, name: swarm, cluster: {managers: 3}%s}";

  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .proxy(HttpClient.Builder.NO_PROXY)
          .build();

  @AfterEach
  void closeClient() {
    http.shutdownNow();
  }

  private int createConfig(ClientSweep.Target cluster, String name)
      throws IOException, InterruptedException {
    int status =
        http.send(
                HttpRequest.newBuilder(
                        URI.create(
                            cluster.dockerHost().replace("tcp:", "http:") + "/configs/create"))
                    .header("Content-Type", "application/json")
                    .POST(
                        HttpRequest.BodyPublishers.ofString(
                            "{\"Name\":\"%s\",\"Data\":\"eA==\"}".formatted(name)))
                    .build(),
                HttpResponse.BodyHandlers.discarding())
            .statusCode();
    if (status >= 500) {
      throw new IOException("status " + status);
    }
    return status;
  }

  private static void assertReports(String text, String moreKeys, ClientSweep.Client client) {
    String report =
        assertThrows(
                AssertionError.class,
                () ->
                    ClientSweep.of(SWARM.formatted(moreKeys))
                        .script()
                        .trial("kill *")
                        .assertHolds(client))
            .getMessage();
    assertTrue(report.contains(text), report);
  }

  @Test
  void idempotentClientPassesEveryTrial() {
    var calls = new AtomicInteger();
    ClientSweep.of(SWARM.formatted(""))
        .script()
        .assertHolds(cluster -> {
          calls.incrementAndGet();
          createConfig(cluster, "a");
        });
    assertTrue(
        calls.get() >= 3 + 5 * 2, "three clean runs, and five faults that each need a second call");
  }

  @Test
  void addressSurvivesTheLossOfTheFirstManager() {
    assertReports(
        "Killed after its request to create config/a, it ends without config/b.",
        ", steps: [{at: 0s, crash: m1}]",
        cluster -> {
          if (createConfig(cluster, "a") == 201) {
            createConfig(cluster, "b");
          }
        });
  }

  @Test
  void randomNameIsFoundTwice() {
    var calls = new AtomicInteger();
    assertReports(
        "it creates config/a-* more than once",
        "",
        cluster -> createConfig(cluster, "a-" + calls.incrementAndGet()));
  }

  @Test
  void workOfOnlyTheFirstRunIsUndecidedAlthoughItLeavesNothing() {
    var calls = new AtomicInteger();
    assertReports(
        "only its first run has tried to",
        "",
        cluster -> {
          createConfig(cluster, "a");
          if (calls.incrementAndGet() == 1) {
            createConfig(cluster, "b");
            URI config = URI.create(cluster.dockerHost().replace("tcp:", "http:") + "/configs/b");
            http.send(
                HttpRequest.newBuilder(config).DELETE().build(),
                HttpResponse.BodyHandlers.discarding());
          }
        });
  }

  @Test
  void expectationAboutAWorkloadThatNeverExistsIsUndecided() {
    assertReports(
        "there never was a service \"web\"",
        ", steps: [{at: 0s, docker: network create web}], expect: {never: [{that: running(web) >"
            + " 3}]}",
        cluster -> createConfig(cluster, "a"));
  }

  @Test
  void unrepeatableClientIsUndecided() {
    var calls = new AtomicInteger();
    assertReports(
        "UNDECIDED: The program is not repeatable",
        "",
        cluster -> {
          createConfig(cluster, "a");
          createConfig(cluster, calls.incrementAndGet() == 1 ? "b" : "a");
        });
  }

  @Test
  void expectationMustHoldWithoutFaults() {
    assertReports(
        "even without a fault, it breaks the expectation",
        ", expect: {never: [{that: writable}]}",
        cluster -> createConfig(cluster, "a"));
  }

  @Test
  void controllerThatKeepsWritingIsStopped() {
    String report =
        assertThrows(
                AssertionError.class,
                () ->
                    ClientSweep.of(SWARM.formatted(""))
                        .timeout(Duration.ofSeconds(8))
                        .assertHolds(cluster -> {
                          for (int i = 0; ; i++) {
                            createConfig(cluster, "a" + i);
                          }
                        }))
            .getMessage();
    assertTrue(report.contains("never comes to rest"), report);
  }

  /** Follows the events until the connection ends. */
  private void watch(ClientSweep.Target cluster) throws IOException, InterruptedException {
    URI events = URI.create(cluster.dockerHost().replace("tcp:", "http:") + "/events");
    http.send(HttpRequest.newBuilder(events).build(), HttpResponse.BodyHandlers.discarding());
  }

  @Test
  void controllerThatCrashesFailsUnlessThatIsIgnored() {
    ClientSweep sweep =
        ClientSweep.of(SWARM.formatted("")).patience(Duration.ofSeconds(1)).trial("lose-request *");
    ClientSweep.Client controller =
        cluster -> {
          createConfig(cluster, "a");
          watch(cluster);
        };

    String report =
        assertThrows(AssertionError.class, () -> sweep.assertHolds(controller)).getMessage();

    assertTrue(report.contains("[crashed] exit code 1: java.io.IOException"), report);
    sweep.ignore("crashed").assertHolds(controller);
  }

  @Test
  void controllerThatStaysIdleAfterARestartIsUndecided() {
    ClientSweep sweep =
        ClientSweep.of(SWARM.formatted(""))
            .patience(Duration.ofSeconds(1))
            .timeout(Duration.ofSeconds(8))
            .trial("restart at 0s");
    ClientSweep.Client controller =
        cluster -> {
          if (createConfig(cluster, "lock") == 201) {
            watch(cluster);
          }
          new CountDownLatch(1).await();
        };

    String report =
        assertThrows(AssertionError.class, () -> sweep.assertHolds(controller)).getMessage();

    assertTrue(report.contains("UNDECIDED") && report.contains("it did not watch events"), report);
  }
}
