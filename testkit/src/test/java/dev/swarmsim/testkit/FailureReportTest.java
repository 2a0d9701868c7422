package dev.swarmsim.testkit;

import static dev.swarmsim.testkit.Failures.assertContains;
import static dev.swarmsim.testkit.Failures.assertReproduces;
import static dev.swarmsim.testkit.Failures.file;
import static dev.swarmsim.testkit.Failures.message;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.run.BrokenInvariantException;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import dev.swarmsim.simulator.scenario.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FailureReportTest {
  private final SimulatedSwarm swarm = SimulatedSwarm.of(3, 1).seed(-7).start();

  @Test
  void messageHasTheReasonAndTheStepThatRunGives() {
    swarm.inject("{stall: managers}");

    String message = message(() -> swarm.expect("writable"));

    assertTrue(message.contains("every write waits for the stalled disk of m1, m2, m3"), message);
    assertTrue(message.contains("The run passes without the step \"stalled disk on"), message);
  }

  @Test
  void reasonComesBeforeTheLogAndAllTimesAreOfTheClock() {
    swarm.inject("{crash: w1}").runFor(ofSeconds(70));

    List<String> lines = message(() -> swarm.expect("up(w1)")).lines().toList();

    assertContains("The condition has been false since 0:0", lines.get(1));
    assertEquals(
        1, lines.stream().filter(line -> line.matches("  at 1:1\\d\\.\\d{3} of .*")).count());
    assertTrue(lines.getLast().matches(" +0:\\d\\d\\.\\d{3}  .*"), lines.getLast());
  }

  @Test
  void failedCommandFailsInTheScenario() {
    assertEquals(1, swarm.dockerOn("w1", "node ls").exitCode());

    assertReproduces(message(() -> swarm.docker("service rm web")));
  }

  @Test
  void conditionThatDoesNotStayTrueFailsInTheScenario() {
    swarm.inject("{crash: followers}").eventually(ofSeconds(1), "leader exists");

    assertReproduces(message(() -> swarm.settles(ofSeconds(1), "leader exists")));
  }

  @Test
  void commandThatTimesOutFailsInTheScenario() {
    assertReproduces(
        message(() -> swarm.docker("service create --constraint node.labels.a==b nginx")));
  }

  @Test
  void stepsWithoutAManagerFailInTheScenario() {
    swarm.inject("{crash: managers}");

    assertReproduces(message(() -> swarm.inject("{pause: leader}")));
    assertReproduces(message(() -> swarm.docker("node ls")));
  }

  @Test
  void scenarioHasTheFilesThatCommandsRead(@TempDir Path directory) throws IOException {
    Files.writeString(directory.resolve("shop.yml"), "services: {web: {image: nginx}}\n");
    var files = new ScenarioFiles(new TreeMap<>(), Optional.of(directory));
    SimulatedSwarm shop = SimulatedSwarm.of(1, 0).with(scenario -> scenario.files(files)).start();
    shop.docker("stack deploy --detach -c ./shop.yml shop");

    assertReproduces(message(() -> shop.eventually(ofSeconds(20), "running(shop_web) == 2")));
  }

  @Test
  void scenarioHealsWhatTheTestHealed() {
    swarm.inject("{stall: managers}").inject("{crash: w1}").inject("{registry: down}");
    swarm.runFor(ofSeconds(2)).heal().docker("service create --name web --mode global nginx");

    assertReproduces(message(() -> swarm.expect("running(web) == 0")));
  }

  @Test
  void stepStaysBehindTheEndOfThePreviousFault() {
    swarm.inject("{pause: leader, for: 2s}").runFor(ofSeconds(2)).inject("{crash: leader}");

    assertReproduces(message(() -> swarm.always(ofSeconds(100), "not leader exists")));
  }

  @Test
  void violatedInvariantNamesItsScenario() {
    SimulatedSwarm halves = SimulatedSwarm.of(4, 0).settings(halfIsAQuorum()).start();

    var broken =
        assertThrows(
            BrokenInvariantException.class,
            () -> halves.inject("{partition: [[m1, m2], [m3, m4]]}").runFor(ofSeconds(100)));

    assertTrue(Files.exists(file(broken.getSuppressed()[0].getMessage())));
  }

  private static Settings halfIsAQuorum() {
    try {
      return ScenarioRunner.reader()
          .read("half", "{scenario: 1, name: half, cluster: {managers: 4, quorum-rule: half}}")
          .settings();
    } catch (ScenarioException invalid) {
      throw new AssertionError(invalid);
    }
  }

  @Test
  void messageSaysThatAScenarioDiffersAndWhatItLacks() {
    swarm.stage().crash(List.of("w1"));

    String message = message(() -> swarm.expect("up(w1)"));

    assertContains("it does not fail in the same way", message);
    assertContains("it lacks any change made through stage()", message);
  }

  @Test
  void onlyEqualFailuresShareAFile() {
    Path first = file(message(() -> swarm.expect("workers == 2")));

    assertContains("FailureReportTest.onlyEqualFailuresShareAFile-", first.toString());
    assertEquals(first, file(message(() -> swarm.expect("workers == 2"))));
    assertNotEquals(first, file(message(() -> swarm.expect("workers == 3"))));
  }
}
