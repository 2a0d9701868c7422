package dev.swarmsim.testkit.raft;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.DurableState;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.Input;
import dev.swarmsim.raft.LogView;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.raft.client.RaftService;
import dev.swarmsim.raft.host.HostedState;
import dev.swarmsim.raft.host.LostLogException;
import dev.swarmsim.raft.host.RaftServer;
import dev.swarmsim.raft.host.RaftServerOptions;
import dev.swarmsim.raft.host.SnapshotWriter;
import dev.swarmsim.raft.host.StateMachine;
import dev.swarmsim.raft.host.Storage;
import dev.swarmsim.raft.session.SessionMachine;
import dev.swarmsim.simulator.machine.raft.ServerNode;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The application of one member: the user's state machine, observed, with sessions and a client
 * port.
 */
final class GroupMember<M extends StateMachine> implements ServerNode.Application {
  static final String CLUSTER = "simulated";

  private static final long SLOW_SNAPSHOT_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long SLOW_TRANSFER_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  private final GroupSetup<M> setup;
  private final String name;
  private final Member self;
  private final Configuration members;
  private final AppliedCommands applied;
  private final Consumer<GroupFinding> findings;
  private final SessionLog sessionLog;
  private final CatchUpCheck catchUp;
  private final CatchUpCheck.EntrySizes sizes;
  private Supplier<M> storage;
  private Configuration configuration;
  private long restores;
  private boolean installed;
  private boolean admitted;

  /** Whether the member's core has received a message, on any of its disks. */
  private boolean received;

  /** Whether the member has taken part in the group with a disk that is gone. */
  private boolean hasFormerSelf;

  private boolean emptied;
  private boolean rejected;

  // Null while the member does not run.
  private M machine;
  private RaftService service;
  private SessionMachine sessions;
  private RetainedBytes retained;
  private RaftNode raft;

  GroupMember(
      GroupSetup<M> setup,
      String name,
      Member self,
      Configuration members,
      AppliedCommands applied,
      SessionLog sessionLog,
      CatchUpCheck.EntrySizes sizes,
      Consumer<GroupFinding> findings) {
    this.setup = setup;
    this.name = name;
    this.self = self;
    this.members = members;
    this.applied = applied;
    this.findings = findings;
    this.storage = setup.disks().get();
    this.sessionLog = sessionLog;
    this.sizes = sizes;
    this.catchUp = new CatchUpCheck(name, setup.settings(), sizes, findings);
    this.installed = isFounder();
    this.configuration = isFounder() ? members : Configuration.EMPTY;
  }

  Optional<M> current() {
    return Optional.ofNullable(machine);
  }

  private boolean isFounder() {
    return members.member(self.id()).isPresent();
  }

  Member self() {
    return self;
  }

  void setInstalled(boolean value) {
    installed = value;
  }

  /** Notes that the disk of the stopped member was emptied, and empties that of its state. */
  void emptyDisk() {
    storage = setup.disks().get();
    emptied = true;
    admitted = false;
    hasFormerSelf = received;
  }

  boolean isAdmitted() {
    return admitted;
  }

  /** Returns whether the member has stopped because its disk was emptied. */
  boolean isRejected() {
    return rejected;
  }

  /** Returns the membership after the member's last step. */
  Configuration configuration() {
    return configuration;
  }

  /** Returns the log of a running member that is admitted. */
  LogView log() {
    return raft.log();
  }

  @Override
  public void admitted(DurableState found) {
    admitted = true;
    // Forcing a cluster commits entries, and no step passes on those that stay on disk.
    long commit = found.hardState().commit();
    committed(found.entries().stream().filter(entry -> entry.index() <= commit).toList());
  }

  private void committed(List<Entry> entries) {
    sessionLog.add(entries);
    sizes.add(entries);
  }

  @Override
  public boolean isInstalled() {
    return installed;
  }

  @Override
  public long maxSnapshotDelayNanos() {
    return setup.operations().contains(GroupOperation.SLOW_SNAPSHOTS)
        ? SLOW_SNAPSHOT_NANOS
        : ServerNode.Application.super.maxSnapshotDelayNanos();
  }

  /**
   * A test's state fits into one chunk of the default size, and would arrive before the next
   * command.
   */
  @Override
  public long maxTransferDelayNanos() {
    boolean oneChunk =
        setup.raft().snapshotChunkBytes() >= GroupSettings.DEFAULTS.raft().snapshotChunkBytes();
    return setup.drawn() && oneChunk ? SLOW_TRANSFER_NANOS : 0;
  }

