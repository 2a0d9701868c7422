package dev.swarmsim.simulator.swarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.run.terminal.TerminalLine;
import org.junit.jupiter.api.Test;

/** A user enters containers, and looks at the files and ports of a machine. */
class LookingAroundTest extends SwarmTerminalFixture {
  @Test
  void execMovesTheTerminalIntoAContainerUntilExit() {
    out("w1", "docker run -d --name web -h inside -e COLOUR=blue -p 8080:80 nginx");

    out("w1", "docker exec -it -w /usr/share/nginx web bash");
    out("w1", "cd html; echo $COLOUR {a,b} > index.html");
    assertEquals("inside\nblue a b\n", out("w1", "hostname; curl -s localhost"));
    assertEquals(127, run("w1", "docker ps").exitCode());
    assertEquals(3, run("w1", "exit 3").exitCode());

    assertEquals("w1\nblue a b\n", out("w1", "hostname; curl -s localhost:8080"));
  }

  @Test
  void pastedBlockEntersAndLeavesANewContainer() {
    String script =
        """
        docker run -it --name box alpine
        touch /made
        ps | awk '$1 == 1 {print $4}'
        exit
        docker diff box
        docker ps -a --format '{{.State}}'
        """;

    assertEquals("sh\nA /made\nexited\n", out("w1", script));
  }

  @Test
  void restOfALineNeverRunsInAContainer() {
    out("w1", "docker run -d --name box alpine sleep 99; alias d='sudo docker'");

    assertRefused("end of a line", "w1", "docker exec -it box sh && touch after");
    assertEquals("w1\n", out("w1", "hostname"));
    assertEquals("/\n", out("w1", "d exec -it box sh # enter\npwd\nexit"));
  }

  @Test
  void relativeMountBeginsInTheWorkingDirectory() {
    assertEquals(
        "in\n",
        out("w1", "mkdir -p a/b; cd a; echo in > b/f; docker run -v ./b:/b alpine cat /b/f"));
  }

  @Test
  void composeNotesADatabaseWithoutAPassword() {
    TerminalLine line =
        start("w1", "echo 'services: {db: {image: mysql}}' > compose.yml; docker compose up -d");

    assertTrue(stage.await(line.result(), 600 * SECOND));
    assertTrue(line.output().toString().contains("MYSQL_ROOT_PASSWORD"), line.output().toString());
  }

  @Test
  void lineForAContainerThatHasEndedDoesNotRunOnTheMachine() {
    out("w1", "docker run -d --name box alpine sleep 5; docker exec -it box sh");
    out("m1", "sleep 10");

    assertEquals(1, run("w1", "touch here").exitCode());
    assertEquals("w1\na.txt\n", out("w1", "hostname; ls"));
  }

  @Test
  void shellThatTheImageLacksIsNotEntered() {
    out("w1", "docker run -d --name box alpine sleep 99");

    assertEquals(126, run("w1", "docker exec -it box bash").exitCode());
    assertEquals("w1\n", out("w1", "hostname"));
  }

  @Test
  void socketsAreThoseOfTheRunningDaemon() {
    out("m1", WEB + "; ssh w1 docker run -d -p 81:80 nginx");
    String ports = "ss -Htln | awk '{print $4}' | xargs";

    assertEquals("*:2377 *:7946 *:8080\n", out("m1", ports));
    assertEquals("0.0.0.0:81 *:7946 *:8080\n", out("w1", ports));
    assertEquals("\n", out("m2", "systemctl stop docker; " + ports));
  }

  @Test
  void filesKeepTheirTimesThroughAMoveAndAnArchive() {
    out(
        "m1",
        "mkdir d e; touch d/z; sleep 120; touch d/a; sleep 120; mv d/z d/old; tar -cf t.tar d; tar"
            + " -xf t.tar -C e");

    assertEquals("a\nold\n", out("m1", "ls -t e/d"));
    assertEquals(
        out("m1", "ls -l d/a | awk '{print $8}'"),
        out("m1", "tar -tvf t.tar | awk '/d.a$/ {print $5}'"));
  }

  @Test
  void directoryOfDockerNamesTheContainers() {
    String id = out("w1", "docker run -d nginx");

    assertTrue(
        out("w1", "ls /var/lib/docker").matches("(?s).*containers\nimage\n.*swarm\n.*volumes\n"));
    assertEquals(id, out("w1", "ls /var/lib/docker/containers"));
    assertRefused("not simulated", "w1", "cat /var/lib/docker/containers/*/config.v2.json");
  }
}
