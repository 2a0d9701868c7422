package dev.swarmsim.server.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.netty.handler.timeout.IdleStateEvent;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Handles the requests of one connection in order, each after the previous response is written.
 *
 * <p>While a response is pending, one more request is read, so that a disconnect is noticed. Then
 * reading pauses.
 */
final class ConnectionHandler extends SimpleChannelInboundHandler<FullHttpRequest> {
  // Capitalized as in Go, because some clients compare header names case-sensitively.
  private static final String CONNECTION = "Connection";
  private static final String CONTENT_LENGTH = "Content-Length";
  private static final String CONTENT_TYPE = "Content-Type";
  private static final String TRANSFER_ENCODING = "Transfer-Encoding";

  private final HttpHandler handler;
  private final Limits limits;
  private final RequestTimeout timeout;
  private final ArrayDeque<FullHttpRequest> waiting = new ArrayDeque<>();
  private final EncodedBodies bodies;
  private final ReceiveBudget.Counter received;
  private final SendBudget budget;
  private boolean responding;

  ConnectionHandler(
      HttpHandler handler,
      Limits limits,
      RequestTimeout timeout,
      EncodedBodies bodies,
      ReceiveBudget.Counter received,
      SendBudget budget) {
    this.received = received;
    this.budget = budget;
    this.bodies = bodies;
    this.timeout = timeout;
    this.handler = handler;
    this.limits = limits;
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
    timeout.stop();
    if (responding) {
      waiting.add(request.retain());
      context.channel().config().setAutoRead(false);
    } else {
      begin(context, request);
    }
  }

  private void begin(ChannelHandlerContext context, FullHttpRequest request) {
    var framing = Framing.of(request);
    responding = true;
    if (request.decoderResult().isFailure()) {
      respond(context, unreadable(request.decoderResult()), framing.last());
      return;
    }
    HttpRequest read;
    try {
      read = read(request);
    } catch (IllegalArgumentException malformed) {
      respond(context, error(400, malformed.getMessage()), framing.last());
      return;
    }
    Runnable free = received.take();
    var _ =
        handler
            .handle(read)
            .whenComplete((_, _) -> free.run())
            .exceptionally(failure -> error(500, String.valueOf(failure.getMessage())))
            .thenAccept(
                response -> context.executor().execute(() -> respond(context, response, framing)));
  }

  /** Continues with the next request after a response has been written. */
  private void responseWritten(ChannelHandlerContext context) {
    responding = false;
    FullHttpRequest next = waiting.poll();
    if (next == null) {
      context.channel().config().setAutoRead(true);
      return;
    }
    try {
      begin(context, next);
    } finally {
      next.release();
    }
  }

  static HttpRequest read(FullHttpRequest request) {
    var decoder = new QueryStringDecoder(request.uri(), StandardCharsets.UTF_8);
    var headers = new TreeMap<String, String>();
    request.headers().forEach(h -> headers.put(h.getKey().toLowerCase(Locale.ROOT), h.getValue()));
    // Kubernetes repeats this header for each group.
    headers.computeIfPresent(
        "impersonate-group", (name, _) -> String.join("\n", request.headers().getAll(name)));
    return new HttpRequest(
        request.method().name(),
        decoder.path(),
        decoder.parameters(),
        headers,
        request
            .content()
            .toString(
                headers.getOrDefault("content-type", "").endsWith("protobuf")
                    ? StandardCharsets.ISO_8859_1
                    : StandardCharsets.UTF_8));
  }

  private static HttpResponse unreadable(DecoderResult result) {
    Throwable cause = result.cause();
    if (cause instanceof ReceiveBudget.ExceededException) {
      return HttpResponse.text(429, cause.getMessage()).with(Map.of("Retry-After", "1"));
    }
    if (cause instanceof TooLongHttpLineException) {
      return HttpResponse.text(414, "request line too long");
    }
    if (cause instanceof TooLongHttpHeaderException) {
      return HttpResponse.text(431, "request headers too large");
    }
    return HttpResponse.text(400, "400 Bad Request: malformed HTTP request");
  }

  private static HttpResponse error(int status, String message) {
    return HttpResponse.text(status, message);
  }

