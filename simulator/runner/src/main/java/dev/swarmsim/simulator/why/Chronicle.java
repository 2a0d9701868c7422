package dev.swarmsim.simulator.why;

import dev.swarmsim.scheduler.placement.Placed;
import dev.swarmsim.simulator.check.MemberStart;
import dev.swarmsim.simulator.check.MemberStep;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.check.SwarmObserver;
import dev.swarmsim.simulator.explain.ExplainRecorder;
import dev.swarmsim.simulator.run.Observer;
import java.util.List;

/**
 * Observer that records the reasons for elections, tasks and services.
 *
 * @deprecated use {@link ExplainRecorder}
 */
@Deprecated
public final class Chronicle implements SwarmObserver, Observer {
  private final ExplainRecorder recorder;

  public Chronicle() {
    this(new ExplainRecorder());
  }

  public Chronicle(ExplainRecorder recorder) {
    this.recorder = recorder;
  }

  /** Returns the recorder to which all methods delegate. */
  public ExplainRecorder recorder() {
    return recorder;
  }

  @Override
  public void started(MemberStart start) {
    recorder.started(start);
  }

  @Override
  public void stepped(MemberStep step) {
    recorder.stepped(step);
  }

  @Override
  public void committed(StoreCommit commit) {
    recorder.committed(commit);
  }

  public void placed(Placed placed) {
    recorder.placed(placed);
  }

  public List<String> waiting(String taskId) {
    return recorder.waiting(taskId);
  }

  public List<Election> elections() {
    return recorder.elections().stream().map(Election::of).toList();
  }

  public List<String> services() {
    return recorder.services();
  }

  public List<Moment> service(String name) {
    return Moment.of(recorder.service(name));
  }

  public List<TaskLife> tasks() {
    return recorder.tasks().stream().map(TaskLife::of).toList();
  }

  public List<TaskLife> tasks(String nameOrId) {
    return recorder.tasks(nameOrId).stream().map(TaskLife::of).toList();
  }
}