  @Override
  public void stepped(RaftNode stepped, Input input, List<Effect> effects) {
    raft = stepped;
    configuration = stepped.configuration();
    if (input instanceof Input.Received(var from, var _)) {
      received = true;
      if (hasFormerSelf) {
        findings.accept(
            new GroupFinding(
                GroupFinding.LOST_MEMBER_STAYS_OUT,
                "%s has lost its disk, but takes a message of member %s under its old id"
                    .formatted(name, from)));
      }
    }
    for (Effect effect : effects) {
      if (effect instanceof Effect.Apply(List<Entry> entries)) {
        committed(entries);
      }
    }
    catchUp.stepped(raft);
    if (retained != null) {
      retained.stepped(raft, input, effects);
    }
  }

  void checkHeap() {
    if (retained != null && raft != null) {
      retained.checkHeap(raft);
      if (setup.drawn() || setup.absence().isPresent()) {
        retained.checkResults(sessions, sessionLog.maxUnreleased());
      }
    }
  }

  void checkSessions() {
    sessionLog.check(name, sessions);
  }

  long restores() {
    return restores;
  }

  @Override
  public RaftServerOptions.Builder options(Storage disk) {
    return setup
        .settings()
        .applyTo(
            isFounder()
                ? RaftServerOptions.founder(self.id(), CLUSTER, members, disk)
                : RaftServerOptions.joiner(self, CLUSTER, disk));
  }

  @Override
  public StateMachine machine() {
    machine = storage.get();
    sessions = new SessionMachine(new Observed(machine));
    return sessions;
  }

  @Override
  public void started(RaftServer server) {
    M queried = machine;
    retained = new RetainedBytes(name, server, findings);
    service = RaftService.open(server, self.name(), query -> answer(queried, query));
  }

  private ByteString answer(M queried, ByteString query) {
    try {
      Object before = setup.state().apply(queried);
      ByteString result =
          Objects.requireNonNull(setup.queries().apply(queried, query), "the result is null");
      Object after = setup.state().apply(queried);
      if (!Objects.equals(before, after)) {
        findings.accept(
            new GroupFinding(
                GroupFinding.REPLICAS_AGREE,
                "the query %s changed the state of %s to %s. A query runs on one member, and must change nothing"
                    .formatted(
                        GroupFinding.show(query), name, GroupFinding.showBoth(after, before))));
      }
      applied.queried();
      return result;
    } catch (RuntimeException e) {
      findings.accept(
          new GroupFinding(
              GroupFinding.NO_EXCEPTION,
              "the query %s failed on %s: %s".formatted(GroupFinding.show(query), name, e),
              e));
      throw e;
    }
  }

  @Override
  public void ended(boolean killed) {
    if (service != null && !killed) {
      service.close();
    }
    current().ifPresent(GroupSetup::close);
    service = null;
    retained = null;
    raft = null;
    machine = null;
  }

  @Override
  public void failed(Throwable cause) {
    if (emptied && cause instanceof LostLogException) {
      rejected = true;
      return;
    }
    findings.accept(
        new GroupFinding(
            GroupFinding.NO_EXCEPTION, "%s has stopped: %s".formatted(name, cause), cause));
  }

  /** Records each command that the state machine applies, and is the same machine otherwise. */
  private final class Observed implements StateMachine, HostedState {
    private final M observed;
    private final HostedState state;

    Observed(M observed) {
      this.observed = observed;
      this.state = observed.hosted();
    }

    @Override
    public ByteString apply(long index, ByteString command) {
      ByteString result =
          Objects.requireNonNull(state.apply(index, command), "apply returned null");
      applied.add(
          new AppliedCommands.Applied(name, index, command, result, setup.state().apply(observed)));
      return result;
    }

    @Override
    public HostedState hosted() {
      return this;
    }

    @Override
    public SnapshotWriter capture() {
      return state.capture();
    }

    @Override
    public Runnable load(InputStream in) throws IOException {
      restores++;
      return state.load(in);
    }

    @Override
    public boolean streams() {
      return state.streams();
    }

    @Override
    public long storedIndex() {
      return state.storedIndex();
    }

    @Override
    public void replay(long index, ByteString command) {
      state.replay(index, command);
    }

    @Override
    public Runnable reload(InputStream in) throws IOException {
      return state.reload(in);
    }

    @Override
    public ByteString snapshot() {
      return state.snapshot();
    }

    @Override
    public void restore(ByteString snapshot) {
      state.restore(snapshot);
    }
  }
}
