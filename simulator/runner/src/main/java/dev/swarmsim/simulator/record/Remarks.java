package dev.swarmsim.simulator.record;

import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Input;
import dev.swarmsim.simulator.machine.check.RaftStep;
import dev.swarmsim.simulator.run.FaultBegan;
import dev.swarmsim.simulator.run.FaultEnded;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.RunLogLine;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Collects the annotations of a {@link TraceLevel#FULL} trace. */
final class Remarks implements Observer {
  private static final int MAX_LENGTH = 400;

  private final List<Remark> remarks = new ArrayList<>();
  private long number;

  @Override
  public void recorded(long now, long timeNanos, String node, String what, long detail, long hash) {
    number = now;
  }

  @Override
  public void stepped(String group, RaftStep step) {
    add(step.timeNanos(), step.node() + " takes " + words(step.input()));
    for (Effect effect : step.effects()) {
      add(step.timeNanos(), step.node() + " wants " + effect);
    }
  }

  @Override
  public void logged(RunLogLine line) {
    String node = line.node().isEmpty() ? "" : line.node() + " ";
    add(line.timeNanos(), "story: " + node + line.text());
  }

  @Override
  public void faultBegan(FaultBegan fault) {
    add(fault.timeNanos(), fault.id() + " begins: " + fault.action());
  }

  @Override
  public void faultEnded(FaultEnded fault) {
    add(fault.timeNanos(), fault.id() + " ends");
  }

  List<Remark> all() {
    return Collections.unmodifiableList(remarks);
  }

  private static String words(Input input) {
    return input.toString();
  }

  private void add(long timeNanos, String text) {
    String line = text.replace('\n', ' ');
    remarks.add(
        new Remark(
            number,
            timeNanos,
            line.length() <= MAX_LENGTH ? line : line.substring(0, MAX_LENGTH) + "…"));
  }
}
