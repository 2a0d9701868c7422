package dev.swarmsim.simulator.run.terminal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.scenario.ScenarioException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The note on a database that is started without a password. */
final class MissingPasswordTest {
  private TerminalSession terminal;

  @BeforeEach
  void formSwarm() throws ScenarioException {
    terminal = new TerminalSession();
  }

  @ParameterizedTest
  @CsvSource({
    "run -d --name db -v data:/var/lib/mysql mysql, MYSQL_ROOT_PASSWORD",
    "run -dp 3306:3306 -e MYSQL_PASSWORD=x mysql:8 --port 3306, MYSQL_ROOT_PASSWORD",
    "container create --rm mariadb, MARIADB_ROOT_PASSWORD",
    "create -e POSTGRES_PASSWORD= postgres postgres, POSTGRES_PASSWORD",
    "-H ssh://w1 create -e POSTGRES_PASSWORD postgres, POSTGRES_PASSWORD",
    "service create -d --replicas 2 postgres:16, POSTGRES_PASSWORD"
  })
  void noteNamesTheVariable(String arguments, String variable) {
    String shown = TerminalSession.shown(terminal.type("docker " + arguments));

    assertEquals(
        1,
        shown
            .lines()
            .filter(line -> line.matches("swarmsim: .*would exit.* " + variable + " .*"))
            .count(),
        shown);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "docker create -e MYSQL_ROOT_PASSWORD=x mysql",
        "docker run -de MYSQL_ALLOW_EMPTY_PASSWORD=1 mysql",
        "docker create --env=MYSQL_ROOT_PASSWORD=x mariadb",
        "docker service create -d --env POSTGRES_PASSWORD_FILE=/run/secrets/p postgres",
        "POSTGRES_PASSWORD=x docker create -e POSTGRES_PASSWORD postgres",
        "echo POSTGRES_PASSWORD=x > env; docker create --env-file env postgres",
        "docker create postgres psql",
        "docker create --entrypoint sh postgres",
        "docker create --name mysql nginx",
        "docker volume create mysql"
      })
  void commandThatReallyWorksHasNoNote(String text) {
    TerminalLine line = terminal.type(text);

    assertEquals(0, line.result().join().exitCode());
    assertFalse(TerminalSession.shown(line).contains("swarmsim:"));
  }

  @Test
  void noteStaysOutOfTheResultThatAStepHashes() {
    TerminalLine line = terminal.type("docker create mysql");

    assertFalse(line.result().join().output().contains("swarmsim:"));
    assertTrue(line.isPlain());
  }
}
