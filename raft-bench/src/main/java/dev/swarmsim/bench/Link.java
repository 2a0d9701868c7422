package dev.swarmsim.bench;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** Both ends of a blocking TCP connection on the loopback interface. */
record SocketPair(End near, End far) {
  private static final int BUFFER_BYTES = 64 << 10;

  /** The buffered streams of one socket. */
  record End(DataInputStream in, DataOutputStream out) {}

  static SocketPair open() throws IOException {
    try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      var near = new Socket(server.getInetAddress(), server.getLocalPort());
      return new SocketPair(end(near), end(server.accept()));
    }
  }

  private static End end(Socket socket) throws IOException {
    socket.setTcpNoDelay(true);
    return new End(
        new DataInputStream(new BufferedInputStream(socket.getInputStream(), BUFFER_BYTES)),
        new DataOutputStream(new BufferedOutputStream(socket.getOutputStream(), BUFFER_BYTES)));
  }
}
