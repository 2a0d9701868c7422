package dev.swarmsim.cli.operate.advice;

import dev.swarmsim.raft.MemberId;
import dev.swarmsim.simulator.machine.check.RaftStart;
import dev.swarmsim.simulator.machine.check.RaftStep;
import dev.swarmsim.simulator.report.DiagramRecorder;
import dev.swarmsim.simulator.run.CommandEnd;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.WorldChange;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.util.stream.Collectors;

/**
 * Records a run for the player, without the variables, arguments and output of its docker commands.
 * Only the events that are passed on here can enter the page.
 */
final class RedactedDiagram implements Observer {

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
  public void commandEnded(CommandEnd end) {
    String line = redacted(end.line()).substring(end.program().length() + 1);
    diagram.commandEnded(
        new CommandEnd(
            end.startNanos(), end.endNanos(), end.node(), end.program(), line, end.exitCode(), ""));
  }

  @Override
  public void attached(SimCluster cluster) {
    diagram.hideRejections();
    diagram.attached(cluster);
  }

  @Override
  public void started(String group, MemberId member, RaftStart start) {
    diagram.started(group, member, start);
  }

  @Override
  public void recorded(
      long number, long timeNanos, String node, String what, long detail, long hash) {
    diagram.recorded(number, timeNanos, node, what, detail, hash);
  }

  @Override
  public void stepped(String group, RaftStep step) {
    diagram.stepped(group, step);
  }

  @Override
  public void worldChanged(WorldChange change) {
    diagram.worldChanged(change);
  }
}
