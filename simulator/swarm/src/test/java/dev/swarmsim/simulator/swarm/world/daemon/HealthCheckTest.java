package dev.swarmsim.simulator.swarm.world.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.swarm.world.SingleEngineFixture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Health checks in the small shell. Outputs and exit codes are those of dockerd 20.10.24. */
class HealthCheckTest extends SingleEngineFixture {
  private static final String FAST = " --health-interval 1s --health-timeout 1500ms ";

  @BeforeEach
  void createNetwork() {
    docker("network create -d overlay --attachable net");
  }

  /** Creates a service whose task stays in place while its check fails. */
  private void start(String check, String container) {
    docker(
        "service create -d --name box --network net --constraint node.role==manager -e A=b"
            + " --health-retries 99 --health-cmd '"
            + check
            + "'"
            + FAST
            + container);
  }

  private String firstProbe() {
    swarm.pass(6);
    return docker(
            "inspect -f '{{with index .State.Health.Log 0}}{{.ExitCode}} {{.Output}}{{end}}' "
                + docker("ps -q").strip())
        .strip();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      quoteCharacter = '^',
      textBlock =
          """
          nginx            ~ echo a; sleep 10            ~ -1 Health check exceeded timeout (1.5s)
          nginx            ~ sleep 1; echo $A; exit 3    ~ 3 b
          nginx            ~ cat /none                   ~ 1 cat: /none: No such file or directory
          nginx            ~ wget -qO- db                ~ 1 wget: bad address 'db'
          nginx            ~ curl localhost && nc -z db 1 ~ 1 nc: bad address 'db'
          nginx            ~ test -n "$B"                ~ 1
          busybox sleep 1d ~ wget -qO- localhost:81      ~ 1 wget: can't connect to remote host (127.0.0.1): Connection refused
          shop/app sleep 1d ~ test -f /tmp/alive         ~ 1
          postgres         ~ pg_isready || exit 1        ~ 0
          nginx            ~ curl -f localhost/up | grep -q ok ~ 0
          nginx            ~ test -f /var/run/nginx.pid  ~ 0
          nginx            ~ nc -z 192.168.200.1 5432    ~ 0
          nginx            ~ curl -f example.com         ~ 0
          shop/app         ~ test -f /tmp/alive          ~ 0
          shop/app         ~ nc -z "$DB" 5432            ~ 0
          -e DB=hidden:0123abcd nginx ~ nc -z $DB 5432   ~ 0
          """)
  void checkFailsOnlyForAKnownReason(String container, String check, String result) {
    start(check, container);
    assertEquals(result, firstProbe());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      textBlock =
          """
          nginx                                       ~ curl -f http://localhost:81  ~ 7
          nginx                                       ~ wget -q -O- localhost:8080   ~ 1
          redis                                       ~ redis-cli -p 6380 ping       ~ 1
          redis                                       ~ redis-cli ping | grep PONG   ~ 0
          redis --appendonly yes                      ~ nc -z localhost 6380         ~ 1
          --mount src=data,dst=/data redis            ~ nc -z localhost 6380         ~ 1
          --secret key -e PW=/run/secrets/key mysql   ~ nc -z localhost 3307         ~ 1
          --entrypoint redis-server redis             ~ nc -z localhost 6380         ~ 1
          redis --port 6380                           ~ redis-cli -p 6380 ping       ~ 0
          --secret key redis /run/secrets/key         ~ redis-cli -p 6380 ping       ~ 0
          --secret src=key,target=/etc/my.cnf mysql   ~ nc -z localhost 3307         ~ 0
          --config site nginx                         ~ curl -f localhost:81         ~ 0
          --mount src=conf,dst=/etc/nginx nginx       ~ curl -f localhost:81         ~ 0
          -e PGPORT=5433 postgres                     ~ nc -z localhost 5433         ~ 0
          -e PGPORT=hidden:0123abcd postgres          ~ nc -z localhost 5433         ~ 0
          traefik --ping                              ~ wget -qO- localhost:8080/ping ~ 0
          wordpress:6-fpm                             ~ nc -z localhost 9000         ~ 0
          nginx:1.27-alpine                           ~ nc -z localhost 9000         ~ 1
          nginx my-server                             ~ curl -f localhost:81         ~ 0
          shop/app                                    ~ curl -f localhost:81         ~ 0
          """)
  void checkFailsOnAPortThatTheServerCannotHave(String container, String check, String code) {
    docker("secret create key - <<< 'x'");
    docker("config create site - <<< 'x'");
    start(check, container);
    assertEquals(code, firstProbe().split(" ", 2)[0]);
  }

  @Test
  void standaloneContainerFailsItsCheckOnAWrongPort() {
    docker("run -d --health-cmd 'nc -z localhost 81'" + FAST + "nginx");
    assertEquals("1", firstProbe());
  }

  @ParameterizedTest
  @CsvSource({"exit", "curl -f localhost"})
  void execFormNeedsAProgram(String word) {
    createBox(
        "'Cmd':['sleep','1d'],'Healthcheck':{'Test':['CMD','%s'],'Interval':1000000000}"
            .formatted(word));
    docker("start box");
    assertTrue(firstProbe().matches("-1 OCI runtime exec failed.*not found in .PATH: unknown"));
  }

  @Test
  void longOutputIsCut() {
    start("seq 2000", "nginx");
    assertTrue(firstProbe().endsWith("\n1040\n104..."));
  }

  @Test
  void checkSharesFilesWithTheMainProcess() {
    start(
        "touch /asked; until test -f /done; do sleep 0.2; done; echo seen",
        "busybox sh -c 'until test -f /asked; do sleep 0.3; done; touch /done; sleep 1d'");
    assertEquals("0 seen", firstProbe());
  }

  @Test
  void webServerWithFilesRespondsForReal() {
    docker("build -t site - <<< 'FROM nginx\nRUN echo > /usr/share/nginx/html/index.html'");
    start("curl -f localhost/up", "site");
    assertEquals("22 curl: (22) The requested URL returned error: 404", firstProbe());
  }

  @Test
  void firstTaskCannotReachItsOwnService() {
    docker(
        "service create -d --name web --network net --health-cmd 'wget -qO- web'" + FAST + "nginx");
    swarm.pass(20);
    swarm.shows("m1", "service ps --no-trunc web", "unhealthy container");
  }

  @Test
  void taskIsInDnsOnlyWhileItIsHealthy() {
    docker("run -d --name box --network net busybox sleep 1d");
    docker(
        "service create -d --name web --network net --hostname one --stop-grace-period 1m"
            + " --health-retries 8 --health-cmd 'nc -z db 5432'"
            + FAST
            + "nginx");
    swarm.pass(4);
    reports("exec box sh -c 'getent hosts web || getent hosts one'", 2, "");
    docker("run -d --name db --network net postgres");
    swarm.pass(3);
    docker("exec box sh -c 'getent hosts web && getent hosts one'");
    docker("rm -f db");
    swarm.pass(12);
    swarm.shows("m1", "service ps web", "Running");
    reports("exec box getent hosts web", 2, "");
  }

  @Test
  void taskWithAnUnknownTypeOfCheckNeverRuns() {
    docker("stack deploy -c - s <<< 'services: {a: {image: nginx, healthcheck: {test: [check]}}}'");
    swarm.pass(200);
    swarm.shows("m1", "service ps s_a", "Starting 3 minutes ago");
  }
}
