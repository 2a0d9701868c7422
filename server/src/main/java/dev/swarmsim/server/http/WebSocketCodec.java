package dev.swarmsim.server.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.MessageToMessageCodec;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameDecoder;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameEncoder;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import java.util.List;

/** Converts between WebSocket frames and the raw bytes of an upgraded connection. */
final class WebSocketCodec extends MessageToMessageCodec<WebSocketFrame, ByteBuf> {
  private static final int MAX_FRAME_BYTES = 1 << 20;

  private WebSocketCodec() {}

  static void addTo(ChannelPipeline pipeline) {
    pipeline.addLast(
        new WebSocket13FrameEncoder(false),
        new WebSocket13FrameDecoder(true, false, MAX_FRAME_BYTES),
        new WebSocketCodec());
  }

  /** An empty buffer is the end of the body. */
  @Override
  protected void encode(ChannelHandlerContext context, ByteBuf bytes, List<Object> out) {
    out.add(
        bytes.isReadable()
            ? new BinaryWebSocketFrame(bytes.retain())
            : new CloseWebSocketFrame(WebSocketCloseStatus.NORMAL_CLOSURE, ""));
  }

  @Override
  protected void decode(ChannelHandlerContext context, WebSocketFrame frame, List<Object> out) {
    if (frame instanceof CloseWebSocketFrame) {
      var _ = context.writeAndFlush(frame.retain()).addListener(ChannelFutureListener.CLOSE);
    } else if (frame instanceof PingWebSocketFrame) {
      var _ = context.writeAndFlush(new PongWebSocketFrame(frame.content().retain()));
    } else if (!(frame instanceof PongWebSocketFrame)) {
      out.add(frame.content().retain());
    }
  }
}
