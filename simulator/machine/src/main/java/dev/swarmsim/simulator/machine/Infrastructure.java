package dev.swarmsim.simulator.machine;

import dev.swarmsim.simulator.base.time.ChangeCounter;
import dev.swarmsim.simulator.base.time.EventQueue;
import dev.swarmsim.simulator.base.time.LocalClock;
import dev.swarmsim.simulator.base.time.RandomStreams;
import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.base.time.WorldPart;
import dev.swarmsim.simulator.machine.check.CheckFailure;
import dev.swarmsim.simulator.machine.disk.SimDisk;
import dev.swarmsim.simulator.machine.net.ProcessWires;
import dev.swarmsim.simulator.machine.net.SimNetwork;
import dev.swarmsim.simulator.scenario.NodePlan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/**
 * Machines, network and clocks on one event queue, and the {@link MachineSoftware} that runs on
 * them.
 *
 * <p>Events are ordered by time and then insertion, and each use of randomness has its own stream
 * derived from the seed. This makes a run repeatable.
 */
public final class Infrastructure implements VirtualClock {
  private final EventQueue queue = new EventQueue();
  private final TraceHash trace = new TraceHash();
  private final Map<String, SimMachine> machines = new HashMap<>();
  private final List<InfrastructureListener> listeners = new ArrayList<>();
  private final List<String> findings = new ArrayList<>();
  private final RandomStreams streams;
  private final SimNetwork network;
  private final ProcessWires wires;
  private final boolean datagrams;
  private final List<String> names;
  private MachineSoftware software;
  private Throwable failure;
  private boolean allowsAdvice = true;

  /** Creates machines that are off and have no software. */
  public Infrastructure(InfrastructurePlan plan) {
    this.streams = new RandomStreams(plan.seed());
    this.network = new SimNetwork(queue, streams);
    network.usualDelay(plan.delay()::draw);
    network.onDelivery((timeNanos, from, to, _) -> delivered(timeNanos, from, to));
    this.wires = plan.wires(network);
    this.datagrams = plan.datagrams().isPresent();
    this.names = plan.nodes().stream().map(NodePlan::name).toList();
    for (NodePlan node : plan.nodes()) {
      var disk = new SimDisk(plan.sync()::draw, streams.stream("disk", node.name()));
      machines.put(
          node.name(), new SimMachine(node, disk, () -> changes().report(WorldPart.MACHINES)));
      network.clock(node.name()).drift(plan.clocks().drift(streams.stream("clock", node.name())));
    }
  }

  /**
   * The size of a batch is left out, so that the direct wire, which has no bytes, has the same
   * trace.
   */
  private void delivered(long timeNanos, String from, String to) {
    trace.record(timeNanos, to, from, 0);
    for (int i = 0; i < listeners.size(); i++) {
      listeners.get(i).delivered(timeNanos, from, to);
    }
  }

  /** Sets what the machines run, before the first of them starts. */
  public void install(MachineSoftware installed) {
    software = installed;
  }

  /** Returns the software for faults. */
  public MachineSoftware installed() {
    if (software == null) {
      throw new IllegalStateException("the machines have no software; call install first");
    }
    return software;
  }

  public EventQueue queue() {
    return queue;
  }

  /** Returns the counter of changes, with which observers keep values. */
  public ChangeCounter changes() {
    return queue.changes();
  }

  public RandomStreams streams() {
    return streams;
  }

  /** Returns the random stream of a fault on a machine; it depends on the current time. */
  public RandomGenerator randomNow(String purpose, String machine) {
    return streams.stream(purpose, machine, streams.nameOf(nowNanos()));
  }

  public SimNetwork network() {
    return network;
  }

  /** Returns the factory for the connections between processes. */
  public ProcessWires wires() {
    return wires;
  }

  /** Returns whether the network has datagrams besides streams. */
  public boolean carriesDatagrams() {
    return datagrams;
  }

  public TraceHash trace() {
    return trace;
  }

  @Override
  public long nowNanos() {
    return queue.nowNanos();
  }

  @Override
  public CompletableFuture<Void> sleep(long delayNanos) {
    var slept = new CompletableFuture<Void>();
    queue.after(delayNanos, () -> slept.complete(null));
    return slept;
  }

  /** Skips quiet time: the clocks advance, and routine timers are postponed by as much. */
  public void skip(long nanos) {
    long[] before = names.stream().mapToLong(name -> network.clock(name).nowNanos()).toArray();
    queue.skip(nanos);
    for (int i = 0; i < before.length; i++) {
      LocalClock clock = network.clock(names.get(i));
      long localNanos = clock.nowNanos() - before[i];
      clock.skipped(localNanos);
      machine(names.get(i)).processes().forEach(process -> process.skipped(localNanos));
    }
  }

