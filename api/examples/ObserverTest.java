import static org.junit.jupiter.api.Assertions.*;

import dev.swarmsim.simulator.run.*;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ObserverTest {
  @Test
  void swarmElectsANewLeader() throws Exception {
    var scenario = ScenarioRunner.reader().read("failover.yaml", """
        scenario: 1
        name: failover
        cluster: {managers: 3}
        steps: [{at: 30s, id: loss, crash: leader}]
        expect: {settles: [{after: loss, within: 60s, that: leader exists}]}
        """);
    var faults = new ArrayList<String>();
    var observer = new Observer() {
      @Override
      public void faultBegan(FaultBegan fault) {
        faults.add(fault.id());
      }
    };

    RunResult result = ScenarioRunner.run(scenario, RunOptions.DEFAULT.withSeed(7).watchedBy(observer));

    assertTrue(result.held());
    assertEquals(List.of("loss"), faults);
  }
}
