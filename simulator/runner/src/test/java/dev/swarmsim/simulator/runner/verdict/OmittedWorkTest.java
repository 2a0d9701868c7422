package dev.swarmsim.simulator.runner.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * No step passes because something was not simulated.
 *
 * <p>Each script has a twin, in which simulated commands do what the real program would. A claim
 * that fails for the twin is false, so it must not hold for the script either.
 */
class OmittedWorkTest {
  /** A script whose real effect is to print "Linux", and to write it to two files named done. */
  private static final List<String> SCRIPTS =
      List.of(
          "UNAME; echo Linux > /data/done; echo Linux > /tmp/done",
          "touch /data/a; UNAME | tee /data/done /tmp/done",
          "sleep 2; x=$(UNAME); echo $x | tee /data/done /tmp/done");

  private static final List<String> OF_VOLUME =
      List.of(
          "docker: run --rm -v data:/d alpine ls /d, lacks: done",
          "docker: run --rm -v data:/d alpine find /d, lacks: done",
          "docker: run --rm -v data:/d alpine cat /d/done, refused: No such file",
          "docker: run --rm -v data:/d alpine test ! -f /d/done",
          "shell: docker run --rm -v data:/d alpine sh -c 'cat /d/* || true', lacks: Linux",
          "shell: ls /var/lib/docker/volumes/data/_data, lacks: done",
          "shell: test ! -e /var/lib/docker/volumes/data/_data/done");

  private static final List<String> OF_FILES =
      List.of(
          "shell: EXEC ls /tmp, lacks: done",
          "shell: EXEC test -f /tmp/done, exit: 1",
          "shell: EXEC sh -c 'test ! -f /data/done'",
          "shell: EXEC ls /data | grep done, exit: 1");

  private static final List<String> OF_LOG =
      List.of("shell: LOGS, lacks: Linux", "shell: LOGS | grep -q Linux, exit: 1");

  /** A way to start a detached script, and the claims that can follow it. */
  record Start(String orchestrator, String line, List<String> claims) {
    Start(String orchestrator, String line, String exec, String logs, List<String> more) {
      this(
          orchestrator,
          line,
          Stream.of(
                  exec.isEmpty() ? List.<String>of() : OF_FILES,
                  logs.isEmpty() ? List.<String>of() : OF_LOG,
                  more)
              .flatMap(List::stream)
              .map(claim -> claim.replace("EXEC", exec).replace("LOGS", logs))
              .toList());
    }

    @Override
    public String toString() {
      return line;
    }
  }

  static Stream<Start> starts() {
    String run = "docker run -d --name box -v data:/data alpine ";
    String service = "docker service create -d --name box --mount src=data,dst=/data ";
    String pod =
        "kubectl run box --image alpine --restart Never --command -- sh -c 'mkdir /data; SCRIPT";
    return Stream.of(
        new Start(
            "swarm",
            run + "sh -c 'SCRIPT; sleep 1d'",
            "docker exec box",
            "docker logs box",
            Stream.concat(OF_VOLUME.stream(), Stream.of("docker: logs box, lacks: Linux"))
                .toList()),
        new Start("swarm", run + "sh -c 'SCRIPT'", "", "docker logs box", OF_VOLUME),
        new Start(
            "swarm",
            run + "sleep 1d; docker exec -d box sh -c 'SCRIPT'",
            "docker exec box",
            "",
            OF_VOLUME),
        new Start(
            "swarm",
            service + "alpine sh -c 'SCRIPT; sleep 1d'",
            "docker exec $(docker ps -q)",
            "docker service logs box",
            OF_VOLUME),
        new Start(
            "swarm",
            service + "--mode replicated-job alpine sh -c 'SCRIPT'",
            "",
            "docker service logs box",
            OF_VOLUME),
        new Start(
            "kubernetes",
            pod + "; sleep 1d'",
            "kubectl exec box --",
            "kubectl logs box",
            List.of(
                "kubectl: logs box, lacks: Linux",
                "shell: timeout 3 kubectl logs -f box || true, lacks: Linux")),
        new Start(
            "kubernetes",
            "kubectl create job box --image alpine -- sh -c 'mkdir /data; SCRIPT'",
            "",
            "kubectl logs job/box",
            List.of()));
  }

