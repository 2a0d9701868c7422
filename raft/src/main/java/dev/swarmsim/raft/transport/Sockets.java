package dev.swarmsim.raft.transport;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.channel.unix.Errors;
import java.util.List;

/** Netty socket implementation: epoll or NIO. */
record Sockets(
    String name,
    IoHandlerFactory ioHandler,
    ChannelFactory<? extends Channel> clientChannel,
    ChannelFactory<? extends ServerChannel> serverChannel) {

  /** Native library names for the three Linux architectures that Netty supports. */
  private static final List<String> EPOLL_LIBRARIES =
      List.of(
          "META-INF/native/libnetty_transport_native_epoll_x86_64.so",
          "META-INF/native/libnetty_transport_native_epoll_aarch_64.so",
          "META-INF/native/libnetty_transport_native_epoll_riscv64.so");

  /** Returns epoll if its native library is present and works, otherwise NIO. */
  static Sockets best() {
    return all().getFirst();
  }

  /** Returns the implementations available on this machine, best first. */
  static List<Sockets> all() {
    return epollIsOnTheClassPath() && epollWorks() ? List.of(epoll(), jdk()) : List.of(jdk());
  }

  private static Sockets epoll() {
    return new Sockets(
        "epoll",
        EpollIoHandler.newFactory(),
        EpollSocketChannel::new,
        EpollServerSocketChannel::new);
  }

  private static Sockets jdk() {
    return new Sockets(
        "nio", NioIoHandler.newFactory(), NioSocketChannel::new, NioServerSocketChannel::new);
  }

  /** Looks for the library directly: loading Epoll makes newer JDKs warn even if it is absent. */
  private static boolean epollIsOnTheClassPath() {
    ClassLoader loader = Sockets.class.getClassLoader();
    return EPOLL_LIBRARIES.stream().anyMatch(name -> loader.getResource(name) != null);
  }

  /**
   * Detects a native library from another Netty release, which reports itself available but never
   * connects. Reading an errno constant exposes the mismatch.
   */
  private static boolean epollWorks() {
    try {
      return Epoll.isAvailable() && Errors.ERRNO_EAGAIN_NEGATIVE < 0;
    } catch (LinkageError mismatch) {
      return false;
    }
  }
}
