package dev.swarmsim.cli.operate.remote;

import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.engine.imported.ImportException;
import dev.swarmsim.simulator.engine.imported.source.EngineQueries;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.CodecException;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.util.AsciiString;
import java.io.Closeable;
import java.io.IOException;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;

/**
 * HTTP client that can only send GET. It keeps one connection, so ssh authenticates once, and
 * follows no redirects.
 */
public final class ReadOnlyClient implements EngineQueries, Closeable {
  private static final int MAX_MEBIBYTES = 256;
  private static final int BUFFER_BYTES = 1 << 16;
  private static final long POLL_MILLIS = 100;
  private static final String BROKEN = "the connection closed before the response was complete";

  private final DockerHost host;
  private final HttpHeaders headers = new DefaultHttpHeaders();
  private volatile boolean responded;
  private final long timeoutNanos;
  private final BooleanSupplier interrupted;
  private volatile Optional<EngineStream> stream = Optional.empty();

  /**
   * Creates a client that connects on its first request.
   *
   * @param headers extra headers of each request
   * @param timeoutNanos limit for each request
   * @param interrupted returns true to end a request with a {@link CancellationException}
   */
  public ReadOnlyClient(
      DockerHost host,
      Map<String, String> headers,
      long timeoutNanos,
      BooleanSupplier interrupted) {
    // Netty would write a string in Latin-1.
    headers.forEach((name, value) ->
        this.headers.add(name, new AsciiString(value.strip(), StandardCharsets.UTF_8)));
    this.host = host;
    this.timeoutNanos = timeoutNanos;
    this.interrupted = interrupted;
  }

  @Override
  public Result get(String path) throws IOException {
    // Pipes and Unix sockets have no read timeout, so another thread does the blocking.
    var exchange = new FutureTask<>(() -> exchange(path));
    Thread thread = Thread.ofPlatform().daemon().start(exchange);
    long began = System.nanoTime();
    try {
      while (!thread.join(Duration.ofMillis(POLL_MILLIS))) {
        if (interrupted.getAsBoolean()) {
          throw new CancellationException();
        }
        if (System.nanoTime() - began > timeoutNanos) {
          throw new IOException(
              "no complete response to GET %s within %s; --timeout allows more"
                  .formatted(path, Durations.format(timeoutNanos)));
        }
      }
      return exchange.get();
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", stopped);
    } catch (ExecutionException failed) {
      switch (failed.getCause()) {
        case IOException io -> throw io;
        case ImportException invalid -> throw invalid;
        case Error fatal -> throw fatal;
        default -> throw new IllegalStateException(failed);
      }
    }
  }

  private Result exchange(String path) throws IOException {
    EngineStream open = stream.isPresent() ? stream.get() : connect();
    var request =
        new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, host.basePath() + path);
    request
        .headers()
        .add("Host", host.authority())
        .add("User-Agent", "swarmsim-import")
        .add(headers);
    try {
      Result result = result(send(request, open));
      responded = true;
      return result;
    } catch (IOException broken) {
      String hint = responded ? "" : "; check the address and the TLS options";
      throw new IOException(
          open.failure().orElse("GET " + path + ": " + broken.getMessage() + hint), broken);
    }
  }

  private EngineStream connect() throws IOException {
    try {
      EngineStream open = host.connect();
      stream = Optional.of(open);
      return open;
    } catch (SocketException failed) {
      String reason = String.valueOf(failed.getMessage()).toLowerCase(Locale.ROOT);
      throw new IOException(
          reason
              + (reason.contains("denied")
                  ? "; use sudo, or a user in the group docker"
                  : "; is Docker running there? -H or --context chooses another manager"),
          failed);
    }
  }

  private Result result(FullHttpResponse response) throws IOException {
    try {
      if (response.decoderResult().isFailure()) {
        throw new IOException("the response is not valid HTTP");
      }
      if (!HttpUtil.isKeepAlive(response)) {
        close();
      }
      return new Result(
          response.status().code(), response.content().toString(StandardCharsets.UTF_8));
    } finally {
      response.release();
    }
  }

  private static FullHttpResponse send(HttpRequest request, EngineStream stream)
      throws IOException {
    var aggregator = new HttpObjectAggregator(MAX_MEBIBYTES << 20);
    aggregator.setMaxCumulationBufferComponents(Integer.MAX_VALUE);
    var codec = new EmbeddedChannel(new HttpClientCodec(), aggregator);
    codec.writeOutbound(request);
    for (ByteBuf bytes = codec.readOutbound(); bytes != null; bytes = codec.readOutbound()) {
      bytes.readBytes(stream.out(), bytes.readableBytes()).release();
    }
    stream.out().flush();
    byte[] buffer = new byte[BUFFER_BYTES];
    try {
      while (codec.inboundMessages().isEmpty()) {
        int count = stream.in().read(buffer);
        if (count >= 0) {
          codec.writeInbound(Unpooled.copiedBuffer(buffer, 0, count));
        } else if (!codec.finish()) {
          throw new IOException(BROKEN);
        }
      }
      return codec.readInbound();
    } catch (TooLongFrameException huge) {
      throw new IOException("the response is larger than " + MAX_MEBIBYTES + " MiB", huge);
    } catch (CodecException cut) {
      throw new IOException(BROKEN, cut);
    }
  }

  @Override
  public void close() throws IOException {
    Optional<EngineStream> open = stream;
    stream = Optional.empty();
    if (open.isPresent()) {
      open.get().close();
    }
  }
}
