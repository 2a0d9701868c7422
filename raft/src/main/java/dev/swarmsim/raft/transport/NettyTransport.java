package dev.swarmsim.raft.transport;

import static dev.swarmsim.raft.transport.ConnectionFailures.reason;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.net.SocketAddress;
import java.util.Optional;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;

/**
 * {@link Transport} on Netty, over TCP or the simulated network depending on its {@link Wiring}.
 *
 * <p>All work runs on the wiring's event loop. {@link #send} and {@link #close} may be called from
 * any thread; on the event loop they take effect immediately.
 *
 * @param <M> message type
 */
public final class NettyTransport<M> implements Transport<M> {
  /**
   * Network identity and limits of a node.
   *
   * @param address listen address, as known to peers
   * @param cluster cluster name; connections from other clusters are rejected
   * @param links connection timeouts and back-off
   * @param maxFrameBytes maximum frame size in both directions
   */
  public record Settings(String address, String cluster, LinkConfig links, int maxFrameBytes) {
    /** 4 MiB, the limit of SwarmKit's gRPC. */
    public static final int DEFAULT_MAX_FRAME_BYTES = 4 << 20;

    /** Returns settings with the default timeouts and frame limit. */
    public static Settings of(String address, String cluster) {
      return new Settings(address, cluster, LinkConfig.DEFAULT, DEFAULT_MAX_FRAME_BYTES);
    }
  }

  private final Wiring wiring;
  private final Settings settings;
  private final WireCodec<M> codec;
  private final Consumer<Throwable> failures;
  private final Switchboard<M> switchboard;
  private final Channel server;
  private final LoopAlarm alarm;
  private boolean closed;

  /**
   * Creates a transport that is not listening yet.
   *
   * @param failures receives unexpected errors, such as an exception from the listener or an
   *     oversized message; in a simulation they stop the run
   */
  public NettyTransport(
      Wiring wiring,
      Settings settings,
      WireCodec<M> codec,
      Listener<M> listener,
      Consumer<Throwable> failures) {
    this.wiring = wiring;
    this.settings = settings;
    this.codec = codec;
    this.failures = failures;
    var self = new Frame.Hello<M>(Frame.Hello.VERSION, settings.cluster(), settings.address());
    this.switchboard = new Switchboard<>(self, settings.links(), codec, listener, this::dialler);
    this.server = wiring.serverChannel().newChannel();
    this.alarm = new LoopAlarm(wiring.loop(), this::onAlarm);
  }

  /**
   * Starts listening on {@link Settings#address}.
   *
   * @return completes when the port is bound, or fails with the cause
   */
  public ChannelFuture listen() {
    server.config().setAllocator(wiring.allocator());
    server.pipeline().addLast("acceptor", new Acceptor());
    SocketAddress address = wiring.address().apply(settings.address());
    ChannelPromise listening = server.newPromise();
    wiring
        .loop()
        .register(server)
        .addListener(registered -> {
          if (registered.isSuccess()) {
            var _ = server.bind(address, listening);
          } else {
            listening.setFailure(registered.cause());
          }
        });
    return listening;
  }

  @Override
  public void send(String to, M message) {
    if (wiring.loop().inEventLoop()) {
      sendNow(to, message);
    } else {
      wiring.loop().execute(() -> sendNow(to, message));
    }
  }

  private void sendNow(String to, M message) {
    if (!closed) {
      switchboard.send(nowNanos(), to, message);
      setAlarm();
    }
  }

  /** Returns message and connection counters, which are exact only on the event loop. */
  public TransportCounters counters() {
    return switchboard.counters();
  }

  /** Returns the peer's last connection error. Call on the event loop. */
  public Optional<String> lastError(String peer) {
    return switchboard.lastError(peer);
  }

  /** Returns why a connection was last rejected. Call on the event loop. */
  public Optional<String> lastRejection() {
    return switchboard.lastRejection();
  }

  @Override
  public void close() {
    if (wiring.loop().inEventLoop()) {
      closeNow();
    } else {
      wiring.loop().execute(this::closeNow);
    }
  }

  private void closeNow() {
    if (!closed) {
      closed = true;
      switchboard.close();
      var _ = server.close();
      alarm.cancel();
    }
  }

