package dev.swarmsim.server.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Decodes client input on an upgraded connection as text, with backpressure: reading pauses while
 * too much input is unconsumed.
 */
final class RawInput extends SimpleChannelInboundHandler<ByteBuf> {
  private static final int MAX_BUFFERED_CHARS = 1 << 20;
  private static final long PAUSE_MILLIS = 100;

  private final Channel channel;
  private final CharsetDecoder decoder;
  private final List<Optional<String>> early = new ArrayList<>();
  private ByteBuffer rest = ByteBuffer.allocate(0);
  private Optional<HttpResponse.InputListener> listener = Optional.empty();
  private long bufferedChars;

  RawInput(Channel channel, Charset charset) {
    this.decoder =
        charset
            .newDecoder()
            .onMalformedInput(CodingErrorAction.REPLACE)
            .onUnmappableCharacter(CodingErrorAction.REPLACE);
    this.channel = channel;
  }

  /** Delivers buffered and future input to a listener. */
  synchronized void subscribe(HttpResponse.InputListener subscriber) {
    listener = Optional.of(subscriber);
    early.forEach(text -> deliver(subscriber, text));
    early.clear();
    if (isPolled()) {
      var _ = channel.read();
    }
  }

  /**
   * Returns whether the channel is read at intervals. Without half-close support the end of input
   * closes the connection, so the pauses give the client time to receive its output.
   */
  private boolean isPolled() {
    return !ListeningSockets.supportsHalfClose(channel);
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    if (isPolled()) {
      receive(Optional.empty());
    }
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext context) {
    if (isPolled()) {
      var _ = context.executor().schedule(this::poll, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  private synchronized void poll() {
    if (bufferedChars <= MAX_BUFFERED_CHARS) {
      var _ = channel.read();
    } else {
      var _ = channel.eventLoop().schedule(this::poll, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  private synchronized void receive(Optional<String> text) {
    count(length(text));
    if (listener.isPresent()) {
      deliver(listener.get(), text);
    } else {
      early.add(text);
    }
  }

  private void deliver(HttpResponse.InputListener subscriber, Optional<String> text) {
    var _ = subscriber.receive(text).whenComplete((_, _) -> count(-length(text)));
  }

  private static int length(Optional<String> text) {
    return text.map(String::length).orElse(0);
  }

  /** Adjusts the count of unconsumed characters, and pauses or resumes reading. */
  private synchronized void count(int more) {
    bufferedChars += more;
    if (!isPolled()) {
      channel.config().setAutoRead(bufferedChars <= MAX_BUFFERED_CHARS);
    }
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) {
    ByteBuffer all = ByteBuffer.allocate(rest.remaining() + bytes.readableBytes());
    all.put(rest);
    bytes.readBytes(all);
    all.flip();
    CharBuffer text = CharBuffer.allocate(all.remaining() + 1);
    // A multi-byte character may span two reads; keep its first bytes for the next one.
    var _ = decoder.decode(all, text, false);
    rest = all.slice();
    if (text.flip().hasRemaining()) {
      receive(Optional.of(text.toString()));
    }
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event == ChannelInputShutdownEvent.INSTANCE) {
      receive(Optional.empty());
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    var _ = context.close();
  }
}
