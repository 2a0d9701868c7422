package dev.swarmsim.simulator.run.steps;

import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.fault.Injectors;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.cluster.ClusterEvents;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.run.explainer.Explainer;
import java.util.function.Function;

/**
 * What the steps of a scenario act on.
 *
 * @param clients returns the client of a program, such as {@code docker}
 */
public record StepContext(
    SimCluster cluster, Explainer explainer, Function<String, CommandClient> clients) {
  Injectors faults() {
    return cluster.view().faults();
  }

  Infrastructure infrastructure() {
    return cluster.infrastructure();
  }

  ClusterEvents events() {
    return cluster.setup().events();
  }

  /** Logs a line at the current time. */
  public void log(RunLogLine.Kind kind, String node, String text) {
    events().log(new RunLogLine(infrastructure().nowNanos(), kind, node, text));
  }
}
