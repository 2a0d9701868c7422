package dev.swarmsim.server.http;

import io.netty.channel.group.ChannelGroup;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Listening socket with its connections.
 *
 * @param address bound address and port; meaningless for a Unix socket
 * @param channels the server channel and all its connections
 * @param socket path of the Unix socket; empty for TCP
 */
public record HttpListener(InetSocketAddress address, ChannelGroup channels, Optional<Path> socket)
    implements AutoCloseable {
  /** Stops listening and closes the connections. */
  @Override
  public void close() {
    channels.close().awaitUninterruptibly(HttpServer.CLOSE_TIMEOUT_MILLIS);
    socket.ifPresent(UnixSockets::remove);
  }
}
