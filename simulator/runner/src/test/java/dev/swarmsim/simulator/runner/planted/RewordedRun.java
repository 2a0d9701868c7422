package dev.swarmsim.simulator.runner.planted;

import dev.swarmsim.simulator.record.ClientLog;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.history.ClientOperation;
import dev.swarmsim.simulator.scenario.NetworkModel;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/**
 * A run in which a docker command prints a sentence of the simulator and clients receive another.
 * Returns the trace hash, and after it all that was printed and received.
 */
public final class RewordedRun implements Callable<List<String>> {
  private static final String SCENARIO =
      """
      scenario: 1
      name: reworded
      cluster: {managers: 3}
      workload: {from: 5s, to: 30s, clients: 2, ops: [put], rate: 5/s, retries: 0, on: m1}
      steps:
        - {at: 6s, on: m2, docker: run -d --name box alpine sleep 1000}
        - {at: 15s, on: m2, docker: exec box sh -c 'echo $((1/0))'}
        - {at: 20s, pause: m1, for: 5s}
      """;

  /** Called by reflection in a separately loaded simulator. */
  public RewordedRun() {}

  @Override
  public List<String> call() throws ScenarioException {
    var clients = new ClientLog();
    var printed = Stream.<String>builder();
    RunResult result =
        ScenarioRunner.run(
            ScenarioRunner.reader().read("reworded.yaml", SCENARIO),
            RunOptions.DEFAULT
                .withWire(NetworkModel.Wire.DIRECT)
                .watchedBy(clients)
                .loggedTo(line -> printed.add(line.text())));
    return Stream.of(
            Stream.of(result.traceHash()),
            printed.build(),
            clients.operations().stream().map(ClientOperation::answer))
        .flatMap(lines -> lines)
        .toList();
  }
}
