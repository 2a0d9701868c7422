package dev.swarmsim.server.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.unix.DomainSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

/** Netty transport, epoll or NIO, for TCP and Unix server sockets. */
record ListeningSockets(
    IoHandlerFactory ioHandler,
    ChannelFactory<? extends ServerChannel> tcp,
    ChannelFactory<? extends ServerChannel> unix,
    Function<Path, SocketAddress> unixAddress) {

  /** Returns epoll if it is available, otherwise NIO. */
  static ListeningSockets best() {
    return all().getFirst();
  }

  /** Returns the available transports, the preferred one first. */
  static List<ListeningSockets> all() {
    return Epoll.isAvailable() ? List.of(epoll(), jdk()) : List.of(jdk());
  }

  private static ListeningSockets epoll() {
    return new ListeningSockets(
        EpollIoHandler.newFactory(),
        EpollServerSocketChannel::new,
        EpollServerDomainSocketChannel::new,
        path -> new DomainSocketAddress(path.toFile()));
  }

  private static ListeningSockets jdk() {
    return new ListeningSockets(
        NioIoHandler.newFactory(),
        NioServerSocketChannel::new,
        NioServerDomainSocketChannel::new,
        UnixDomainSocketAddress::of);
  }

  /**
   * Returns whether a connection supports half-close. Netty closes a NIO Unix socket at the end of
   * input, regardless of its configuration.
   */
  static boolean supportsHalfClose(Channel channel) {
    return !(channel instanceof NioDomainSocketChannel);
  }
}
