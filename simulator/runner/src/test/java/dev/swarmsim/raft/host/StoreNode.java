package dev.swarmsim.raft.host;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.RaftConfig;
import dev.swarmsim.raft.kv.KeyValueMachine;
import dev.swarmsim.raft.session.SessionMachine;
import dev.swarmsim.raft.storage.DiskException;
import dev.swarmsim.raft.transport.LinkConfig;
import dev.swarmsim.raft.transport.NettyTransport;
import dev.swarmsim.raft.transport.Wiring;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.NodeSoftware;
import dev.swarmsim.simulator.machine.SimMachine;
import dev.swarmsim.simulator.machine.SimProcess;
import dev.swarmsim.simulator.machine.check.RaftChecks;
import dev.swarmsim.simulator.machine.check.RaftStart;
import dev.swarmsim.simulator.machine.check.RaftStep;
import dev.swarmsim.simulator.machine.raft.RaftTrace;
import dev.swarmsim.simulator.net.NettyWires;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The member of a {@link SimulatedStore} on one machine. */
final class StoreNode implements NodeSoftware {
  private static final int SNAPSHOT_EVERY = 200;

  private final Infrastructure infrastructure;
  private final Member self;
  private final Configuration members;
  private final RaftConfig config;
  private final RaftChecks checks;
  private final SimMachine machine;

  // Null while there is none.
  private SimProcess process;
  private MemberHost host;
  private KeyValueMachine values;

  StoreNode(
      Infrastructure infrastructure,
      Member self,
      Configuration members,
      RaftConfig config,
      RaftChecks checks) {
    this.infrastructure = infrastructure;
    this.self = self;
    this.members = members;
    this.config = config;
    this.checks = checks;
    this.machine = infrastructure.machine(self.name());
  }

  @Override
  public List<String> programs() {
    return List.of("member");
  }

  @Override
  public void start(SimProcess started, Start how) {
    process = started;
    process.run(this::open);
  }

  private void open() {
    SimulatedLog log;
    try {
      log = new SimulatedLog(machine.disk(), members, process);
    } catch (DiskException failed) {
      return;
    }
    String name = self.name();
    values = new KeyValueMachine();
    Wiring wiring = ((NettyWires) infrastructure.wires()).wiring(process.gate());
    host =
        new MemberHost(
            settings().toOptions(),
            new SessionMachine(values),
            wiring,
            log,
            infrastructure.randomNow("raft", name));
    checks.started(new RaftStart(infrastructure.nowNanos(), name, log.found()));
    host.onStep(
        (raft, input, effects) -> {
          RaftTrace.stepped(infrastructure.trace(), infrastructure.nowNanos(), name, raft, input);
          checks.stepped(new RaftStep(infrastructure.nowNanos(), name, raft, input, effects));
        });
    var unused = host.listen();
    infrastructure.changed();
  }

  private RaftSettings settings() {
    var stopsOnDiskError =
        new RaftMetrics() {
          @Override
          public void failed(Throwable cause) {
            if (!(cause instanceof DiskException)) {
              infrastructure.fail(cause);
            }
            host = null;
            infrastructure.changed();
          }
        };
    return new RaftSettings(
        self.id(),
        self.address(),
        "kv",
        members,
        config,
        new Storage.OnDisk(machine.disk()),
        SNAPSHOT_EVERY,
        LinkConfig.DEFAULT,
        NettyTransport.Settings.DEFAULT_MAX_FRAME_BYTES,
        stopsOnDiskError);
  }

  @Override
  public void killed(SimProcess ended) {
    process = null;
    host = null;
  }

  @Override
  public boolean hasFailed() {
    return process != null && host == null;
  }

  @Override
  public void restartFailed() {
    if (hasFailed()) {
      process.run(
          () -> {
            if (hasFailed()) {
              open();
            }
          });
    }
  }

  boolean isLive() {
    return host != null && !process.paused();
  }

  /** Returns the member's status; empty unless it is live. */
  Optional<RaftStatus> status() {
    return isLive() ? Optional.of(host.status()) : Optional.empty();
  }

  /** Closes the member, as its application would. */
  void close() {
    process
        .gate()
        .execute(
            () -> {
              var unused = host.stop("it was closed");
            });
  }

  /** Replicates a command. The result never completes if the process ends first. */
  CompletableFuture<ByteString> propose(ByteString command) {
    var result = new CompletableFuture<ByteString>();
    submit(new Request.Propose(command, result));
    return result;
  }

  /** Reads a key linearizably. */
  CompletableFuture<Optional<String>> read(String key) {
    var result = new CompletableFuture<Optional<String>>();
    submit(new Request.Read(() -> result.complete(values.get(key)), result::completeExceptionally));
    return result;
  }

  /** Reads a key from this member's state, which may be stale. */
  CompletableFuture<Optional<String>> readLocally(String key) {
    return isLive() ? CompletableFuture.completedFuture(values.get(key)) : read(key);
  }

  private void submit(Request request) {
    MemberHost receiver = host;
    if (receiver == null) {
      request.fail(new RaftException.Stopped("no member runs on " + self.name(), null));
    } else {
      process.gate().execute(() -> receiver.process(List.of(request)));
    }
  }
}
