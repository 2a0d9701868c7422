package dev.swarmsim.raft.client;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.host.RaftServer;
import dev.swarmsim.raft.host.RaftServerOptions;
import dev.swarmsim.raft.session.SessionUpkeep;
import dev.swarmsim.raft.transport.Wiring;
import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import java.net.SocketAddress;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;

/**
 * The port on which a member serves {@link RaftClient}s. It uses the member's event loop and, if
 * the member has TLS, requires a certificate of the same authority. Without TLS anyone who reaches
 * the port can submit commands.
 *
 * <p>If each member's {@linkplain dev.swarmsim.raft.Member#name name} is its client address,
 * followers redirect clients to the leader. Otherwise a client tries its addresses in turn.
 *
 * <p>The member's options {@code maxClientBytes} and {@code maxClientConnections} limit what the
 * port holds.
 */
public final class RaftService implements AutoCloseable {
  private static final long ACCEPT_PAUSE_MILLIS = 100;

  // For a port without a member.
  private static final long MAX_BYTES = 64L << 20;
  private static final int MAX_CONNECTIONS = 4096;

  private final ClientProtocol protocol;
  private final CallExecutor<ClientRequest> executor;
  private final Wiring wiring;
  private final LongFunction<CompletableFuture<ClientResponse>> closer;
  private final ConnectionBudget budget;
  private final Channel port;

  private RaftService(
      Wiring wiring,
      String address,
      ClientProtocol protocol,
      CallExecutor<ClientRequest> executor,
      LongFunction<CompletableFuture<ClientResponse>> closer,
      ConnectionBudget budget) {
    this.closer = closer;
    this.budget = budget;
    this.wiring = wiring;
    this.protocol = protocol;
    this.executor = executor;
    SocketAddress local = wiring.address().apply(address);
    port = wiring.serverChannel().newChannel();
    port.pipeline().addLast(new Acceptor());
    ChannelPromise listening = port.newPromise();
    wiring
        .loop()
        .register(port)
        .addListener(registered -> {
          if (registered.isSuccess()) {
            var _ = port.bind(local, listening);
          } else {
            listening.setFailure(registered.cause());
          }
        });
    if (!listening.awaitUninterruptibly().isSuccess()) {
      var _ = port.close();
      throw new IllegalArgumentException(
          "cannot listen for clients on %s: %s; is another process using it?"
              .formatted(address, listening.cause().getMessage()),
          listening.cause());
    }
  }

  /**
   * Serves commands and queries, and returns once it is listening.
   *
   * @param server a member whose state machine is a {@link
   *     dev.swarmsim.raft.session.SessionMachine}
   * @param address listen address for clients, as {@code host:port}
   * @param queries answers a query from the member's state, which it must not change. It runs on
   *     the event loop and should be fast; an exception is reported to the client
   * @throws IllegalArgumentException if the state machine has no sessions, or the address is
   *     invalid or in use
   */
  public static RaftService open(
      RaftServer server, String address, UnaryOperator<ByteString> queries) {
    return serve(
        server,
        address,
        new BinaryProtocol(server.options().cluster()),
        new RequestExecutor(server, queries)::executeIfRoom,
        ByteString.EMPTY);
  }

  /** Serves commands, and rejects queries. */
  public static RaftService open(RaftServer server, String address) {
    return open(
        server,
        address,
        _ -> {
          throw new UnsupportedOperationException("this service was opened without queries");
        });
  }

  /**
   * Serves another protocol on a member.
   *
   * @param closed the result of a request that ends a session
   */
  public static RaftService openWith(
      RaftServer server,
      String address,
      ClientProtocol protocol,
      Function<ClientRequest, CompletableFuture<ClientResponse>> executor,
      ByteString closed) {
    return serve(server, address, protocol, (request, _) -> executor.apply(request), closed);
  }

  /** Like {@code openWith}, with queries that wait for room. */
  public static RaftService serve(
      RaftServer server,
      String address,
      ClientProtocol protocol,
      CallExecutor<ClientRequest> executor,
      ByteString closed) {
    RaftServerOptions options = server.options();
    return new RaftService(
        server.wiring(),
        address,
        protocol,
        executor,
        session ->
            RequestExecutor.respond(
                server
                    .proposeIfSupported(
                        new SessionUpkeep(options.maxResultBytes(), session).encode())
                    .thenApply(_ -> ClientResponse.of(closed))),
        new ConnectionBudget(options.maxClientBytes(), options.maxClientConnections()));
  }

  /** Serves another protocol, without ending sessions. */
  public static RaftService openWith(
      Wiring wiring,
      String address,
      ClientProtocol protocol,
      Function<ClientRequest, CompletableFuture<ClientResponse>> executor) {
    return new RaftService(
        wiring,
        address,
        protocol,
        (request, _) -> executor.apply(request),
        _ ->
            CompletableFuture.completedFuture(
                new ClientResponse.Invalid("this port does not end sessions")),
        new ConnectionBudget(MAX_BYTES, MAX_CONNECTIONS));
  }

  private CompletableFuture<ClientResponse> execute(byte[] frame, BooleanSupplier hasRoom) {
    try {
      OptionalLong closed = protocol.decodeClose(frame);
      return closed.isPresent()
          ? closer.apply(closed.getAsLong())
          : executor.execute(protocol.decodeRequest(frame), hasRoom);
    } catch (IllegalArgumentException e) {
      return CompletableFuture.completedFuture(new ClientResponse.Invalid(e.getMessage()));
    }
  }

  /** Closes the port and its connections; the member keeps running. */
  @Override
  public void close() {
    if (wiring.loop().inEventLoop()) {
      closeNow();
    } else if (!wiring.loop().isShuttingDown()) {
      wiring.loop().submit(this::closeNow).awaitUninterruptibly();
      port.closeFuture().awaitUninterruptibly();
    }
  }

  private void closeNow() {
    var _ = port.close();
    budget.closeAll();
  }

  private final class Acceptor extends ChannelInboundHandlerAdapter {
    @Override
    public void channelRead(ChannelHandlerContext context, Object accepted) {
      var channel = (Channel) accepted;
      channel.config().setAllocator(wiring.allocator());
      var connection = new ServedConnection(channel, protocol, RaftService.this::execute, budget);
      var _ = wiring.loop().register(channel);
      budget.opened(connection);
    }

    /** An error such as too many open files would repeat without a pause, and occupy the loop. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      ChannelConfig config = context.channel().config();
      if (config.isAutoRead()) {
        config.setAutoRead(false);
        budget.shed();
        var _ =
            wiring
                .loop()
                .schedule(
                    () -> config.setAutoRead(true), ACCEPT_PAUSE_MILLIS, TimeUnit.MILLISECONDS);
      }
    }
  }
}
