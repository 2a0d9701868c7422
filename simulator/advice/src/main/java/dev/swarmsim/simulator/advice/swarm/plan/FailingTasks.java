package dev.swarmsim.simulator.advice.swarm.plan;

import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Rehearsal;
import dev.swarmsim.simulator.advice.swarm.rehearsal.SwarmState;
import dev.swarmsim.simulator.base.time.RandomStreams;
import dev.swarmsim.simulator.scenario.ContainerFault;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Set;
import java.util.random.RandomGenerator;

/** Makes a random share of the tasks with a new spec exit within a second of their start. */
final class FailingTasks implements Runnable {
  private final Rehearsal rehearsal;
  private final SwarmState before;
  private final double probability;
  private final RandomGenerator random;
  private final Set<String> drawn = new HashSet<>();

  FailingTasks(Rehearsal rehearsal, SwarmState before, double probability) {
    this.rehearsal = rehearsal;
    this.before = before;
    this.probability = probability;
    this.random =
        new RandomStreams(rehearsal.scenario().seed())
            .stream("failing-tasks", Integer.toString(rehearsal.number()));
    before.store().all(ObjectKind.TASK).forEach(task -> drawn.add(task.getId()));
  }

  @Override
  public void run() {
    var failing = new ArrayList<String>();
    for (Task task : rehearsal.startedTasks()) {
      if (drawn.add(task.getId()) && hasNewSpec(task) && random.nextDouble() < probability) {
        failing.add(task.getServiceAnnotations().getName() + "." + task.getId());
      }
    }
    if (!failing.isEmpty()) {
      rehearsal.inject(new ContainerFault.Die(failing, 1));
    }
  }

  /** The tasks of a rollback have the old spec, which is known to work. */
  private boolean hasNewSpec(Task task) {
    return before
        .store()
        .get(ObjectKind.SERVICE, task.getServiceId())
        .filter(service -> service.getSpec().getTask().equals(task.getSpec()))
        .isEmpty();
  }
}
