package dev.swarmsim.simulator.machine.raft;

import dev.swarmsim.raft.DurableState;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Input;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.raft.host.RaftMetrics;
import dev.swarmsim.raft.host.RaftServer;
import dev.swarmsim.raft.host.RaftServerOptions;
import dev.swarmsim.raft.host.StateMachine;
import dev.swarmsim.raft.host.Storage;
import dev.swarmsim.raft.storage.DiskException;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.NodeSoftware;
import dev.swarmsim.simulator.machine.NodeSoftware.Start;
import dev.swarmsim.simulator.machine.SimProcess;
import dev.swarmsim.simulator.machine.check.RaftChecks;
import dev.swarmsim.simulator.machine.net.NettyWires;
import java.text.MessageFormat;
import java.util.List;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.concurrent.CompletableFuture;
import java.util.logging.Level;

/**
 * Runs the library's {@link RaftServer} on a machine, with its own log, snapshots and transport.
 * Only the threads are simulated. After a disk error the member restarts when the disk is repaired.
 */
public final class ServerNode implements NodeSoftware {
  /** The application around the member. */
  public interface Application {
    /** Returns the member's options; the node sets metrics and logger. */
    RaftServerOptions.Builder options(Storage storage);

    /** Creates the state machine for one start of the member. */
    StateMachine machine();

    /**
     * Returns whether the machine has a member; one that gets it later needs {@link
     * #restartFailed}.
     */
    default boolean isInstalled() {
      return true;
    }

    /** Returns the longest time that a job of the snapshot thread waits. */
    default long maxSnapshotDelayNanos() {
      return SimulatedRuntime.MAX_SNAPSHOT_DELAY_NANOS;
    }

    /** Returns the longest time that a job waits which sends or receives data from the disk. */
    default long maxTransferDelayNanos() {
      return 0;
    }

    /** Called before the first step of each start; on an empty disk, once that is admitted. */
    default void admitted(DurableState found) {}

    /** Called after each step of the member's core, before its effects are performed. */
    default void stepped(RaftNode raft, Input input, List<Effect> effects) {}

    /** Called on the member's event loop once it runs. */
    default void started(RaftServer server) {}

    /**
     * Called when the member no longer runs.
     *
     * @param killed whether its process has ended too, so that nothing may be sent
     */
    default void ended(boolean killed) {}

    /** Called when anything but its disk has stopped the member. */
    void failed(Throwable cause);
  }

  private final Infrastructure infrastructure;
  private final String name;
  private final RaftChecks checks;
  private final Application application;
  private CompletableFuture<Void> closed = CompletableFuture.completedFuture(null);

  // Null while there is none.
  private SimProcess process;
  private RaftServer server;

  /** Creates the software of a machine whose network has Netty's wire. */
  public ServerNode(
      Infrastructure infrastructure, String name, RaftChecks checks, Application application) {
    this.infrastructure = infrastructure;
    this.name = name;
    this.checks = checks;
    this.application = application;
  }

  /** Returns the member, also while its process is paused. */
  public Optional<RaftServer> server() {
    return Optional.ofNullable(server);
  }

  /** Returns whether the member runs and is not paused. */
  public boolean isLive() {
    return server != null && !process.paused();
  }

  @Override
  public List<String> programs() {
    return List.of("member");
  }

  @Override
  public void start(SimProcess started, Start how) {
    process = started;
    closed = CompletableFuture.completedFuture(null);
    process.run(this::open);
  }

  @Override
  public void killed(SimProcess ended) {
    process = null;
    server = null;
    application.ended(true);
  }

  @Override
  public boolean hasFailed() {
    return process != null && server == null && application.isInstalled();
  }

  @Override
  public void restartFailed() {
    if (hasFailed()) {
      SimProcess same = process;
      var _ = closed.thenRun(() -> same.run(this::open));
    }
  }

  private void open() {
    if (server != null || !application.isInstalled()) {
      return;
    }
    var stops =
        new RaftMetrics() {
          @Override
          public void failed(Throwable cause) {
            closed = server == null ? closed : server.closeAsync();
            stopped(cause);
          }
        };
    var options = application.options(new Storage.OnDisk(infrastructure.machine(name).disk()));
    try {
      server =
          RaftServer.startIn(
              new SimulatedRuntime(infrastructure, name, process, checks, application),
              options.metrics(stops).logger(new RunLogger()).build(),
              application.machine(),
              ((NettyWires) infrastructure.wires()).wiring(process.gate()));
    } catch (RuntimeException cause) {
      stopped(cause);
      return;
    }
    application.started(server);
    infrastructure.changed();
  }

  private void stopped(Throwable cause) {
    server = null;
    application.ended(false);
    if (!isOfDisk(cause)) {
      application.failed(cause);
    }
    infrastructure.changed();
  }

  /** A state machine may have wrapped the error of its snapshot's stream. */
  private static boolean isOfDisk(Throwable cause) {
    return cause instanceof DiskException
        || (cause.getCause() != null && isOfDisk(cause.getCause()));
  }

  /** Writes the member's lines to the log of the run. */
  private final class RunLogger implements System.Logger {
    @Override
    public String getName() {
      return name;
    }

    @Override
    public boolean isLoggable(Level level) {
      return level.getSeverity() >= Level.INFO.getSeverity();
    }

    @Override
    public void log(Level level, ResourceBundle bundle, String text, Throwable thrown) {
      if (isLoggable(level)) {
        infrastructure.log(text);
      }
    }

    @Override
    public void log(Level level, ResourceBundle bundle, String text, Object... arguments) {
      log(
          level,
          bundle,
          arguments == null ? text : MessageFormat.format(text, arguments),
          (Throwable) null);
    }
  }
}
