package dev.swarmsim.simulator.run.terminal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.machine.CommandClient.Result;
import dev.swarmsim.simulator.scenario.ScenarioException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The flag {@code -H} and the variable {@code DOCKER_HOST} in the terminal. */
final class RemoteDaemonTest {
  private TerminalSession terminal;

  @BeforeEach
  void formSwarm() throws ScenarioException {
    terminal = new TerminalSession();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "docker -H w1",
        "docker -Hw1:2375",
        "docker -H=tcp://w1:2375",
        "docker --host w1",
        "docker --host=ssh://me@w1",
        "docker -H $(ssh w1 hostname -i)",
        "DOCKER_HOST=tcp://w1:2375 docker",
        "DOCKER_HOST=m1 docker -H w1"
      })
  void commandGoesToTheNamedMachine(String client) {
    assertEquals("w1\n", terminal.out(client + " info -f {{.Name}}"));
  }

  @Test
  void remoteBuildReadsLocalFiles() {
    terminal.out(
        "printf 'FROM alpine\\nCOPY f /f\\n' > Dockerfile; echo local > f; docker -H w1 build -t"
            + " mine .");

    assertEquals("local\n", terminal.out("ssh w1 docker run mine cat /f"));
    assertEquals("", terminal.out("docker images -q"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true                         | w1:2376          | Cannot connect to the Docker daemon at tcp://w1:2376. Is
          crash w1                     | w1               | Cannot connect to the Docker daemon at tcp://w1:2375. Is
          isolate w1                   | w1               | Cannot connect to the Docker daemon at tcp://w1:2375. Is
          ssh w1 systemctl stop docker | w1               | Cannot connect to the Docker daemon at tcp://w1:2375. Is
          ssh w1 systemctl stop docker | ssh://w1         | Cannot connect to the Docker daemon at http://docker.example.com
          true                         | 10.99.0.1        | Cannot connect to the Docker daemon at tcp://10.99.0.1:2375. Is
          true                         | unix:///tmp/none | Cannot connect to the Docker daemon at unix:///tmp/none. Is
          true                         | w9               | dial tcp: lookup w9: no such host
          true                         | far.example.com  | dial tcp: lookup far.example.com: no such host
          true                         | ssh://w9         | stderr=ssh: Could not resolve hostname w9
          crash w1                     | ssh://w1         | stderr=ssh: connect to host w1 port 22: Connection timed out
          true                         | foo://w1         | invalid bind address format: foo://w1
          """)
  void failedConnectionHasDockersError(String before, String host, String error) {
    terminal.out(before);

    Result result = terminal.type("docker -H " + host + " ps; echo $?").result().join();

    assertEquals("1\n", result.stdout(), result.output());
    assertTrue(result.stderr().contains(error), result.stderr());
  }

  @Test
  void onlyTheFirstUseOfTcpHasANote() {
    assertEquals("", TerminalSession.shown(terminal.type("docker -H ssh://w1 ps -q")));
    assertTrue(
        TerminalSession.shown(terminal.type("docker -H w1 ps -q")).contains("port 2375 only if"));
    assertEquals("", TerminalSession.shown(terminal.type("docker -H w1 ps -q")));
  }

  @Test
  void lineWithAHostIsSavedAsAShellStep() {
    assertTrue(terminal.type("docker ps").isPlain());
    assertFalse(terminal.type("docker -H w1 ps").isPlain());
    terminal.out("export DOCKER_HOST=w1");
    assertFalse(terminal.type("docker ps").isPlain());
  }
}
