package dev.swarmsim.raft.host;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Input;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.MembershipChange;
import dev.swarmsim.raft.transport.TcpWiring;
import dev.swarmsim.raft.transport.Wiring;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Runs one member of a group in real time, over TCP.
 *
 * <p>The member, its transport and its state machine share one event loop; other threads write the
 * log, and write, send and restore snapshots. All methods are thread-safe, and only {@link #start}
 * and {@link #close} block. Futures complete on the event loop, so use the {@code Async} methods of
 * {@link CompletableFuture} for slow callbacks.
 *
 * <p>Every future completes, with a result or with a {@link RaftException} that shows whether the
 * request may have taken effect. On a leader without a quorum, it completes when the quorum returns
 * or the leader steps down: within two election timeouts with {@code checkQuorum}.
 */
public final class RaftServer implements AutoCloseable {
  private static final int MAX_REQUEST_BATCH = 4096;

  private final RaftServerOptions options;
  private final Wiring wiring;
  private final StateMachine machine;
  private final Optional<TcpWiring> ownWiring;
  private final MemberHost host;
  private final Mailbox<Request> requests;

  private RaftServer(
      RaftServerOptions options,
      StateMachine machine,
      Wiring wiring,
      Optional<TcpWiring> ownWiring,
      HostRuntime runtime) {
    // Validate the address before opening any resources.
    var _ = wiring.address().apply(options.address());
    this.options = options;
    this.wiring = wiring;
    this.machine = machine;
    this.ownWiring = ownWiring;
    var store = LogStore.open(options);
    try {
      this.host = new MemberHost(options, machine, wiring, store, runtime);
    } catch (RuntimeException | Error e) {
      store.close();
      throw e;
    }
    this.requests = new Mailbox<>(wiring.loop(), MAX_REQUEST_BATCH, host::process, host::reject);
  }

  /**
   * Starts a member on its own threads and returns once it is listening.
   *
   * @throws dev.swarmsim.raft.storage.DiskException if its files are unreadable or locked
   * @throws dev.swarmsim.raft.storage.CorruptLogException if the log is corrupt
   * @throws LostLogException if its files show that it has lost its log. If only the other members
   *     know that, it starts, and soon stops with this exception in its {@link #status}
   * @throws CannotListenException if the address is in use or not local
   * @throws IllegalArgumentException if the address is not {@code host:port}, or the storage
   *     belongs to another member, or the state machine is ahead of the log
   */
  public static RaftServer start(RaftServerOptions options, StateMachine machine) {
    var wiring = new TcpWiring();
    try {
      return start(options, machine, wiring.wiring(), Optional.of(wiring));
    } catch (RuntimeException | Error e) {
      wiring.close();
      throw e;
    }
  }

  /**
   * Starts a member on a shared wiring, which stays open when the member closes. Must not be called
   * on the wiring's event loop.
   */
  public static RaftServer start(RaftServerOptions options, StateMachine machine, Wiring wiring) {
    return start(options, machine, wiring, Optional.empty());
  }

  private static RaftServer start(
      RaftServerOptions options, StateMachine machine, Wiring wiring, Optional<TcpWiring> own) {
    var server = new RaftServer(options, machine, wiring, own, new RealRuntime(options.id()));
    var listening = server.host.listen().awaitUninterruptibly();
    if (!listening.isSuccess()) {
      server.host.stop("it could not listen").join();
      throw new CannotListenException(options.address(), listening.cause());
    }
    return server;
  }

  /** Starts a member in a simulation. Call it on the event loop, where listening takes no time. */
  public static RaftServer startIn(
      HostRuntime runtime, RaftServerOptions options, StateMachine machine, Wiring wiring) {
    var server = new RaftServer(options, machine, wiring, Optional.empty(), runtime);
    var listening = server.host.listen();
    if (listening.cause() != null) {
      throw new CannotListenException(options.address(), listening.cause());
    }
    return server;
  }

  /**
   * Replicates and applies a command.
   *
   * @return the state machine's result, once the command is committed and applied on this member
   */
  public CompletableFuture<ByteString> propose(ByteString command) {
    var result = new CompletableFuture<ByteString>();
    requests.post(new Request.Propose(Objects.requireNonNull(command, "command"), result));
    return result;
  }

  /**
   * Like {@link #propose}, for a command that needs {@link HostedState#supportedVersion} on all
   * members. Until they have it, the command is dropped and the result is empty.
   */
  public CompletableFuture<ByteString> proposeIfSupported(ByteString command) {
    var result = new CompletableFuture<ByteString>();
    requests.post(new Request.Upgraded(new Request.Propose(command, result)));
    return result;
  }

  /**
   * Performs a linearizable read: it sees every command that completed on any member before this
   * call. Works on any member that has a leader.
   *
   * @param query runs on the event loop and should be fast
   */
  public <T> CompletableFuture<T> read(Supplier<T> query) {
    Objects.requireNonNull(query, "query");
    var result = new CompletableFuture<T>();
    requests.post(
        new Request.Read(
            () -> {
              try {
                result.complete(query.get());
              } catch (RuntimeException | Error e) {
                result.completeExceptionally(e);
              }
            },
            result::completeExceptionally));
    return result;
  }

  /**
   * Changes the membership; completes when the change is committed and applied on this member. Keep
   * removed members running until then, also during a joint change.
   */
  public CompletableFuture<Void> change(MembershipChange change) {
    Objects.requireNonNull(change, "change");
    var result = new CompletableFuture<ByteString>();
    requests.post(new Request.Place(request -> new Input.Change(request, change), result));
    return result.thenApply(_ -> null);
  }

  /** Transfers leadership; completes when this member is no longer the leader. */
  public CompletableFuture<Void> transferLeadership(MemberId to) {
    var result = new CompletableFuture<Void>();
    requests.post(new Request.Transfer(Objects.requireNonNull(to, "to"), result));
    return result;
  }

  /** Returns the member's current status. */
  public RaftStatus status() {
    return host.status();
  }

  /** Returns the options that the member was started with. */
  public RaftServerOptions options() {
    return options;
  }

  /** Returns the member's event loop and network. */
  public Wiring wiring() {
    return wiring;
  }

  /** Returns the member's state machine. */
  public StateMachine machine() {
    return machine;
  }

  /**
   * Like {@link #close}, but does not block, and may be called on the event loop.
   *
   * @return completes when the port is free and the files are closed
   */
  public CompletableFuture<Void> closeAsync() {
    return host.stop("the member was closed").thenRun(() -> ownWiring.ifPresent(TcpWiring::close));
  }

  /**
   * Stops the member: fails pending requests, closes connections and files, and frees the port.
   * Peers notice only by timeout, so consider calling {@link #transferLeadership} on a leader
   * first.
   *
   * @throws IllegalStateException if called on the event loop, for example from the state machine
   *     or a future's callback
   */
  @Override
  public void close() {
    if (wiring.loop().inEventLoop()) {
      throw new IllegalStateException("a member cannot be closed from its own thread");
    }
    closeAsync().join();
  }
}
