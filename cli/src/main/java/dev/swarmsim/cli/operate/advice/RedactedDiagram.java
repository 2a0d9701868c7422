package dev.swarmsim.cli.operate.advice;

import dev.swarmsim.simulator.check.MemberStep;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.report.DiagramRecorder;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.StageLook;
import dev.swarmsim.simulator.run.WorldChange;
import dev.swarmsim.simulator.scenario.DockerCommandLine;
import dev.swarmsim.simulator.scenario.Scenario;
import java.util.stream.Collectors;

/** Records a run for the player, without the variables and arguments of its docker commands. */
final class RedactedDiagram implements Observer {
  private final DiagramRecorder diagram = new DiagramRecorder(0);

  private RedactedDiagram() {}

  /** Runs a scenario and returns its recording as JSON. */
  static String record(Scenario run) {
    var redacted = new RedactedDiagram();
    ScenarioRunner.run(run, RunOptions.DEFAULT.watchedBy(redacted));
    return redacted.diagram.json();
  }

  @Override
  public void logged(RunLogLine line) {
    if (line.kind() != RunLogLine.Kind.COMMAND
        || line.node().isEmpty()
        || line.text().startsWith("docker node ")) {
      diagram.logged(line);
      return;
    }
    String name =
        DockerCommandLine.parse(line.text()).stream()
            .filter(word -> !DockerCommandLine.isAssignment(word))
            .limit(3)
            .collect(Collectors.joining(" "));
    diagram.logged(new RunLogLine(line.timeNanos(), line.kind(), line.node(), name + " ..."));
  }

  @Override
  public void attached(StageLook world) {
    diagram.attached(world);
  }

  @Override
  public void recorded(
      long number, long timeNanos, String node, String what, long detail, long hash) {
    diagram.recorded(number, timeNanos, node, what, detail, hash);
  }

  @Override
  public void stepped(MemberStep step) {
    diagram.stepped(step);
  }

  @Override
  public void committed(StoreCommit commit) {
    diagram.committed(commit);
  }

  @Override
  public void worldChanged(WorldChange change) {
    diagram.worldChanged(change);
  }
}