  /** Returns a future that completes when the listening port is closed. */
  public ChannelFuture closed() {
    return server.closeFuture();
  }

  private long nowNanos() {
    return wiring.loop().ticker().nanoTime();
  }

  private void setAlarm() {
    if (!closed) {
      alarm.setNoLaterThan(switchboard.deadlineNanos());
    }
  }

  private void onAlarm() {
    // A scheduled task would swallow the exception.
    guarded(() -> switchboard.tick(nowNanos()));
  }

  private void guarded(Runnable action) {
    if (closed) {
      return;
    }
    try {
      action.run();
    } catch (RuntimeException | Error failure) {
      failures.accept(failure);
    }
    setAlarm();
  }

  private Connection<M> dialler(String peer) {
    Channel channel = wiring.clientChannel().newChannel();
    var connection = new NettyConnection<M>(channel, () -> dial(channel, peer));
    configure(channel, connection);
    return connection;
  }

  private void dial(Channel channel, String peer) {
    SocketAddress address;
    try {
      address = wiring.address().apply(peer);
    } catch (IllegalArgumentException unusable) {
      // Close the channel, so that this is reported like any other failed connection.
      wiring.loop().register(channel).addListener(ChannelFutureListener.CLOSE);
      return;
    }
    wiring
        .loop()
        .register(channel)
        .addListener(_ -> channel.connect(address).addListener(this::onDialled));
  }

  private void onDialled(io.netty.util.concurrent.Future<? super Void> attempt) {
    Channel channel = ((ChannelFuture) attempt).channel();
    Connection<M> connection = handler(channel).connection;
    if (attempt.isSuccess()) {
      guarded(() -> switchboard.dialled(connection));
    } else {
      guarded(() -> switchboard.closed(nowNanos(), connection, reason(attempt.cause())));
      var _ = channel.close();
    }
  }

  @SuppressWarnings("unchecked")
  private ChannelEnd handler(Channel channel) {
    return (ChannelEnd) channel.pipeline().last();
  }

  private void accept(Channel channel) {
    var connection = new NettyConnection<M>(channel, () -> {});
    configure(channel, connection);
    var _ = wiring.loop().register(channel);
    guarded(() -> switchboard.accepted(nowNanos(), connection));
  }

  private void configure(Channel channel, Connection<M> connection) {
    Pipelines.install(
        channel, wiring.allocator(), codec, settings.maxFrameBytes(), new ChannelEnd(connection));
    Runnable end =
        () ->
            guarded(() -> switchboard.closed(nowNanos(), connection, "the connection was closed"));
    // TLS reports its error only after the channel has closed.
    boolean secured = channel.pipeline().get(SslHandler.class) != null;
    channel
        .closeFuture()
        .addListener(_ -> {
          if (secured) {
            wiring.loop().execute(end);
          } else {
            end.run();
          }
        });
  }

  /** Accepts incoming connections. */
  private final class Acceptor extends ChannelInboundHandlerAdapter {
    @Override
    public void channelRead(ChannelHandlerContext context, Object child) {
      accept((Channel) child);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      failures.accept(cause);
    }
  }

  /** The last handler of a connection. */
  private final class ChannelEnd extends ChannelInboundHandlerAdapter {
    private final Connection<M> connection;

    private ChannelEnd(Connection<M> connection) {
      this.connection = connection;
    }

    @Override
    @SuppressWarnings("unchecked") // The decoder produces only frames.
    public void channelRead(ChannelHandlerContext context, Object frame) {
      if (!closed) {
        switchboard.received(nowNanos(), connection, (Frame<M>) frame);
        setAlarm();
      }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable thrown) {
      Throwable cause = ConnectionFailures.cause(thrown);
      switch (cause) {
        case SSLException untrusted when connection.link == null ->
            guarded(() -> switchboard.refuse(nowNanos(), connection, reason(untrusted)));
        case IOException lost -> {
          guarded(() -> switchboard.closed(nowNanos(), connection, reason(lost)));
          var _ = context.close();
        }
        case CorruptFrameException corrupt ->
            guarded(() -> switchboard.refuse(nowNanos(), connection, reason(corrupt)));
        case FrameTooLargeException tooLarge -> failures.accept(tooLarge);
        default -> {
          failures.accept(cause);
          var _ = context.close();
        }
      }
    }
  }
}
