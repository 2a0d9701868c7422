package dev.swarmsim.raftbench;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.concurrent.TimeUnit;

/** The buffered streams of a blocking TCP connection on the loopback interface. */
record SocketStreams(DataInputStream in, DataOutputStream out) {
  private static final int BUFFER_BYTES = 64 << 10;

  static ServerSocketChannel listen(int port) throws IOException {
    return ServerSocketChannel.open()
        .bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
  }

  /** Connects as soon as the other process listens. */
  static SocketChannel connect(int port) throws IOException, InterruptedException {
    while (true) {
      try {
        return SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
            .setOption(StandardSocketOptions.TCP_NODELAY, true);
      } catch (ConnectException notYet) {
        TimeUnit.MILLISECONDS.sleep(20);
      }
    }
  }

  static SocketStreams of(SocketChannel channel) throws IOException {
    Socket socket = channel.socket();
    return new SocketStreams(
        new DataInputStream(new BufferedInputStream(socket.getInputStream(), BUFFER_BYTES)),
        new DataOutputStream(new BufferedOutputStream(socket.getOutputStream(), BUFFER_BYTES)));
  }
}
