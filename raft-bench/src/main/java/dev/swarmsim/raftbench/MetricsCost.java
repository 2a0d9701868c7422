package dev.swarmsim.raftbench;

import dev.swarmsim.raft.host.FollowerLag;
import dev.swarmsim.raft.host.RaftMetrics;
import dev.swarmsim.raft.metrics.MicrometerMetrics;
import dev.swarmsim.raft.transport.TcpWiring;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Measures what logging and Micrometer cost. They are switched on and off in short turns in one
 * group in memory, whose members share a process and a thread, because two groups differ by more
 * than that cost.
 */
public final class MetricsCost implements RaftMetrics {
  private static final int WARM_UP_TURNS = 100;
  private static final int TURNS = 301;
  private static final long TURN_MILLIS = 25;
  private static final int IN_FLIGHT = 256;
  private static final int COMMAND_BYTES = 100;
  private static final Logger LOGGER = Logger.getLogger("dev.swarmsim.raft");
  private static volatile boolean observed;

  private final RaftMetrics micrometer =
      new MicrometerMetrics(new SimpleMeterRegistry(), Tags.empty());

  private MetricsCost() {}

  /** The argument is a directory, which a group in memory does not use. */
  public static void main(String[] arguments) throws Exception {
    Path directory = Path.of(arguments[0]);
    List<Integer> ports = TrialSetup.freePorts();
    var wiring = new TcpWiring();
    var members = new ArrayList<SwarmsimMember>();
    var states = new ArrayList<CommandDigest>();
    for (int i = 0; i < MeasuredMember.MEMBERS; i++) {
      states.add(new CommandDigest());
      var setup =
          new TrialSetup(i, ports, directory, directory, false, COMMAND_BYTES, states.getLast());
      members.add(new SwarmsimMember(setup, new MetricsCost(), wiring));
    }
    GroupTrial.await("no member leads", () -> members.stream().anyMatch(SwarmsimMember::leads));
    var loop =
        new Load(
            members.stream().filter(SwarmsimMember::leads).findFirst().orElseThrow(),
            COMMAND_BYTES);

    double[] ratios = new double[TURNS];
    for (int turn = -WARM_UP_TURNS; turn < TURNS; turn++) {
      boolean observedFirst = turn % 2 == 0;
      double ratio = perSecond(loop, observedFirst) / perSecond(loop, !observedFirst);
      ratios[Math.max(0, turn)] = observedFirst ? ratio : 1 / ratio;
    }
    GroupTrial.await(
        "the members differ",
        () -> states.stream().allMatch(state -> state.snapshot() == loop.expectedState()));
    Arrays.sort(ratios);
    System.out.printf(
        Locale.ROOT,
        "With logging and metrics, a group commits %.3f times as much (median of %d turns;"
            + " quartiles %.3f and %.3f).%n",
        ratios[TURNS / 2],
        TURNS,
        ratios[TURNS / 4],
        ratios[3 * TURNS / 4]);
    System.exit(0);
  }

  private static double perSecond(Load loop, boolean observe) throws Exception {
    observed = observe;
    LOGGER.setLevel(observe ? Level.INFO : Level.OFF);
    return loop.closedLoop(IN_FLIGHT, TURN_MILLIS).perSecond();
  }

  private RaftMetrics target() {
    return observed ? micrometer : NONE;
  }

  // The callbacks that Micrometer receives under load.

  @Override
  public void applied(int count, long lastIndex) {
    target().applied(count, lastIndex);
  }

  @Override
  public void batchCommitted(int count, long nanos) {
    target().batchCommitted(count, nanos);
  }

  @Override
  public void written(int count, long nanos) {
    target().written(count, nanos);
  }

  @Override
  public void snapshotWritten(long index, long bytes, long nanos) {
    target().snapshotWritten(index, bytes, nanos);
  }

  @Override
  public void followerLagMeasured(List<FollowerLag> now) {
    target().followerLagMeasured(now);
  }
}
