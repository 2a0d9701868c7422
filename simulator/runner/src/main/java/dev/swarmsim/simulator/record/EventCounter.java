package dev.swarmsim.simulator.record;

import dev.swarmsim.raft.MemberId;
import dev.swarmsim.simulator.machine.check.RaftStart;
import dev.swarmsim.simulator.machine.check.RaftStep;
import dev.swarmsim.simulator.run.CommandEnd;
import dev.swarmsim.simulator.run.FaultBegan;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.scenario.Action;
import java.util.TreeMap;

/** Observer that collects the {@link Counters} of a run. */
final class EventCounter implements Observer {
  private long events;
  private long delivered;
  private long steps;
  private long starts;
  private long leaders;
  private long commits;
  private long faults;
  private long commands;

  @Override
  public void recorded(
      long number, long timeNanos, String node, String what, long detail, long hash) {
    events = number;
  }

  @Override
  public void delivered(long timeNanos, String from, String to) {
    delivered++;
  }

  @Override
  public void started(String group, MemberId member, RaftStart start) {
    starts++;
  }

  @Override
  public void stepped(String group, RaftStep step) {
    steps++;
    leaders += step.electsLeader() ? 1 : 0;
  }

  @Override
  public void committed(long timeNanos, String node, long index) {
    commits++;
  }

  @Override
  public void faultBegan(FaultBegan fault) {
    if (!(fault.action() instanceof Action.Command)) {
      faults++;
    }
  }

  @Override
  public void commandEnded(CommandEnd end) {
    commands++;
  }

  Counters counters() {
    var counts = new TreeMap<String, Long>();
    counts.put("events", events);
    counts.put("delivered", delivered);
    counts.put("member-steps", steps);
    counts.put("member-starts", starts);
    counts.put("leaders", leaders);
    counts.put("commits", commits);
    counts.put("faults", faults);
    counts.put("docker-commands", commands);
    return new Counters(counts);
  }
}
