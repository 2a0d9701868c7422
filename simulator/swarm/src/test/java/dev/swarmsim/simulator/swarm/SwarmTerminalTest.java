package dev.swarmsim.simulator.swarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.machine.CommandClient.Result;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.terminal.ClusterTerminal;
import dev.swarmsim.simulator.run.terminal.TerminalLine;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The shell on the machines of a swarm. */
class SwarmTerminalTest extends SwarmTerminalFixture {
  @Test
  void dockerGetsWordsInputFilesAndVariablesFromTheShell() {
    String script =
        """
        printf hush | docker secret create s - > /dev/null
        cat > stack.yml <<'EOF'
        services:
          db: {image: "redis:${TAG}", secrets: [s]}
        secrets: {s: {external: true}}
        EOF
        TAG=7 docker stack deploy -c stack.yml shop > /dev/null && sleep 10
        docker service ls --format '{{.Name}} {{.Image}}' | grep shop
        ssh $(docker service ps shop_db --format '{{.Node}}') 'docker exec $(docker ps -q) cat /run/secrets/s'
        """;

    assertEquals("shop_db redis:7\nhush", out("m1", script));
  }

  @Test
  void dockerLeavesTheInputOfALoopAlone() {
    assertEquals(
        "m1\nm2\n",
        out(
            "m1",
"""
printf 'm1\\nm2\\n' | while read n; do docker node inspect $n -f '{{.Description.Hostname}}'; done\
"""));
  }

  @Test
  void dockerUsesTheTerminalExceptToReadFromIt() {
    out("w1", "docker run -d --name box alpine sleep 99");

    assertEquals("hi", out("w1", "docker exec -it box echo hi").strip());
    for (String command :
        List.of("exec -it box cat", "run -it nginx", "exec -it box sh | cat", "system prune")) {
      Result result = run("w1", "docker " + command);
      assertTrue(
          result.exitCode() == 125 && result.stderr().contains("the terminal"), result.output());
    }
  }

  @Test
  void imageTravelsThroughAPipe() {
    out(
        "w1",
        "echo 'FROM alpine' > Dockerfile; docker build -q -t mine .; docker save mine | ssh w2"
            + " docker load");

    assertEquals("mine\n", out("w2", "docker images mine --format '{{.Repository}}'"));
    assertEquals(1, run("w1", "docker save mine").exitCode());
  }

  @Test
  void containersShareTheFilesOfTheirMachine() {
    assertEquals(
        "in\nout\n",
        out(
            "w1",
"""
mkdir /shared; echo in > /shared/f
docker run --rm --mount type=bind,source=/shared,target=/s alpine sh -c 'echo out >> /s/f'
cat /shared/f\
"""));
  }

  @Test
  void filesSurviveARebootButNotAReplacement() {
    out("w1", "echo kept > f; echo changed > a.txt; reboot");
    stage.runFor(10 * SECOND);
    assertRefused("w1 is off", "w1", "cat f");
    stage.runFor(60 * SECOND);

    assertEquals("kept\n", out("w1", "cat f"));
    assertEquals("a.txt\ninline", out("w1", "replace w1; ls; cat a.txt"));
  }

