package dev.swarmsim.simulator.machine;

import dev.swarmsim.simulator.scenario.Orchestrator;
import dev.swarmsim.simulator.scenario.Scenario;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import dev.swarmsim.simulator.scenario.expression.Facts;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * What runs on the machines, as the steps of a scenario see it.
 *
 * @deprecated an orchestrator is a plug-in of the module {@code cluster}
 */
@Deprecated
public interface ClusterSoftware extends MachineSoftware {

  /** Powers on the machines and starts to form the scenario's cluster. */
  Bootstrap bootstrap(Scenario scenario);

  /** Returns which orchestrator this is; other software counts as the default one. */
  default Orchestrator orchestrator() {
    return Orchestrator.SWARM;
  }

  /** Returns what a scenario's conditions read. */
  Facts facts();

  /**
   * Returns the names of the checks that run. They report to {@link Infrastructure#checkFailed}.
   */
  List<String> checks();

  /**
   * Returns the command line of one user.
   *
   * @param files what the user's commands can read
   * @param onRead receives path and content of each of these files that is read
   */
  CommandClient client(ScenarioFiles files, BiConsumer<String, String> onRead);
}
