package dev.swarmsim.server.http;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.socket.DuplexChannelConfig;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.flow.FlowControlHandler;
import io.netty.handler.timeout.IdleStateHandler;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Upgrades a connection to a raw stream. After status 101 the body is written without framing,
 * client input goes to the handler, and the connection closes when the body ends.
 */
final class Upgrade {
  private static final String CONTENT_TYPE = "Content-Type";

  private Upgrade() {}

  /**
   * Sends status 101 and passes the connection to the response's source.
   *
   * @param httpHandlers the caller's HTTP handlers, which are removed from the pipeline
   */
  static void begin(
      ChannelHandlerContext context,
      HttpResponse.Streamed response,
      int maxBufferedBytes,
      SendBudget budget,
      List<ChannelHandler> httpHandlers) {
    var head =
        new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1,
            new HttpResponseStatus(response.status(), "UPGRADED"),
            Unpooled.EMPTY_BUFFER);
    response.headers().forEach((name, value) -> head.headers().set(name, value));
    head.headers().set(CONTENT_TYPE, response.contentType());
    var _ = context.writeAndFlush(head);
    // SPDY is binary, so each byte becomes one character.
    boolean binary =
        response.headers().values().stream().anyMatch(value -> value.startsWith("SPDY/"));
    var incoming =
        new RawInput(
            context.channel(), binary ? StandardCharsets.ISO_8859_1 : StandardCharsets.UTF_8);
    var writer = new RawWriter(context.channel(), maxBufferedBytes, budget, incoming);
    ChannelPipeline pipeline = context.pipeline();
    pipeline.addLast(new FirstFlushDelay());
    if ("websocket".equals(response.headers().get("Upgrade"))) {
      WebSocketCodec.addTo(pipeline);
    }
    pipeline.addLast(incoming);
    httpHandlers.forEach(pipeline::remove);
    pipeline.remove(IdleStateHandler.class);
    pipeline.remove(HttpObjectAggregator.class);
    pipeline.remove(FlowControlHandler.class);
    pipeline.remove(HttpServerCodec.class);
    allowHalfClose(context.channel());
    response.source().accept(writer);
  }

  /** Allows half-close: a client closes its side at the end of input and keeps reading. */
  private static void allowHalfClose(Channel channel) {
    if (ListeningSockets.supportsHalfClose(channel)) {
      ((DuplexChannelConfig) channel.config()).setAllowHalfClosure(true);
      channel.config().setAutoRead(true);
    } else {
      // The input handler polls the channel instead.
      channel.config().setAutoRead(false);
    }
  }
}