  @Test
  void onlyClientsReadFilesBesideTheScenarioAndNothingReadsOthers() throws IOException {
    Path outside = Files.writeString(directory.resolve("outside.txt"), "real").toAbsolutePath();

    out("m1", "docker config create c beside.txt");
    assertEquals(1, run("m1", "cat beside.txt").exitCode());
    assertFalse(run("m1", "cat " + outside).stdout().contains("real"));
    assertEquals(1, run("m1", "docker config create d " + outside).exitCode());
    assertEquals(
        1,
        run("m1", "docker config create d ../" + directory.getFileName() + "/outside.txt")
            .exitCode());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cat /etc/docker/daemon.json",
        "echo {} > /etc/docker/daemon.json",
        "test -d /var/lib/etcd",
        "rm -rf /var",
        "ls /proc"
      })
  void systemFilesAreRefusedAndNotCalledMissing(String command) {
    assertRefused("not simulated", "m1", command);
  }

  @Test
  void filesOfAllMachinesHaveALimit() {
    out("m1", "seq 99999 > a; cat a a a a a a a a a a > b");

    Result full = run("m1", "for n in m2 m3 w1 w2; do scp b $n:; done; cp b c");

    assertTrue(full.stderr().contains("No space left on device"), full.stderr());
    out("m1", "rm b; cp a c");
  }

  @Test
  void sshChangesTheMachineUntilExit() {
    TerminalLine there =
        start("m1", "x=1; cd /tmp\nssh root@$(ssh w1 hostname -i)\nhostname; echo \"[$x]\"");
    assertEquals("w1\n[]\n", there.result().join().stdout());
    assertEquals("w1", there.currentNode());

    TerminalLine back = start("w1", "exit\necho $x $(pwd)");
    assertEquals("1 /tmp\n", back.result().join().stdout());
    assertEquals("m1", back.currentNode());
  }

  @Test
  void sshAndScpNeedTheNetwork() {
    assertEquals(
        "a\nb\n",
        out(
            "m1",
"""
echo a > f; scp f w1:/tmp/
ssh w1 <<EOF
cat /tmp/f
EOF
echo b | ssh w1 'cat > g'; scp w1:g .; cat g\
"""));

    out("m1", "isolate w1");
    assertEquals(255, run("m1", "ssh w1 true").exitCode());
    assertRefused("no machine of this cluster", "m1", "ssh node-1 true");
  }

  @Test
  void sudoDropsTheVariablesUnlessAsked() {
    assertEquals(
        "[]\n[1]\n[2]\n",
        out(
            "m1",
            "export x=1; s='echo \"[$x]\"'; sudo sh -c \"$s\"; sudo -E sh -c \"$s\"; sudo x=2 sh -c"
                + " \"$s\""));
  }

  @Test
  void curlReachesAPublishedPortAndRefusesThatOfADaemon() {
    out("m1", WEB);

    assertEquals(
        "200 200",
        out(
            "w1",
            "sleep 2; echo -n $(for h in localhost m2; do curl -s -o /dev/null -w '%{http_code} '"
                + " $h:8080; done)"));
    assertEquals(7, run("w1", "curl localhost:81").exitCode());
    assertRefused("port 2377", "w1", "nc -z m1 2377");
  }

  @Test
  void faultsAndExplainAreProgramsAlsoOfAMachineThatIsOff() {
    out("m1", "for m in m2 m1; do crash $m; done");
    assertFalse(stage.facts().up("m1") || stage.facts().up("m2"));
    assertEquals(1, run("m1", "crash m2").exitCode());

    assertEquals(0, run("m1", "{restart: m1}").exitCode());
    assertTrue(out("m1", "explain elections | grep -c election").matches("[1-9]\\d*\n"));
  }

  @Test
  void ctrlCEndsTheNewestLineOfItsMachine() {
    TerminalLine older = start("m1", "sleep 1000");
    TerminalLine events = start("m1", "docker events --filter type=service");
    out("m2", WEB);
    assertTrue(events.output().getFirst().text().contains("service create"));

    assertEquals(1, run("m2", "^C").exitCode());
    run("m1", "^C");

    assertEquals(130, events.result().join().exitCode());
    assertFalse(older.result().isDone());
  }

  @Test
  void loopOfCommandsTakesTimeAndIsInterruptedAtTheLimit() {
    TerminalLine line = start("w1", "while :; do docker ps > /dev/null; sleep 1; done");

    assertTrue(stage.await(line.result(), ClusterTerminal.TIMEOUT_NANOS));
    assertTrue(line.result().join().stderr().contains("20 minutes"));
  }

  @Test
  void editorSavesOnlyOnRequestAndOutlastsTheLimit() {
    TerminalLine line = start("m1", "vi a.txt && nano b.txt && cat *.txt");
    assertEquals("inline", line.edit().orElseThrow().text());
    stage.runFor(ClusterTerminal.TIMEOUT_NANOS + SECOND);

    run("m1", ":wq\nit's $new\n");
    stage.runFor(SECOND);
    run("m1", ":q");
    stage.runFor(SECOND);

    assertEquals("it's $new\n", line.result().join().stdout());
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      textBlock =
          """
          cp -a /var/lib/docker/swarm /tmp/b        => rm -rf /var/lib/docker/swarm; cp -a /tmp/b /var/lib/docker/swarm
          tar -czf b.tgz -C /var/lib/docker swarm   => rm -rf /var/lib/docker/swarm/*; tar -xzf b.tgz -C /var/lib/docker
          tar cf b.tar /var/lib/docker/swarm/       => mv /var/lib/docker/swarm /tmp/old; tar xf b.tar -C /
          scp -r /var/lib/docker/swarm w1:          => rm -r /var/lib/docker/swarm; scp -r w1:swarm /var/lib/docker/
          """)
  void copyOfTheSwarmDirectoryRestoresALostService(String backUp, String restore) {
    out(
        "m1",
        WEB
            + "\nsudo systemctl stop docker\n"
            + backUp
            + "\nsudo systemctl start docker; sleep 30");
    out("m1", "docker service rm web; crash m2 m3");

    out("m1", "systemctl stop docker.socket docker.service\n" + restore + "\nservice docker start");

    assertEquals(
        "web\n",
        out(
            "m1",
            "docker swarm init --force-new-cluster > /dev/null; docker service ls --format"
                + " '{{.Name}}'"));
  }

  @Test
  void managerWithoutItsSwarmDirectoryIsInNoSwarm() {
    assertEquals(
        "inactive\ninactive\n",
        out(
            "m3",
"""
systemctl stop docker; systemctl is-active docker || true; rm -rf /var/lib/docker/swarm; systemctl start docker
docker info --format '{{.Swarm.LocalNodeState}}'\
"""));
    String join =
        out(
            "m1",
            "sleep 30; docker node demote m3 > /dev/null; docker swarm join-token manager | grep --"
                + " --token");
    out("m3", join);
  }

  @Test
  void swarmDirectoryChangesOnlyAsAWholeAndWithoutItsDaemon() {
    assertRefused("systemctl stop docker", "m1", "rm -rf /var/lib/docker/swarm");
    out("m1", "systemctl stop docker");
    assertRefused("is unchanged", "m1", "rm -rf /var/lib/docker/swarm/raft");
    assertRefused("only /var/lib/docker/swarm", "m1", "echo a > /var/lib/docker/swarm/state.json");

    assertEquals(
        "active\n",
        out(
            "m1",
            "systemctl start docker; sleep 20; docker info --format '{{.Swarm.LocalNodeState}}'"));
  }

  @ParameterizedTest
  @CsvSource({
    "jq ., 127, jq: command not found",
    "paste -s, 127, it is not simulated",
    "docker compose watch, 125, does not simulate",
    "docker service create -d --replicas 250001 nginx, 125, simulates at most",
    "docker --tlsverify -H m2 node ls, 125, does not simulate",
    "docker run alpine sh -c 'df 2> /dev/null; true', 125, may have the program df",
    "grep -q 10 /var/lib/docker/swarm/state.json, 125, is not simulated",
    "TZ=Asia/Tokyo date, 125, TZ=Asia/Tokyo",
    "echo a | LC_ALL=en_US.UTF-8 sort, 125, the locale",
    "docker run nginx test -f /etc/nginx/scgi_params, 125, may have /etc/nginx/scgi_params",
    "docker run -v /etc:/host alpine cat /host/passwd, 125, may have /host/passwd",
    "docker run alpine sh -c 'x=$(df); echo $x', 125, may have the program df",
    "docker run nginx sh -c '[ -f /etc/nginx/scgi_params ] || echo no', 125, may have /etc/nginx",
    "docker login, 125, --password-stdin",
    "docker run alpine df, 125, may have the program df",
    "docker run -it ubuntu bash, 125, can type only into a shell"
  })
  void whatIsNotSimulatedEndsTheLineAlthoughItsErrorIsHidden(String text, int code, String why) {
    Result result = run("m1", text + " 2> /dev/null | wc -l; echo continued");

    assertEquals(code, result.exitCode(), result.output());
    assertEquals("", result.stdout());
    assertTrue(result.stderr().contains(why), result.stderr());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "bash s.sh",
        "source s.sh",
        "timeout 5 docker node ls",
        "docker run -it ubuntu bash",
        "docker exec -it app ls",
        "both"
      })
  void lineThatAStepOfDockerWouldNotRepeatIsNotPlain(String text) {
    out("m1", "echo 'docker node ls; touch a' > s.sh; alias both='docker node ls > a'");
    out("m1", "docker run -d --name app nginx");

    TerminalLine line = start("m1", text);
    assertTrue(stage.await(line.result(), 60 * SECOND));

    assertFalse(line.isPlain());
  }

  @Test
  void ordinaryFailureInAContainerOnlySetsTheStatus() {
    String line =
        "docker run -v data:/data alpine /bin/sh -c 'cat /data/none' || docker service rm none ||"
            + " echo continued";

    assertEquals("continued\n", out("m1", line));
  }

  @Test
  void ctrlCStopsTheContainerOfDockerRun() {
    TerminalLine line = start("m1", "docker run --name app nginx");
    stage.runFor(20 * SECOND);

    line.interrupt();

    assertEquals("exited\n", out("m1", "sleep 2; docker inspect -f '{{.State.Status}}' app"));
  }

  @Test
  void ctrlCEndsABusyLoop() {
    TerminalLine line = start("m1", "while true; do :; done");
    stage.runFor(SECOND);

    line.interrupt();

    assertEquals(130, line.result().join().exitCode());
  }

  @Test
  void emptyVolumeHasItsDirectoryUntilItIsRemoved() {
    String script =
        """
        docker volume create aa; docker volume create bb; cd /var/lib/docker/volumes
        ls; echo text > aa/_data/f; docker run --rm -v aa:/a alpine cat /a/f
        docker volume rm bb; ls
        """;

    assertEquals("aa\nbb\naa\nbb\ntext\nbb\naa\n", out("m1", script));
  }

  @Test
  void managerRespondsWhenSystemctlHasStartedIt() {
    assertEquals(
        "5\n",
        out("m2", "systemctl stop docker; systemctl start docker; docker node ls -q | wc -l"));
  }

  @Test
  void stateThatIsMovedAsideAndBackIsNoRestore() {
    Result result =
        run(
            "m1",
            "systemctl stop docker; cd /var/lib/docker; mv swarm swarm.old; ls -d sw*; mv swarm.old"
                + " swarm");

    assertEquals("swarm.old\n", result.stdout());
    assertEquals("", result.stderr());
    assertEquals("5\n", out("m1", "systemctl start docker; sleep 20; docker node ls -q | wc -l"));
  }

  @Test
  void copyThatReturnsAfterItsManagerHasRunIsARestore() {
    out("m1", "systemctl stop docker; cp -a /var/lib/docker/swarm b; systemctl restart docker");

    Result result =
        run("m1", "systemctl stop docker; cd /var/lib/docker; rm -r swarm; cp -a /root/b swarm");

    assertTrue(result.stderr().contains("--force-new-cluster"), result.stderr());
  }

  @Test
  void incompleteCopyIsCalledSo() {
    out("m1", "systemctl stop docker; mv /var/lib/docker/swarm b; rm -r b/raft");

    assertRefused("no whole copy", "m1", "cp -a b /var/lib/docker/swarm");
  }

  @Test
  void commandWithoutItsClientGetsAdvice() {
    Result result = run("m1", "service ls");

    assertEquals(127, result.exitCode());
    assertTrue(result.stderr().contains("did you mean: docker service ls"), result.stderr());
  }

  @Test
  void stepRunsAScriptWithTheSavedOutputsAsVariables() throws ScenarioException {
    String scenario =
        """
        scenario: 1
        name: s
        cluster: {managers: 1, spare: 1}
        steps:
          - {at: 10s, on: m1, docker: swarm join-token -q worker, as: TOKEN}
          - at: 11s
            on: n1
            shell: |
              docker swarm join --token "$TOKEN" \\
                m1:2377
              echo '$TOKEN' $(ssh m1 docker node ls -q | wc -l)
            shows: %s
        """;

    assertTrue(
        SwarmRun.of(SwarmRun.READER.read("s", scenario.formatted("$TOKEN 2")), RunOptions.DEFAULT)
            .held());
    assertFalse(
        SwarmRun.of(SwarmRun.READER.read("s", scenario.formatted("$TOKEN 1")), RunOptions.DEFAULT)
            .held());
  }
}
