package dev.swarmsim.raft.client;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.transport.HostPort;
import dev.swarmsim.raft.transport.TcpWiring;
import dev.swarmsim.raft.transport.TlsFiles;
import dev.swarmsim.raft.transport.Wiring;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * Client of a group whose members run a {@link RaftService}. It finds the leader, retries after a
 * failure, and keeps a session so that each command is applied once.
 *
 * <pre>{@code
 * try (var client = RaftClient.builder("tickets", List.of("10.0.0.1:7201", "10.0.0.2:7201")).build()) {
 *   ByteString result = client.submit(ByteString.copyFromUtf8("Ada")).join();
 * }
 * }</pre>
 *
 * <p>Thread-safe. Calls share one connection and do not wait for each other; those that overlap may
 * take effect in any order. Every future completes on the client's event loop, with a result or a
 * {@link RaftClientException}. Its callbacks must not block.
 */
public final class RaftClient implements AutoCloseable {
  private final Optional<TcpWiring> ownWiring;
  private final Wiring wiring;
  private final ClientCalls calls;

  private RaftClient(Builder builder) {
    ownWiring =
        builder.wiring.isPresent()
            ? Optional.empty()
            : Optional.of(builder.tls.map(TcpWiring::new).orElseGet(TcpWiring::new));
    wiring = builder.wiring.orElseGet(() -> ownWiring.orElseThrow().wiring());
    calls =
        new ClientCalls(
            new ClientCalls.Setup(
                builder.addresses,
                builder.timeoutNanos,
                builder.attemptNanos,
                wiring,
                builder.protocol));
  }

  /**
   * Returns a builder for a client, which connects on first use.
   *
   * @param cluster the name of the group
   * @param addresses client addresses of one or more members, as {@code host:port}
   * @throws IllegalArgumentException if there is no address, or one is invalid
   */
  public static Builder builder(String cluster, List<String> addresses) {
    return new Builder(cluster, addresses);
  }

  /**
   * Replicates a command and applies it once, however often it has to be sent.
   *
   * @return the state machine's result. It fails with {@link RaftClientException.OutcomeUnknown}
   *     only after the timeout, on close, or if the members no longer have the session or the
   *     result
   */
  public CompletableFuture<ByteString> submit(ByteString command) {
    return call(ClientCalls.Kind.IN_SESSION, command);
  }

  /**
   * Replicates a command outside the session. <b>A retry applies it again</b>, even after later
   * commands, so the state machine must recognize duplicates itself.
   */
  public CompletableFuture<ByteString> submitWithoutSession(ByteString command) {
    return call(ClientCalls.Kind.WITHOUT_SESSION, command);
  }

  /** Reads linearizably: the query sees every command that completed before this call. */
  public CompletableFuture<ByteString> query(ByteString query) {
    return call(ClientCalls.Kind.QUERY, query);
  }

  private CompletableFuture<ByteString> call(ClientCalls.Kind kind, ByteString body) {
    Objects.requireNonNull(body, "command or query");
    var result = new CompletableFuture<ByteString>();
    try {
      wiring.loop().execute(() -> calls.add(kind, body, result));
    } catch (RejectedExecutionException loopStopped) {
      result.completeExceptionally(new RaftClientException.Unavailable("the client is closed"));
    }
    return result;
  }

  /**
   * Fails the unfinished calls, ends the session and closes the connection. It tries for up to a
   * second to reach the leader. With a shared wiring it does so in the background, and does not
   * block.
   *
   * @throws IllegalStateException if the client has its own thread and this is called on it
   */
  @Override
  public void close() {
    if (ownWiring.isPresent() && wiring.loop().inEventLoop()) {
      throw new IllegalStateException("a client cannot be closed from its own thread");
    }
    try {
      wiring.loop().execute(calls::close);
    } catch (RejectedExecutionException loopStopped) {
      return;
    }
    if (ownWiring.isPresent()) {
      // The limit matters only if a callback blocks the event loop.
      calls.ended().copy().completeOnTimeout(null, 5, TimeUnit.SECONDS).join();
      ownWiring.get().close();
    }
  }

  /** Builder for a {@link RaftClient}. */
  public static final class Builder {
    private final List<String> addresses;
    private ClientProtocol protocol;
    private long timeoutNanos = TimeUnit.SECONDS.toNanos(10);
    private long attemptNanos = TimeUnit.SECONDS.toNanos(1);
    private Optional<TlsFiles> tls = Optional.empty();
    private Optional<Wiring> wiring = Optional.empty();

    private Builder(String cluster, List<String> addresses) {
      if (addresses.isEmpty()) {
        throw new IllegalArgumentException("specify at least one member as host:port");
      }
      this.addresses = addresses.stream().map(text -> HostPort.parse(text).toString()).toList();
      this.protocol = new BinaryProtocol(Objects.requireNonNull(cluster, "cluster"));
    }

    /** Sets the time limit of a call with all its retries; 10 s by default. */
    public Builder timeout(Duration value) {
      timeoutNanos = nanos(value);
      return this;
    }

    /** Sets how long a member may be silent before the client tries another; 1 s by default. */
    public Builder attemptTimeout(Duration value) {
      attemptNanos = nanos(value);
      return this;
    }

    /** Connects with mutual TLS. The files are read once. */
    public Builder tls(TlsFiles files) {
      tls = Optional.of(files);
      return this;
    }

    /**
     * Uses a shared wiring, with its thread and its TLS, which stays open when the client closes.
     */
    public Builder wiring(Wiring shared) {
      wiring = Optional.of(shared);
      return this;
    }

    /** Speaks another protocol. */
    public Builder protocol(ClientProtocol other) {
      protocol = other;
      return this;
    }

    /**
     * Builds the client.
     *
     * @throws IllegalArgumentException if the TLS files are invalid, or come with a shared wiring
     */
    public RaftClient build() {
      if (tls.isPresent() && wiring.isPresent()) {
        throw new IllegalArgumentException(
            "a shared wiring has its own TLS; pass the files to its TcpWiring");
      }
      return new RaftClient(this);
    }

    private static long nanos(Duration timeout) {
      if (!timeout.isPositive() || timeout.toDays() > 36_500) {
        throw new IllegalArgumentException(
            "a timeout must be positive and at most 100 years, not " + timeout);
      }
      return timeout.toNanos();
    }
  }
}
