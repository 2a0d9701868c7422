package dev.swarmsim.server.sweep;

import java.io.IOException;
import java.util.Optional;
import java.util.OptionalInt;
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
    CONNECTED,
    STOPPED;

    boolean isRunning() {
      return this != STOPPED;
    }
  }

  private final Program program;
  private final Mode mode;
  private final SweptCluster cluster;
  private final ProgramTraffic traffic;
  private final ProgramOutput output;
  private final Runnable onStart;
  private Optional<Program.Running> running = Optional.empty();
  private ProgramTraffic.Connection connection;
  private int starts;
  private boolean done;

  Supervisor(
      Program program,
      Mode mode,
      SweptCluster cluster,
      ProgramTraffic traffic,
      ProgramOutput output,
      Runnable onStart) {
    this.program = program;
    this.mode = mode;
    this.cluster = cluster;
    this.traffic = traffic;
    this.output = output;
    this.onStart = onStart;
  }

  void start() throws IOException {
    connection = traffic.new Connection();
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
    } else if (!traffic.hasFired() && !cluster.ask(stage -> traffic.isBehind())) {
      return stuck("ends with exit code " + code, "");
    } else if (starts == MAX_STARTS) {
      // The last line tells different causes apart.
      String error = output.text().strip().lines().reduce("", (earlier, later) -> later);
      return stuck(
          "fails each time that it is started again",
          "exit code %d at start %d: %s".formatted(code, starts, error));
    } else {
      restart("exit code " + code);
    }
    return Optional.empty();
  }

  private void restart(String why) throws IOException {
    close();
    output.note(why + "; started again");
    cluster.live().skip(mode == Mode.SCRIPT ? RERUN_NANOS : 0).join();
    while (cluster.ask(traffic::isInOutage)) {
      cluster.live().skip(TimeUnit.SECONDS.toNanos(1)).join();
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
    return connection.isUsed() ? State.CONNECTED : State.STARTING;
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
    running.ifPresent(
        process -> {
          running = Optional.empty();
          connection.close();
          process.kill(connection::hangUp);
        });
  }
}