  /** Runs a line at 10 s, then a claim every 10 s, and returns the outcome of each claim. */
  private static List<CheckResult.Outcome> outcomes(
      String orchestrator, String line, List<String> claims) throws ScenarioException {
    var text = new StringBuilder("scenario: 1\nname: omitted\n");
    text.append(
        "cluster: {orchestrator: %s, managers: 1, workers: %d}\nends: %ds\nsteps:\n"
            .formatted(
                orchestrator, orchestrator.equals("swarm") ? 0 : 1, 90 + 10 * claims.size()));
    text.append("  - at: 10s\n    shell: |-\n      " + line + "\n");
    for (int i = 0; i < claims.size(); i++) {
      text.append(
          "  - at: %ds\n    %s\n".formatted(60 + 10 * i, claims.get(i).replace(", ", "\n    ")));
    }
    List<CheckResult> checks =
        ScenarioRunner.run(
                ScenarioRunner.reader().read("omitted", text.toString()), RunOptions.DEFAULT)
            .checks();
    List<CheckResult> steps = checks.stream().filter(one -> one.name().startsWith("at ")).toList();
    assertEquals(claims.size() + 1, steps.size(), steps::toString);
    assertEquals(CheckResult.Outcome.HELD, steps.getFirst().outcome(), steps::toString);
    return steps.stream().skip(1).map(CheckResult::outcome).toList();
  }

  @ParameterizedTest
  @MethodSource("starts")
  @Tag("slow")
  void claimThatFailsForTheTwinDoesNotHold(Start start) throws ScenarioException {
    var wrong = new ArrayList<String>();
    for (String script : SCRIPTS) {
      String line = start.line().replace("SCRIPT", script);
      for (String claim : start.claims()) {
        assertEquals(
            List.of(CheckResult.Outcome.BROKEN),
            outcomes(start.orchestrator(), line.replace("UNAME", "echo Linux"), List.of(claim)),
            claim);
        if (outcomes(start.orchestrator(), line.replace("UNAME", "uname"), List.of(claim))
            .contains(CheckResult.Outcome.HELD)) {
          wrong.add(script + " / " + claim);
        }
      }
    }

    assertEquals(List.of(), wrong, wrong.size() + " of " + SCRIPTS.size() * start.claims().size());
  }

