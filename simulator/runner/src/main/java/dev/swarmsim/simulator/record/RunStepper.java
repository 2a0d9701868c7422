package dev.swarmsim.simulator.record;

import dev.swarmsim.raft.Effect;
import dev.swarmsim.simulator.machine.TraceHash;
import dev.swarmsim.simulator.machine.check.RaftStep;
import dev.swarmsim.simulator.run.FaultBegan;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.inspect.NodeReport;
import dev.swarmsim.simulator.runner.verdict.ScenarioRun;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

/**
 * Steps through a run like a debugger: forward, backward, or to any event or time. A world cannot
 * be copied, so going back reruns the scenario from the start, which is fast and deterministic.
 */
public final class RunStepper {
  private final ScenarioSpec scenario;
  private final RunOptions options;
  private final Consumer<RunLogLine> log;
  private ScenarioRun run;
  private TraceBuffer trace;
  private BreakpointHits hits;
  private Consumer<RunLogLine> listener;
  private long before;
  private long steps;

  /** Counts the occurrences of each kind of breakpoint. */
  private static final class BreakpointHits implements Observer {
    private long faults;
    private long elections;
    private long violations;

    @Override
    public void faultBegan(FaultBegan fault) {
      faults++;
    }

    @Override
    public void stepped(String group, RaftStep step) {
      for (Effect effect : step.effects()) {
        if (effect instanceof Effect.RoleChanged changed
            && changed.role() == Effect.Role.CANDIDATE) {
          elections++;
        }
      }
    }

    @Override
    public void logged(RunLogLine line) {
      if (line.kind() == RunLogLine.Kind.CHECK) {
        violations++;
      }
    }
  }

  /** Kinds of breakpoint other than trace events. */
  public enum Breakpoint {
    /** A step of the scenario begins. */
    FAULT,
    /** A member starts an election. */
    ELECTION,
    /** A check fails. */
    VIOLATION
  }

  /**
   * Opens a run, positioned before its first event.
   *
   * @param log receives log lines when moving forward, but not during a rerun
   */
  public RunStepper(ScenarioSpec scenario, RunOptions options, Consumer<RunLogLine> log) {
    this.scenario = scenario;
    this.options = options;
    this.log = log;
    this.listener = log;
    start();
  }

  private void start() {
    before = 0;
    steps = 0;
    trace = TraceBuffer.whole();
    hits = new BreakpointHits();
    RunOptions watched = options.watchedBy(trace).watchedBy(hits);
    run = ScenarioRun.open(scenario, watched.loggedTo(line -> listener.accept(line)));
  }

  /** Returns the number of the latest event; 0 before the first. */
  public long event() {
    return trace.length();
  }

  /** Returns the number of the last event before the latest step that produced events. */
  public long before() {
    return before;
  }

  /** Returns the current virtual time, in nanoseconds. */
  public long nowNanos() {
    return run.stage().nowNanos();
  }

  /** Returns whether the run has finished. */
  public boolean over() {
    return run.nextNanos().isEmpty();
  }

  /** Returns the final trace hash; empty until the run has finished. */
  public Optional<String> endHash() {
    return over() ? Optional.of(TraceHash.hash(trace.hash())) : Optional.empty();
  }

  /** Returns the names of all machines. */
  public List<String> nodes() {
    return run.stage().names();
  }

  /**
   * Returns the current state of a node, with all that the orchestrator knows, in its words.
   *
   * @throws IllegalArgumentException if the node does not exist
   */
  public NodeReport report(String node) {
    return run.stage().view().report(node, 0);
  }

  /** Returns the events from the given number up to the current position. */
  public List<TraceRecord> since(long number) {
    return trace.from(number);
  }

  /** Advances by at least this many events; one simulation step may produce several. */
  public void next(long events) {
    long goal = Math.addExact(event(), events);
    while (event() < goal && step()) {
      // Steps that produce no event do not count.
    }
  }

  /** Moves forward or back to a time, including all events at that time. */
  public void toTime(long timeNanos) {
    if (timeNanos < nowNanos()) {
      restart();
    }
    while (!over() && run.nextNanos().getAsLong() <= timeNanos) {
      step();
    }
    if (!over()) {
      // No event is left before that time, so only the clock moves.
      run.stage().runTo(timeNanos);
    }
    listener = log;
  }

  /** Moves forward or back to an event, including the other events of the same simulation step. */
  public void toEvent(long number) {
    if (number < event()) {
      restart();
    }
    next(Math.max(0, number) - event());
    listener = log;
  }

  /**
   * Advances to the next matching event.
   *
   * @return false, with the position unchanged, if there is none
   */
  public boolean toNext(Predicate<TraceRecord> fits) {
    return seek(known -> trace.from(known + 1).stream().anyMatch(fits));
  }

  /**
   * Advances to the next breakpoint of a kind.
   *
   * @return false, with the position unchanged, if there is none
   */
  public boolean toNext(Breakpoint breakpoint) {
    long known = count(breakpoint);
    return seek(_ -> count(breakpoint) > known);
  }

  /**
   * Advances until a predicate holds.
   *
   * @param there tested after each step with the number of the last event before that step
   */
  private boolean seek(LongPredicate there) {
    long from = steps;
    var buffered = new ArrayList<RunLogLine>();
    listener = buffered::add;
    long known = event();
    while (step()) {
      if (there.test(known)) {
        listener = log;
        buffered.forEach(log);
        return true;
      }
      known = event();
    }
    restart();
    while (steps < from && step()) {
      // Rerun up to the original position.
    }
    listener = log;
    return false;
  }

  /** Returns the kinds of event in the whole run as a case-insensitive set, without moving. */
  public SortedSet<String> kinds() {
    var all = new RunStepper(scenario, options, _ -> {});
    all.toTime(Long.MAX_VALUE);
    var kinds = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    all.since(1).forEach(event -> kinds.add(event.what()));
    return kinds;
  }

  private boolean step() {
    long known = event();
    boolean stepped = run.step();
    if (event() > known) {
      before = known;
    }
    if (stepped) {
      steps++;
    }
    return stepped;
  }

  private long count(Breakpoint breakpoint) {
    return switch (breakpoint) {
      case FAULT -> hits.faults;
      case ELECTION -> hits.elections;
      case VIOLATION -> hits.violations;
    };
  }

  /** Restarts the run with log output suppressed. */
  private void restart() {
    listener = _ -> {};
    start();
  }
}