  private void respond(ChannelHandlerContext context, HttpResponse response, Framing framing) {
    if (!context.channel().isActive()) {
      return;
    }
    switch (response) {
      case HttpResponse.Complete complete -> writeComplete(context, complete, framing);
      case HttpResponse.Streamed streamed -> {
        if (streamed.status() == HttpResponseStatus.SWITCHING_PROTOCOLS.code()) {
          Upgrade.begin(context, streamed, limits.bufferBytes(), budget, List.of(timeout, this));
        } else {
          writeStreamed(context, streamed, framing);
        }
      }
      case HttpResponse.HangUp gone -> {
        var _ = context.close();
      }
    }
  }

  private void writeComplete(
      ChannelHandlerContext context, HttpResponse.Complete response, Framing framing) {
    ByteBuf body =
        response.isBinary()
            ? Unpooled.wrappedBuffer(response.body().getBytes(StandardCharsets.ISO_8859_1))
            : bodies.encode(response.body());
    int length = body.readableBytes();
    var message =
        new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1,
            HttpResponseStatus.valueOf(response.status()),
            framing.withoutBody() ? body.skipBytes(length) : body);
    sorted(response.headers(), response.contentType()).forEach(message.headers()::set);
    if (response.status() != HttpResponseStatus.NO_CONTENT.code()
        && response.status() != HttpResponseStatus.NOT_MODIFIED.code()) {
      message.headers().setInt(CONTENT_LENGTH, length);
    }
    if (!framing.keepAlive()) {
      message.headers().set(CONNECTION, HttpHeaderValues.CLOSE);
    }
    Runnable release =
        budget.hold(context.channel(), Objects.requireNonNullElse(body.unwrap(), body), length);
    var _ =
        context
            .writeAndFlush(message)
            .addListener(written -> {
              release.run();
              if (!framing.keepAlive()) {
                var ignored = context.close();
              } else if (written.isSuccess()) {
                responseWritten(context);
              }
            });
  }

  /** Sorts headers by name, as Go does. */
  private static SortedMap<String, String> sorted(Map<String, String> headers, String contentType) {
    var all = new TreeMap<>(headers);
    if (!contentType.isEmpty()) {
      all.put(CONTENT_TYPE, contentType);
    }
    return all;
  }

  private void writeStreamed(
      ChannelHandlerContext context, HttpResponse.Streamed response, Framing framing) {
    var head =
        new DefaultHttpResponse(
            HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(response.status()));
    sorted(response.headers(), response.contentType()).forEach(head.headers()::set);
    if (framing.chunks()) {
      head.headers().set(TRANSFER_ENCODING, HttpHeaderValues.CHUNKED);
    }
    boolean keepAlive = framing.keepAlive() && framing.chunks();
    if (!keepAlive) {
      head.headers().set(CONNECTION, HttpHeaderValues.CLOSE);
    }
    var _ = context.writeAndFlush(head);
    var writer =
        new ChunkedWriter(
            context.channel(),
            limits.bufferBytes(),
            budget,
            () -> {
              if (keepAlive) {
                responseWritten(context);
              } else {
                var ignored = context.close();
              }
            });
    response.source().accept(writer);
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof IdleStateEvent && !responding) {
      var _ = context.close();
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    boolean gone = cause instanceof IOException || cause instanceof ChannelException;
    if (responding || gone) {
      var _ = context.close();
    } else if (cause instanceof TooLongFrameException) {
      respond(context, HttpResponse.text(413, "request body too large"), Framing.LAST);
    } else {
      respond(context, error(500, "internal error: " + cause), Framing.LAST);
    }
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    waiting.forEach(FullHttpRequest::release);
    waiting.clear();
  }

  /**
   * Framing of the response, as determined by the request.
   *
   * @param keepAlive whether the connection stays open afterwards
   * @param withoutBody whether to send headers only
   * @param chunks whether the client supports chunked transfer encoding
   */
  private record Framing(boolean keepAlive, boolean withoutBody, boolean chunks) {
    private static final Framing LAST = new Framing(false, false, true);

    private static Framing of(FullHttpRequest request) {
      return new Framing(
          HttpUtil.isKeepAlive(request),
          request.method().equals(HttpMethod.HEAD),
          request.protocolVersion().compareTo(HttpVersion.HTTP_1_1) >= 0);
    }

    /** Returns a copy that closes the connection. */
    private Framing last() {
      return new Framing(false, withoutBody, chunks);
    }
  }
}
