package dev.swarmsim.browser.batch;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.browser.worker.PageStandIn;
import dev.swarmsim.simulator.lessons.page.LiveSite;
import dev.swarmsim.simulator.scenario.FaultCatalogue;
import dev.swarmsim.simulator.scenario.FaultKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Compares the responses that the live page gets from the compiled worker with the JVM's. It has a
 * few faults, or all with {@code -Dbrowser.compare=all}.
 */
@Tag("slow")
class RoutesSameAsJvmTest {
  private static final Path SHELL_CASES =
      Path.of(
          "../simulator/container/src/test/resources/dev/swarmsim/simulator/container/utility/like-bash.txt");

  private static BothPlatforms both;
  private int branch = 1;

  @BeforeAll
  static void start() throws IOException {
    both = new BothPlatforms();
  }

  @BeforeEach
  void serve() {
    both.execute("serve", LiveSite.MAIN);
  }

  @AfterEach
  void compare() {
    both.assertNoDifference();
  }

  @AfterAll
  static void stop() {
    both.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "swarm | docker | service create --name web --replicas 3 -p 80:80 -e DB_PASSWORD=hunter2"
            + " nginx | secret create key - <<< hunter2",
        "kubernetes | kubectl | create deployment web --image nginx --replicas 3 | apply -f - <<<"
            + " '{apiVersion: v1, kind: Secret, metadata: {name: key}, stringData: {a: hunter2}}'"
      })
  void faultsAreDrawnExplainedAndSharedAlike(
      String orchestrator, String client, String workload, String secret) {
    open("POST swarms?managers=3&workers=3&orchestrator=" + orchestrator);
    assertTrue(send("POST " + client, workload, 15_000).contains("\"exit\":0"));
    assertTrue(send("POST " + client, secret, 1_234).contains("\"exit\":0"));
    send("POST step", "{crash: leader, for: 5s}", 20_000);
    succeed("GET beside");
    assertFalse(succeed("GET link?at=30s").contains("hunter2"));
    succeed("GET scenario?secrets=true");

    int injected = 0;
    var faults = SameAsJvmTest.ALL ? FaultCatalogue.kinds() : FaultCatalogue.kinds().subList(0, 2);
    for (FaultKind<?> fault : faults) {
      injected += send("POST step", fault.example(), 1_500).startsWith("200") ? 1 : 0;
      succeed("GET explain?what=elections");
      succeed("GET repair");
      send("GET explain?what=web", "", 0);
      send("POST step", "heal all", 0);
      send("POST step", "restart all", 1_500);
    }
    assertTrue(injected > (SameAsJvmTest.ALL ? 15 : 0), injected + " faults had an effect");
    List.of("GET reasons?of=service:web", "GET stage", "GET state", "GET nodes", "GET link?at=40s")
        .forEach(this::succeed);
    open("POST branches?at=18s");
    succeed("GET stage");
  }

  @Test
  void scriptsOfTheShellPrintAlike() throws IOException {
    String cases = Files.readString(SHELL_CASES);
    List<String> scripts =
        Pattern.compile("(?s)=== [^\n]*\n(.*?)\n--- exit")
            .matcher(cases)
            .results()
            .map(found -> found.group(1))
            .toList();
    assertTrue(scripts.size() > 40);
    open("POST swarms?managers=1&workers=0");

    for (String script : scripts) {
      assertTrue(
          send("POST shell", "cd $(mktemp -d); (\n" + script + "\n)", 1_500).contains("\"exit\":"),
          script);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      textBlock =
          """
          swarm      => systemctl stop docker; tar czf b /var/lib/docker/swarm; rm -r /var/lib/docker/swarm; tar xf b -C /; systemctl start docker; docker info
          swarm      => docker service create -q -p 80:80 nginx; curl -s w1 | base64; ssh w1 date +%F; ls -l /tmp; echo $RANDOM; help
          kubernetes => kubectl run a --image nginx; kubectl wait pod/a --for condition=Ready; kubectl describe ns; kubectl events; kubectl api-resources
          kubernetes&static-pods=true => cd /etc/kubernetes; sed -i s/bind-address/bind/ manifests/kube-scheduler.yaml; sleep 20; crictl ps -a; crictl logs $(crictl ps -ql); journalctl -u kubelet --since '1 min ago'; ps aux; curl -k https://localhost:6443/livez; explain etcd
          kubernetes&static-pods=true => cd /etc/kubernetes/pki/etcd; kubectl exec -n kube-system etcd-cp1 -- etcdctl --cacert $PWD/ca.crt --cert $PWD/server.crt --key $PWD/server.key snapshot save /var/lib/etcd/s; etcdutl snapshot restore /var/lib/etcd/s; cp -a /var/lib/etcd /tmp; kubeadm token create --print-join-command; kubectl describe pod -n kube-system etcd-cp1
          """)
  void linesOfTheTerminalRunAndAreSharedAlike(String orchestrator, String line) {
    open("POST swarms?managers=1&workers=1&orchestrator=" + orchestrator);

    assertTrue(send("POST shell", "set -e; " + line, 30_000).contains("\"exit\":0"), line);

    assertFalse(succeed("GET link?at=30s").contains("differs"));
  }

  @Test
  void aLessonIsResumedLeftAndUndoneAlike() {
    open("POST lessons?name=quorum-loss&moves=guess:0,do,next,guess:1");
    send("POST step", "crash w1", 2_000);
    assertTrue(succeed("GET lesson").contains("mistake"));
    List.of("POST lesson/undo", "POST lesson/do", "POST lesson/skip", "GET lesson", "GET stage")
        .forEach(this::succeed);
  }

  private void open(String line) {
    succeed(line);
    branch++;
  }

  private String succeed(String line) {
    String response = send(line, "", 0);
    assertTrue(response.startsWith("200"), line + ": " + response);
    return response;
  }

  private String send(String line, String body, long millis) {
    return both.execute(
        "request",
        PageStandIn.request(line, Integer.toString(branch), body),
        Long.toString(millis));
  }
}
