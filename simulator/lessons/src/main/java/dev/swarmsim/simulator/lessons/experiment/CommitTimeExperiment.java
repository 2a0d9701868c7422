package dev.swarmsim.simulator.lessons.experiment;

import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Message;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.machine.check.RaftStep;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.NetworkModel;
import dev.swarmsim.simulator.scenario.NodeGroup;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.ArrayList;
import java.util.List;

/**
 * The time from a leader's append to its commit, by number of managers. Each number gets a swarm
 * with the scenario's settings, network and disks, and each trial is one docker command.
 */
public record CommitTimeExperiment(List<Integer> managers, int trials) implements Experiment {
  public CommitTimeExperiment {
    managers = List.copyOf(managers);
  }

  @Override
  public ExperimentResult run(ScenarioSpec scenario, long seed) {
    return new ExperimentResult(
        "Time to commit, by number of managers; " + trials + " writes each",
        "messages",
        managers.stream().map(count -> series(count, scenario, seed)).toList());
  }

  private ExperimentResult.Series series(int count, ScenarioSpec scenario, long seed) {
    var cluster = ClusterLayout.of(NodeGroup.of(count), NodeGroup.of(0), NodeGroup.of(0));
    WorldStage stage =
        WorldStage.open(
            scenario.but().cluster(cluster).build(),
            RunOptions.DEFAULT.withSeed(seed).withWire(NetworkModel.Wire.DIRECT),
            0);
    // The writes that follow the forming of the swarm must not count.
    stage.runFor(ExperimentResult.LIMIT_NANOS);
    var timer = new CommitTimer();
    stage.watchedBy(timer);
    var durations = new ArrayList<Long>();
    for (int i = 0; i < trials; i++) {
      timer.tookNanos = ExperimentResult.LIMIT_NANOS;
      stage.docker(
          "m1", "node update --label-add write=" + i + " m1", ExperimentResult.LIMIT_NANOS);
      durations.add(timer.tookNanos);
    }
    return new ExperimentResult.Series(
        Prose.count(count, "manager"), durations, (double) timer.messages / trials);
  }

  /** Times the latest proposal, and counts the messages that replicate the log. */
  private static final class CommitTimer implements Observer {
    private long index = Long.MAX_VALUE;
    private long appendedNanos;
    private long tookNanos;
    private long messages;

    @Override
    public void stepped(String group, RaftStep step) {
      for (Effect effect : step.effects()) {
        if (effect instanceof Effect.Accepted accepted) {
          index = accepted.position().index();
          appendedNanos = step.timeNanos();
        } else if (effect instanceof Effect.Send send
            && (send.message() instanceof Message.AppendRequest
                || send.message() instanceof Message.AppendAccepted)) {
          messages++;
        }
      }
      if (step.raft().commitIndex() >= index) {
        tookNanos = step.timeNanos() - appendedNanos;
        index = Long.MAX_VALUE;
      }
    }
  }
}
