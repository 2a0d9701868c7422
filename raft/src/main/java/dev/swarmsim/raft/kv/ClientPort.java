package dev.swarmsim.raft.kv;

import dev.swarmsim.raft.transport.Wiring;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.LineBasedFrameDecoder;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.string.StringDecoder;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;

/** Listener for the line-based client protocol: one response per request, in order. */
final class ClientPort implements AutoCloseable {
  private static final int MAX_LINE_BYTES = 1 << 20;
  private static final int MAX_PENDING_REQUESTS = 1024;

  private final Channel listening;

  private ClientPort(Channel listening) {
    this.listening = listening;
  }

  static ClientPort open(String address, ClientService service, Wiring wiring) {
    var listening =
        new ServerBootstrap()
            .group(wiring.loop(), wiring.loop())
            .channelFactory(wiring.serverChannel())
            .childHandler(
                new ChannelInitializer<Channel>() {
                  @Override
                  protected void initChannel(Channel channel) {
                    channel
                        .pipeline()
                        .addLast(new LineBasedFrameDecoder(MAX_LINE_BYTES))
                        .addLast(new StringDecoder(StandardCharsets.UTF_8))
                        .addLast(new ClientHandler(service));
                  }
                })
            .bind(wiring.address().apply(address))
            .awaitUninterruptibly();
    if (!listening.isSuccess()) {
      throw new IllegalArgumentException(
          "cannot listen for clients on %s: %s; is another process using it?"
              .formatted(address, listening.cause().getMessage()),
          listening.cause());
    }
    return new ClientPort(listening.channel());
  }

  @Override
  public void close() {
    listening.close().awaitUninterruptibly();
  }

  /** Handles one client connection. Responses are sent in request order. */
  private static final class ClientHandler extends SimpleChannelInboundHandler<String> {
    private final ClientService service;
    private CompletableFuture<Void> responded = CompletableFuture.completedFuture(null);
    private int pending;

    ClientHandler(ClientService service) {
      this.service = service;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, String line) {
      if (line.trim().isEmpty()) {
        return;
      }
      pending++;
      context.channel().config().setAutoRead(pending < MAX_PENDING_REQUESTS);
      responded =
          responded.thenCombine(
              service.response(line), (before, response) -> respond(context, response));
    }

    private Void respond(ChannelHandlerContext context, String response) {
      pending--;
      context.channel().config().setAutoRead(pending < MAX_PENDING_REQUESTS);
      var unused = write(context, response);
      return null;
    }

    private static ChannelFuture write(ChannelHandlerContext context, String response) {
      byte[] bytes = LineCodec.bytes(response);
      return context.writeAndFlush(context.alloc().buffer(bytes.length).writeBytes(bytes));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      if (cause instanceof TooLongFrameException) {
        var unused =
            write(context, "error a line is longer than %d bytes".formatted(MAX_LINE_BYTES))
                .addListener(ChannelFutureListener.CLOSE);
      } else {
        // The connection is broken, so no error can be sent.
        var unused = context.close();
      }
    }
  }
}
