package dev.swarmsim.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.StoryLine;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.why.Accounts;
import dev.swarmsim.simulator.why.Chronicle;
import dev.swarmsim.simulator.why.UnknownSubjectException;
import dev.swarmsim.simulator.world.World;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Programs that use the deprecated names keep compiling and working. */
@SuppressWarnings("deprecation")
class DeprecatedNamesTest {
  private ScenarioRunner run;

  @BeforeEach
  void open() throws ScenarioException {
    run =
        ScenarioRunner.open(
            ScenarioRunner.reader()
                .read(
                    "old.yaml",
                    "{scenario: 1, name: old, cluster: {managers: 3}, steps: [{at: 5s, crash:"
                        + " leader}]}"),
            RunOptions.DEFAULT,
            line -> {});
  }

  @Test
  void worldShowsNodesAndNotifiesAChronicle() {
    World world = run.world();
    var chronicle = new Chronicle();
    Observer observer = chronicle;
    world.watchedBy(observer);

    while (world.view("m2").term() < 2) {
      assertTrue(run.step());
    }

    assertEquals(List.of("m1", "m2", "m3"), List.copyOf(world.standing().machines().keySet()));
    assertEquals(1, chronicle.elections().size());
  }

  @Test
  void worldPassesLinesToItsObservers() {
    var seen = new ArrayList<StoryLine>();
    var line = new StoryLine(0, StoryLine.Kind.NODE, "m1", "hello");
    run.world()
        .watchedBy(
            new Observer() {
              @Override
              public void told(StoryLine received) {
                seen.add(received);
              }
            });

    run.world().tell(line);
    run.world().onlookers().told(line);

    assertEquals(List.of(line, line), seen);
  }

  @Test
  void oldAndNewCallbacksReceiveTheSameLog() throws ScenarioException {
    var scenario =
        ScenarioRunner.reader()
            .read(
                "log",
                "{scenario: 1, name: log, cluster: {managers: 3}, steps: [{at: 5s, crash:"
                    + " leader}]}");
    var lines = new ArrayList<String>();
    var consumed = new ArrayList<StoryLine>();
    var observed = new ArrayList<StoryLine>();
    var observer =
        new Observer() {
          @Override
          public void told(StoryLine line) {
            observed.add(line);
          }
        };

    ScenarioRunner.run(
        scenario,
        RunOptions.DEFAULT
            .watchedBy(observer)
            .loggedTo(line -> lines.add(line.kind() + line.text())),
        consumed::add);

    assertFalse(lines.isEmpty());
    assertEquals(lines, consumed.stream().map(line -> line.kind() + line.text()).toList());
    assertEquals(consumed, observed);
  }

  @Test
  void accountsExplainAsTheTestkitDoes() {
    SimulatedSwarm swarm = SimulatedSwarm.of(3, 0).start();
    Accounts accounts = swarm.stage().accounts();

    assertEquals(swarm.explain("elections"), accounts.of(Accounts.ELECTIONS));
    assertThrows(UnknownSubjectException.class, () -> accounts.of("ghost"));
  }
}
