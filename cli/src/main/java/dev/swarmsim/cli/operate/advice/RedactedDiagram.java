package dev.swarmsim.cli.operate.advice;

import dev.swarmsim.simulator.check.ControlCall;
import dev.swarmsim.simulator.check.MemberStart;
import dev.swarmsim.simulator.check.MemberStep;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.report.DiagramRecorder;
import dev.swarmsim.simulator.run.DockerEnd;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.StageLook;
import dev.swarmsim.simulator.run.WorldChange;
import dev.swarmsim.simulator.scenario.DockerCommandLine;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.stream.Collectors;

/**
 * Records a run for the player, without the variables, arguments and output of its docker commands.
 * Only the events that are passed on here can enter the page.
 */
final class RedactedDiagram implements Observer {
  private static final String DOCKER = "docker ";

  private final DiagramRecorder diagram = new DiagramRecorder(0);

  private RedactedDiagram() {}

  /** Runs a scenario and returns its recording as JSON. */
  static String record(ScenarioSpec run) {
    var redacted = new RedactedDiagram();
    ScenarioRunner.run(run, RunOptions.DEFAULT.watchedBy(redacted));
    return redacted.diagram.json();
  }

  /** Returns the name of a command; one about nodes has nothing to hide. */
  private static String redacted(String line) {
    return line.startsWith("docker node ")
        ? line
        : DockerCommandLine.parse(line).stream()
            .filter(word -> !DockerCommandLine.isAssignment(word))
            .limit(3)
            .collect(Collectors.joining(" ", "", " ..."));
  }

  @Override
  public void logged(RunLogLine line) {
    boolean typed = line.kind() == RunLogLine.Kind.COMMAND && !line.node().isEmpty();
    diagram.logged(
        typed
            ? new RunLogLine(line.timeNanos(), line.kind(), line.node(), redacted(line.text()))
            : line);
  }

  @Override
  public void dockerEnded(DockerEnd end) {
    String line = redacted(DOCKER + end.line()).substring(DOCKER.length());
    diagram.dockerEnded(
        new DockerEnd(end.startNanos(), end.endNanos(), end.node(), line, end.exitCode(), ""));
  }

  @Override
  public void controlled(ControlCall call) {
    // An error message may quote a value.
    if (call.failure().isEmpty()) {
      diagram.controlled(call);
    }
  }

  @Override
  public void attached(StageLook world) {
    diagram.attached(world);
  }

  @Override
  public void started(MemberStart start) {
    diagram.started(start);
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
