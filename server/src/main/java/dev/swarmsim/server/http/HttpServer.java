package dev.swarmsim.server.http;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.flow.FlowControlHandler;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.handler.timeout.WriteTimeoutHandler;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** HTTP server for any number of addresses, each with a handler. All share two threads. */
public final class HttpServer implements AutoCloseable {
  private static final int THREADS = 2;
  private static final int BACKLOG = 1024;
  private static final long MAX_RECEIVING_BYTES = 12 << 20;
  private static final long MAX_SENDING_BYTES = 48 << 20;
  private static final long QUIET_MILLIS = 0;
  static final long CLOSE_TIMEOUT_MILLIS = 2_000;

  private final ReceiveBudget receiving = new ReceiveBudget(MAX_RECEIVING_BYTES);
  private final SendBudget sending = new SendBudget(MAX_SENDING_BYTES);
  private final Limits limits;
  private final Uploads uploads;
  private final EncodedBodies bodies = new EncodedBodies();
  private final Optional<ByteBufAllocator> buffers;
  private final ListeningSockets sockets;
  private final MultiThreadIoEventLoopGroup loops;

  /** Creates a server without listeners. */
  public HttpServer(Limits limits) {
    this(limits, Uploads.NONE);
  }

  /** Creates a server that also accepts large and binary bodies for some requests. */
  public HttpServer(Limits limits, Uploads uploads) {
    this(limits, uploads, Optional.empty(), ListeningSockets.best());
  }

  /**
   * Creates a server with a given allocator and transport.
   *
   * @param buffers empty for Netty's default allocator
   * @param sockets epoll or NIO
   */
  HttpServer(Limits limits, Optional<ByteBufAllocator> buffers, ListeningSockets sockets) {
    this(limits, Uploads.NONE, buffers, sockets);
  }

  private HttpServer(
      Limits limits,
      Uploads uploads,
      Optional<ByteBufAllocator> buffers,
      ListeningSockets sockets) {
    this.uploads = uploads;
    this.limits = limits;
    this.buffers = buffers;
    this.sockets = sockets;
    this.loops = new MultiThreadIoEventLoopGroup(THREADS, sockets.ioHandler());
  }

  /**
   * Listens on a TCP address; port 0 selects a free port.
   *
   * @throws IOException if the address is in use or not local
   */
  public HttpListener open(InetSocketAddress address, HttpHandler handler) throws IOException {
    return open(address, Optional.empty(), handler, false);
  }

  /**
   * Listens on a TCP address with TLS.
   *
   * @throws IOException if the address is in use or not local
   */
  public HttpListener open(
      InetSocketAddress address, Certificates certificates, HttpHandler handler)
      throws IOException {
    return open(
        address,
        Optional.of(channel -> certificates.context().newHandler(channel.alloc())),
        handler,
        false);
  }

  /**
   * Listens on a TCP address for plain HTTP, and for TLS with a self-signed certificate. This is
   * for clients of Kubernetes, which retry, so all such listeners share a {@link ReceiveBudget} and
   * a {@link SendBudget}.
   *
   * @throws IOException if the address is in use or not local
   */
  public HttpListener openWithOptionalTls(InetSocketAddress address, HttpHandler handler)
      throws IOException {
    return open(address, Optional.of(_ -> new OptionalTls()), handler, true);
  }

  private HttpListener open(
      InetSocketAddress address,
      Optional<Function<Channel, ChannelHandler>> tls,
      HttpHandler handler,
      boolean budgeted)
      throws IOException {
    var channels = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    ChannelFuture bound =
        bootstrap(channels, tls, handler, budgeted)
            .channelFactory(sockets.tcp())
            .childOption(ChannelOption.TCP_NODELAY, true)
            .bind(address)
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      throw new IOException(
          "cannot listen on %s:%s: %s"
              .formatted(
                  address.getHostString(),
                  Integer.toString(address.getPort()),
                  bound.cause().getMessage()),
          bound.cause());
    }
    channels.add(bound.channel());
    return new HttpListener(
        (InetSocketAddress) bound.channel().localAddress(), channels, Optional.empty());
  }

  /**
   * Listens on a Unix socket that only the current user can open. Replaces a stale socket file, but
   * not one that is in use.
   *
   * @param path limited to about 100 bytes by the operating system
   * @throws IOException if the socket cannot be created
   */
  public HttpListener open(Path path, HttpHandler handler) throws IOException {
    UnixSockets.removeStale(path);
    var channels = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    ChannelFuture bound =
        bootstrap(channels, Optional.empty(), handler, false)
            .channelFactory(sockets.unix())
            .bind(sockets.unixAddress().apply(path))
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      throw new IOException(
          "cannot listen on %s: %s".formatted(path, bound.cause().getMessage()), bound.cause());
    }
    UnixSockets.restrictToOwner(path);
    channels.add(bound.channel());
    return new HttpListener(new InetSocketAddress(0), channels, Optional.of(path));
  }

  private ServerBootstrap bootstrap(
      DefaultChannelGroup channels,
      Optional<Function<Channel, ChannelHandler>> tls,
      HttpHandler handler,
      boolean budgeted) {
    return new ServerBootstrap()
        .group(loops)
        .option(ChannelOption.SO_BACKLOG, BACKLOG)
        .childHandler(
            new ChannelInitializer<Channel>() {
              @Override
              protected void initChannel(Channel channel) {
                buffers.ifPresent(channel.config()::setAllocator);
                // The group also contains the server channel.
                if (channels.size() > limits.connections()) {
                  var _ = channel.close();
                  return;
                }
                channels.add(channel);
                tls.ifPresent(first -> channel.pipeline().addLast(first.apply(channel)));
                install(
                    channel,
                    channel.remoteAddress() instanceof InetSocketAddress client
                        ? handler.forClient(client.getAddress())
                        : handler,
                    budgeted);
              }
            });
  }

  private void install(Channel channel, HttpHandler handler, boolean budgeted) {
    var received = (budgeted ? receiving : ReceiveBudget.NONE).new Counter(limits.bodyBytes());
    long timeoutMillis = limits.timeout().toMillis();
    var requestTimeout = new RequestTimeout(timeoutMillis);
    channel
        .pipeline()
        .addLast(requestTimeout)
        .addLast(new IdleStateHandler(timeoutMillis, 0, 0, TimeUnit.MILLISECONDS))
        .addLast(new WriteTimeoutHandler(timeoutMillis, TimeUnit.MILLISECONDS))
        .addLast(new HttpServerCodec(limits.lineBytes(), limits.headerBytes(), 8192))
        .addLast(received)
        .addLast(new UploadSpooler(uploads, requestTimeout))
        .addLast(new HttpObjectAggregator(limits.bodyBytes()))
        .addLast(new FlowControlHandler())
        .addLast(
            new ConnectionHandler(
                handler,
                limits,
                requestTimeout,
                bodies,
                received,
                budgeted ? sending : SendBudget.NONE));
  }

  /** Closes all listeners and connections. */
  @Override
  public void close() {
    loops
        .shutdownGracefully(QUIET_MILLIS, CLOSE_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
        .awaitUninterruptibly(CLOSE_TIMEOUT_MILLIS);
    bodies.close();
  }
}