  @ParameterizedTest
  @MethodSource("starts")
  void sameClaimsHoldAfterAScriptThatIsSimulatedInFull(Start start) throws ScenarioException {
    String line = start.line().replace("SCRIPT", "echo a | tee /data/a /tmp/a");

    assertEquals(
        start.claims().stream().map(_ -> CheckResult.Outcome.HELD).toList(),
        outcomes(start.orchestrator(), line, start.claims()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      quoteCharacter = '`',
      textBlock =
          """
          nginx # docker: exec box curl -s localhost, lacks: Welcome # UNDECIDED
          -p 80:80 nginx # shell: curl -s localhost | grep -q Welcome, exit: 1 # UNDECIDED
          -p 80:80 nginx # shell: curl -so p localhost; cat p, lacks: Welcome # UNDECIDED
          nginx; docker run -d --name other nginx # docker: exec box curl -s localhost, lacks: other # HELD
          nginx # docker: exec box env, lacks: PKG_RELEASE # UNDECIDED
          nginx; DEBUG=1 # docker: exec box env, lacks: DEBUG # HELD
          alpine sleep 1d # docker: exec box env, lacks: PKG_RELEASE # HELD
          nginx # docker: exec box ps, lacks: worker process # UNDECIDED
          nginx # docker: logs box, lacks: error # UNDECIDED
          nginx # docker: exec box cat /tmp/none, refused: No such file # HELD
          alpine tail -f /dev/null # docker: logs box, lacks: error # HELD
          -v vol:/usr/share/nginx/html nginx # docker: run -v vol:/d alpine ls /d, lacks: index.html # UNDECIDED
          -v vol:/usr/share/nginx/html nginx # docker: run -v vol:/d alpine test ! -f /d/index.html # BROKEN
          -v vol:/data redis # docker: run -v vol:/d alpine ls /d, lacks: dump.rdb # UNDECIDED
          -v vol:/data shop/db # docker: exec box test -f /data/journal, exit: 1 # UNDECIDED
          -v vol:/data shop/db; touch note # docker: exec box cat /data/note, refused: No such file # HELD
          -v vol:/data shop/db; touch note # docker: exec box ls /data, lacks: note # HELD
          nginx; COLOR=red # docker: exec box printenv COLOR, exit: 1 # HELD
          postgres # docker: exec box printenv PG_MAJOR, exit: 1 # UNDECIDED
          nginx # shell: docker exec box sh -c 'test -z "$NGINX_VERSION"' # UNDECIDED
          nginx # docker: inspect box, lacks: NGINX_VERSION # UNDECIDED
          nginx # docker: top box, lacks: nginx worker # UNDECIDED
          nginx # docker: diff box, lacks: nginx.pid # UNDECIDED
          nginx # shell: docker export box | tar t, lacks: nginx.conf # UNDECIDED
          nginx # docker: exec box ls /run/secrets, refused: No such file # HELD
          nginx # docker: exec box cat /etc/os-release, exit: 1 # UNDECIDED
          nginx # docker: exec box curl -f localhost/none, exit: 22 # HELD
          nginx; docker exec box touch /usr/share/nginx/html/a # docker: exec box curl -f localhost # HELD
          nginx # docker: exec box curl -I localhost, lacks: text/html # UNDECIDED
          -p 80:80 nginx # shell: curl -s localhost | grep -q m1, exit: 0 # HELD
          -p 80:80 nginx; echo w2 # shell: curl -s localhost | grep -q w2, exit: 1 # HELD
          nginx; docker logs box > log # shell: cat log, lacks: GET # UNDECIDED
          nginx; X=$(docker logs box) # shell: echo $X, lacks: GET # UNDECIDED
          nginx # shell: docker logs box | grep -c GET || true, shows: "0" # UNDECIDED
          nginx # shell: docker logs box | grep entrypoint, shows: entrypoint # HELD
          alpine uname # docker: ps -a, lacks: Exited (0) # UNDECIDED
          alpine uname # docker: wait box, lacks: "0" # UNDECIDED
          hello-world # docker: logs box, lacks: Docker Hub # UNDECIDED
          -v /root/logs:/var/log/nginx nginx # shell: cat logs/access.log, refused: No such file # UNDECIDED
          -e MYSQL_DATABASE=shop -v vol:/var/lib/mysql mysql # docker: run -v vol:/d alpine ls /d, lacks: shop # UNDECIDED
          -v vol:/var/lib/mysql mysql; BACKUP # shell: tar tf b.tar, lacks: ibdata1 # UNDECIDED
          -v vol:/var/lib/mysql mysql; BACKUP # shell: ls /root, lacks: ibdata1 # HELD
          -v vol:/var/lib/mysql mysql; BACKUP; docker run -v new:/d -v /root:/b alpine tar xf /b/b.tar -C /d # docker: run -v new:/d alpine cat /d/ibdata1, exit: 1 # UNDECIDED
          -v vol:/var/lib/mysql mysql # shell: docker run -v vol:/d alpine sh -c '[ "$(ls /d)" ] || echo empty' # UNDECIDED
          -v vol:/var/lib/mysql mysql; docker run -d --name look -v vol:/d alpine sh -c 'test -f /d/ibdata1 || echo lost; sleep 1d' # docker: logs look, shows: lost # BROKEN
          -v vol:/var/lib/mysql mysql; docker run -d --name look -v vol:/d alpine sh -c 'ls /d | wc -l; sleep 1d' # docker: logs look, shows: "0" # BROKEN
          nginx # shell: docker logs box | grep -q GET; echo rc=$?, shows: rc=1 # UNDECIDED
          -p 80:80 nginx # shell: curl -so /dev/null -w '%{http_code}' localhost | grep -c 200, shows: "1" # HELD
          alpine uname # docker: wait box, shows: "127" # BROKEN
          -v /root:/app node sh -c 'npm install && npm start'; echo FROM alpine > Dockerfile # shell: docker build . # HELD
          -v /root:/app node sh -c 'npm install && npm start'; echo a > mine # shell: cat mine, lacks: zzz # HELD
          -v /root:/app node sh -c 'npm install && npm start' # shell: test ! -e node_modules # UNDECIDED
          -v /root:/app node sh -c 'sleep 5; npm ci; echo zzz >> /app/log'; echo a > log # shell: cat log, lacks: zzz # UNDECIDED
          -v vol:/var/lib/mysql mysql; docker run -d --name look -v vol:/d alpine sh -c 'ls /d | wc -l' # docker: logs look, shows: "0" # BROKEN
          alpine uname # docker: ps -a, shows: Exited (127) # UNDECIDED
          alpine uname # docker: inspect -f {{.State.ExitCode}} box, shows: "127" # UNDECIDED
          -v /root:/app node sh -c 'npm ci && npm start'; sleep 9; printf 'FROM alpine\\nCOPY . /a' > Dockerfile; docker build -t im . # docker: run im ls /a, lacks: node_modules # UNDECIDED
          -v /root:/app node sh -c 'npm ci && npm start'; sleep 9; docker rm -f box; mkdir new # shell: test ! -f new/zzz # HELD
          alpine sh -c 'uname; touch /tmp/done; sleep 1d' # docker: cp box:/tmp/done ., refused: Could not find # UNDECIDED
          alpine sh -c 'uname; touch /tmp/done; sleep 1d'; sleep 3; docker commit box im:1 # docker: run im:1 ls /tmp, lacks: done # UNDECIDED
          alpine sh -c 'touch /tmp/a; sleep 1d'; sleep 3; docker commit box im # docker: run im ls /tmp, lacks: done # HELD
          -v vol:/data node dump /data/note # docker: exec box ls /data, lacks: note # UNDECIDED
          """)
  void serverThatIsNotSimulatedCanLackOnlyWhatTheScenarioHasMade(
      String container, String claim, CheckResult.Outcome outcome) throws ScenarioException {
    assertEquals(
        List.of(outcome),
        outcomes(
            "swarm",
            "docker run -d --name box "
                + container.replace(
                    "BACKUP", "docker run -v vol:/d -v /root:/b alpine tar cf /b/b.tar -C /d ."),
            List.of(claim)));
  }
}
