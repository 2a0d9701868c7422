package dev.swarmsim.sweep;

import dev.swarmsim.server.client.ClientFault;
import dev.swarmsim.server.observed.ApiCall;
import dev.swarmsim.server.observed.ObjectName;
import java.io.IOException;
import java.util.HashSet;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Keeps the program of one run going: it runs a failed script again, and restarts a controller that
 * has ended.
 */
final class Supervisor implements AutoCloseable {
  /** The first start, and three more. */
  private static final int MAX_STARTS = 4;

  /** The virtual time until someone runs a failed script again. */
  private static final long RERUN_NANOS = TimeUnit.SECONDS.toNanos(30);

  /** How a program is meant to end. */
  enum Mode {
    SCRIPT,
    CONTROLLER,
    /** It is a script if it ends. */
    UNKNOWN
  }

  /** How far the program's latest start has come. */
  enum State {
    /** It runs, but has not yet sent a request. */
    STARTING,
    /** A restarted controller has connected, but has not taken up its work. */
    RESUMING,
    CONNECTED,
    STOPPED;

    /** Returns whether it cannot be at rest, however long it changes nothing. */
    boolean isOnItsWay() {
      return this == STARTING || this == RESUMING;
    }

    boolean isRunning() {
      return this != STOPPED;
    }
  }

  private final Program program;
  private final Mode mode;
  private final Optional<SweepFault> fault;
  private final SweptCluster cluster;
  private final ProgramTraffic traffic;
  private final ProgramOutput output;
  private final Runnable onStart;
  private final Set<ObjectName> formerLeases = new HashSet<>();
  private Set<ApiCall> routine = Set.of();
  private Optional<Deviation> crash = Optional.empty();
  private boolean exited;
  private Optional<Program.Running> running = Optional.empty();
  private ProgramConnection connection;
  private Resumption resumption = new Resumption(Set.of(), Set.of());
  private int starts;
  private boolean done;

  Supervisor(
      Program program,
      Mode mode,
      Optional<SweepFault> fault,
      SweptCluster cluster,
      ProgramTraffic traffic,
      ProgramOutput output,
      Runnable onStart) {
    this.program = program;
    this.mode = mode;
    this.fault = fault;
    this.cluster = cluster;
    this.traffic = traffic;
    this.output = output;
    this.onStart = onStart;
  }

  /** Sets the watches or reads by which each further start shows that it has resumed its work. */
  void expect(Set<ApiCall> calls) {
    routine = calls;
  }

  void start() throws IOException {
    resumption = new Resumption(routine, formerLeases);
    connection = new ProgramConnection(cluster, traffic, resumption);
    starts++;
    running = Optional.of(program.start(cluster.listen(connection), output::print));
    onStart.run();
  }

  /**
   * Kills or restarts the program if that is due. Returns a deviation if the run cannot continue.
   */
  Optional<Deviation> supervise() throws IOException {
    if (running.isEmpty()) {
      return Optional.empty();
    }
    OptionalInt exit = running.get().exitCode();
    if (output.isEndless()) {
      return stuck(
          "prints without end",
          "the limit is %d million characters in one run"
              .formatted(ProgramOutput.MAX_CHARS / 1_000_000));
    } else if (connection.isDead()) {
      restart("killed");
    } else if (exit.isPresent()) {
      return ended(exit.getAsInt());
    }
    return Optional.empty();
  }

  private Optional<Deviation> ended(int code) throws IOException {
    close();
    if (code == 0 && starts == 1 && !connection.isUsed()) {
      return stuck(
          "never connects",
          "it ended without a request; it must take its server from KUBECONFIG or DOCKER_HOST");
    } else if (code == 0 && mode != Mode.CONTROLLER) {
      done = true;
    } else if (!traffic.hasFired() && !cluster.ask(_ -> traffic.isBehind())) {
      return stuck("ends with exit code " + code, "");
    } else if (starts == MAX_STARTS) {
      return stuck(
          "fails each time that it is started again",
          "exit code %d at start %d: %s".formatted(code, starts, output.lastError()));
    } else {
      if (mode == Mode.CONTROLLER) {
        judgeExit(code);
      }
      restart("exit code " + code);
    }
    return Optional.empty();
  }

  /**
   * A controller that ends has crashed, with two exceptions that client-go and controller-runtime
   * prescribe: it exits if it cannot renew its lease, and if it cannot read what it needs to start.
   */
  private void judgeExit(int code) {
    boolean lostQuorum =
        fault.flatMap(SweepFault::onNetwork).filter(ClientFault::takesQuorum).isPresent();
    boolean lostLease = lostQuorum && !resumption.writtenLeases().isEmpty();
    boolean couldNotStart =
        fault.equals(Optional.of(SweepFault.FAIL_READ)) && !resumption.hasRoutine();
    if (starts == 1 && (lostLease || couldNotStart)) {
      exited = true;
    } else if (crash.isEmpty()) {
      String error = output.lastError();
      crash =
          Optional.of(
              new Deviation(
                  Deviation.Kind.CRASHED,
                  "",
                  "exit code " + code + (error.isEmpty() ? "" : ": " + error)));
    }
  }

  void restart(String why) throws IOException {
    close();
    output.note(why + "; started again");
    cluster.live().skip(mode == Mode.SCRIPT ? RERUN_NANOS : 0).join();
    while (cluster.ask(traffic::isInOutage)) {
      cluster.live().skip(TimeUnit.SECONDS.toNanos(1)).join();
    }
    for (ObjectName lease : resumption.writtenLeases()) {
      if (mode == Mode.CONTROLLER && cluster.expire(lease)) {
        formerLeases.add(lease);
      }
    }
    start();
  }

  private static Optional<Deviation> stuck(String how, String detail) {
    return Optional.of(new Deviation(Deviation.Kind.STUCK, how, detail));
  }

  State state() {
    if (running.isEmpty()) {
      return State.STOPPED;
    }
    if (!connection.isUsed()) {
      return State.STARTING;
    }
    if (mode != Mode.CONTROLLER || starts == 1) {
      return State.CONNECTED;
    }
    // In an old cache, the objects that lead to a part of its routine may not exist.
    boolean works = resumption.hasRoutine() || (traffic.isStale() && traffic.hasFired());
    return works && !resumption.awaitsLease() ? State.CONNECTED : State.RESUMING;
  }

  Resumption resumption() {
    return resumption;
  }

  /** Returns the first crash of a controller. */
  Optional<Deviation> crash() {
    return crash;
  }

  /** Returns whether a controller has ended by itself for a good reason. */
  boolean hasExited() {
    return exited;
  }

  /** Returns whether it has ended with success. */
  boolean isDone() {
    return done;
  }

  boolean wasBusy() {
    return running.filter(Program.Running::wasBusy).isPresent();
  }

  @Override
  public void close() {
    running.ifPresent(process -> {
      running = Optional.empty();
      connection.close();
      process.kill(connection::hangUp);
    });
  }
}
