package dev.swarmsim.simulator.run;

import dev.swarmsim.raft.MemberId;
import dev.swarmsim.simulator.machine.check.RaftStart;
import dev.swarmsim.simulator.machine.check.RaftStep;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.run.history.ClientOperation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;

/** Writes down what an {@link Observer} receives, without the sentences that may be reworded. */
final class ObservedEvents implements Observer {
  private final List<String> events = new ArrayList<>();

  private void add(String callback, Object... values) {
    events.add(callback + " " + Arrays.toString(values));
  }

  /** Returns the events of one callback. */
  List<String> of(String callback) {
    return events.stream().filter(event -> event.startsWith(callback + " ")).toList();
  }

  /** Forgets the events of one callback, and returns them. */
  List<String> remove(String callback) {
    List<String> removed = of(callback);
    events.removeAll(removed);
    return removed;
  }

  /** Returns the names of the callbacks that were called. */
  SortedSet<String> callbacks() {
    var names = new TreeSet<String>();
    events.forEach(event -> names.add(event.substring(0, event.indexOf(' '))));
    return names;
  }

  /** Returns the number and hash of each callback's events, and of all in their order. */
  String summary() {
    var text = new StringBuilder();
    callbacks().forEach(callback -> text.append(row(callback, of(callback))));
    return text + row("all", events);
  }

  private static String row(String name, List<String> some) {
    return String.format(Locale.ROOT, "%s %d %08x\n", name, some.size(), some.hashCode());
  }

  @Override
  public void attached(SimCluster cluster) {
    add("attached", cluster.infrastructure().names());
  }

  @Override
  public void recorded(
      long number, long timeNanos, String node, String what, long detail, long hash) {
    add("recorded", number, timeNanos, node, what, detail, hash);
  }

  @Override
  public void delivered(long timeNanos, String from, String to) {
    add("delivered", timeNanos, from, to);
  }

  @Override
  public void started(String group, MemberId member, RaftStart start) {
    add("started", start.timeNanos(), start.node(), member, group);
  }

  @Override
  public void stepped(String group, RaftStep step) {
    add(
        "stepped",
        step.timeNanos(),
        step.node(),
        group,
        step.effects().size(),
        step.roleChange().isPresent());
  }

  @Override
  public void committed(long timeNanos, String node, long index) {
    add("committed", timeNanos, node, index);
  }

  @Override
  public void clientEnded(ClientOperation operation) {
    add(
        "clientEnded",
        operation.client(),
        operation.key(),
        operation.operation(),
        operation.outcome(),
        operation.answeredNanos());
  }

  @Override
  public void faultBegan(FaultBegan fault) {
    add("faultBegan", fault.timeNanos(), fault.id(), fault.action(), fault.forNanos());
  }

  @Override
  public void faultEnded(FaultEnded fault) {
    add("faultEnded", fault.timeNanos(), fault.id());
  }

  @Override
  public void worldChanged(WorldChange change) {
    add("worldChanged", change.timeNanos(), change.machines(), List.copyOf(change.cut()));
  }

  @Override
  public void commandEnded(CommandEnd end) {
    add("commandEnded", end.startNanos(), end.endNanos(), end.node(), end.line(), end.exitCode());
  }

  @Override
  public void fileRead(String path, String text) {
    add("fileRead", path, text);
  }

  @Override
  public void logged(RunLogLine line) {
    add("logged", line.timeNanos(), line.kind(), line.node());
  }
}