  // ---- Machines and processes

  /** Returns the names of all machines, in the order of the plan. */
  public List<String> names() {
    return names;
  }

  /**
   * Returns the machine with this name.
   *
   * @throws IllegalArgumentException if there is none
   */
  public SimMachine machine(String name) {
    SimMachine machine = machines.get(name);
    if (machine == null) {
      throw new IllegalArgumentException(
          "no machine is called " + name + "; there are " + new TreeSet<>(names));
    }
    return machine;
  }

  /** Returns the software on a machine. */
  public NodeSoftware node(String name) {
    return installed().node(name);
  }

  /** Powers on all machines for the first time. */
  public void boot() {
    names.forEach(name -> start(name, NodeSoftware.Start.CLEAN));
  }

  /** Powers a machine on, if it is off, and starts those of its programs that do not run. */
  public void start(String name, NodeSoftware.Start how) {
    machine(name).powered(true);
    stoppedPrograms(name).forEach(program -> start(name, program, how));
  }

  /** Starts a program that does not run, on a machine that has power. */
  public void start(String name, String program, NodeSoftware.Start how) {
    var process = new SimProcess(program, queue, network.clock(name), wires.startProcess(name));
    machine(name).add(process);
    node(name).start(process, how);
  }

  /** Returns the programs that have no process, of those that a machine starts by itself. */
  public List<String> stoppedPrograms(String name) {
    return node(name).services().stream()
        .filter(program -> machine(name).process(program).isEmpty())
        .toList();
  }

  /** Kills a process, as SIGKILL does. Its connections are reset. */
  public void kill(String name, SimProcess process) {
    end(name, process);
    wires.killProcess(process.gate());
  }

  /** Ends all processes of a machine without notice to their peers, before {@link #powerOff}. */
  public void endProcesses(String name) {
    machine(name).processes().forEach(process -> end(name, process));
  }

  /** Turns off a machine whose processes have ended. Its connections go silent. */
  public void powerOff(String name) {
    machine(name).powered(false);
    wires.crash(name);
  }

  private void end(String name, SimProcess process) {
    node(name).killed(process);
    machine(name).remove(process);
  }

  /** Notifies the software that machines, processes or links have changed. */
  public void changed() {
    changes().report(WorldPart.MACHINES);
    installed().changed();
  }

  // ---- Reporting

  public void listen(InfrastructureListener listener) {
    listeners.add(listener);
  }

  /** Logs what a fault does. */
  public void log(String text) {
    log(text, false);
  }

  void log(String text, boolean missed) {
    listeners.forEach(listener -> listener.logged(nowNanos(), text, missed));
  }

  /** Records and logs a warning that does not fail the run, such as a fault without an effect. */
  public void addFinding(String finding) {
    findings.add(finding);
    log(finding);
  }

  /**
   * Like {@link #addFinding(String)}, followed by what to do if that is {@linkplain #allowsAdvice
   * allowed}.
   */
  public void addFinding(String finding, String advice) {
    addFinding(withAdvice(finding, advice));
  }

  /**
   * Returns a remark of the simulator, and after it what to do, if that is {@linkplain
   * #allowsAdvice allowed}.
   */
  public String withAdvice(String remark, String advice) {
    return allowsAdvice ? remark + "; " + advice : remark;
  }

  /** Returns whether the simulator's remarks may say what to do, besides how it differs. */
  public boolean allowsAdvice() {
    return allowsAdvice;
  }

  /**
   * Holds back all further advice. In an exercise it would be a hint that the answer does not
   * count.
   */
  public void holdBackAdvice() {
    allowsAdvice = false;
  }

  public List<String> findings() {
    return List.copyOf(findings);
  }

  /** Publishes the end of a fault. */
  public void faultEnded(String id, List<FaultEffect> effects) {
    listeners.forEach(listener -> listener.faultEnded(nowNanos(), id, effects));
  }

  /** Publishes the failure of a check. */
  public void checkFailed(CheckFailure failed) {
    listeners.forEach(listener -> listener.checkFailed(failed));
  }

  /** Ends the run because of a bug in the simulator. */
  public void fail(Throwable thrown) {
    if (failure == null) {
      failure = thrown;
    }
  }

  /** Throws the first internal error of the simulator, if there was one. */
  public void throwFailure() {
    if (failure != null) {
      throw new IllegalStateException("the simulation itself failed", failure);
    }
  }
}
