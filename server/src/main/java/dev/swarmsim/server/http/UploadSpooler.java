package dev.swarmsim.server.http;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Writes the body of an upload to a temporary file, and passes the request on with the text that
 * {@link Uploads} makes of it. Other requests pass unchanged.
 */
final class UploadSpooler extends ChannelInboundHandlerAdapter {
  private static final int MEBIBYTE_SHIFT = 20;

  private final Uploads uploads;
  private final RequestTimeout timeout;

  /** What arrived behind an upload that is being decoded. */
  private final ArrayDeque<Object> waiting = new ArrayDeque<>();

  private Optional<Spool> receiving = Optional.empty();
  private boolean decoding;
  private boolean failed;

  private record Spool(FullHttpRequest head, Uploads.BodyDecoder decoder, FileChannel file) {
    FullHttpRequest decode() {
      try (InputStream in = Channels.newInputStream(file.position(0))) {
        return head.replace(
            Unpooled.wrappedBuffer(decoder.decode(in).getBytes(StandardCharsets.UTF_8)));
      } catch (IOException unreadable) {
        throw new UncheckedIOException(unreadable);
      }
    }
  }

  UploadSpooler(Uploads uploads, RequestTimeout timeout) {
    this.uploads = uploads;
    this.timeout = timeout;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    try {
      if (failed) {
        ReferenceCountUtil.release(message);
      } else if (decoding) {
        waiting.add(message);
        context.channel().config().setAutoRead(false);
      } else if (receiving.isPresent() && message instanceof HttpContent chunk) {
        append(context, receiving.get(), chunk);
      } else if (!(message instanceof io.netty.handler.codec.http.HttpRequest start
          && begin(context, start))) {
        context.fireChannelRead(message);
      }
    } catch (TooLongFrameException tooLarge) {
      fail(context, tooLarge);
    } catch (IOException unwritable) {
      fail(
          context,
          new UncheckedIOException(
              "cannot store the upload: " + unwritable.getMessage(), unwritable));
    }
  }

  private void fail(ChannelHandlerContext context, Throwable cause) {
    failed = true;
    context.fireExceptionCaught(cause);
  }

  /** Starts to receive the body if the request is an upload. */
  private boolean begin(
      ChannelHandlerContext context, io.netty.handler.codec.http.HttpRequest start)
      throws IOException {
    if (start.decoderResult().isFailure()
        || (!HttpUtil.isTransferEncodingChunked(start)
            && HttpUtil.getContentLength(start, 0L) == 0)) {
      return false;
    }
    var head =
        new DefaultFullHttpRequest(
            start.protocolVersion(), start.method(), start.uri(), Unpooled.EMPTY_BUFFER);
    head.headers().set(start.headers());
    Optional<Uploads.BodyDecoder> decoder;
    try {
      decoder = uploads.decoderFor(ConnectionHandler.read(head));
    } catch (IllegalArgumentException malformed) {
      return false;
    }
    if (decoder.isEmpty()) {
      return false;
    }
    checkSize(HttpUtil.getContentLength(start, 0L));
    receiving =
        Optional.of(
            new Spool(
                head,
                decoder.get(),
                FileChannel.open(
                    Files.createTempFile("swarmsim-upload", ""),
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE)));
    if (HttpUtil.is100ContinueExpected(start)) {
      var _ =
          context.writeAndFlush(
              new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
    }
    return true;
  }

  private static void checkSize(long bytes) {
    if (bytes > Uploads.MAX_BYTES) {
      throw new TooLongFrameException();
    }
  }

  private void append(ChannelHandlerContext context, Spool spool, HttpContent chunk)
      throws IOException {
    long before = spool.file().position();
    long after = before + chunk.content().readableBytes();
    try {
      checkSize(after);
      while (chunk.content().isReadable()) {
        var _ = chunk.content().readBytes(spool.file(), chunk.content().readableBytes());
      }
    } finally {
      chunk.release();
    }
    if (before >> MEBIBYTE_SHIFT != after >> MEBIBYTE_SHIFT) {
      // The timeout applies to each mebibyte, not to the whole upload.
      timeout.stop();
    }
    if (chunk.decoderResult().isFailure()) {
      spool.head().setDecoderResult(chunk.decoderResult());
      context.fireChannelRead(spool.head());
    } else if (chunk instanceof LastHttpContent) {
      decode(context, spool);
    }
  }

  private void decode(ChannelHandlerContext context, Spool spool) {
    timeout.stop();
    receiving = Optional.empty();
    decoding = true;
    var _ =
        CompletableFuture.supplyAsync(spool::decode, Thread::startVirtualThread)
            .whenCompleteAsync(
                (request, failure) -> {
                  decoding = false;
                  if (failure == null) {
                    context.fireChannelRead(request);
                  } else {
                    fail(context, failure);
                  }
                  while (!decoding && !waiting.isEmpty()) {
                    channelRead(context, waiting.remove());
                  }
                },
                context.executor());
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (!(decoding && event instanceof IdleStateEvent)) {
      context.fireUserEventTriggered(event);
    }
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) throws IOException {
    waiting.forEach(ReferenceCountUtil::release);
    waiting.clear();
    if (receiving.isPresent()) {
      receiving.get().file().close();
    }
  }
}
