package dev.swarmsim.raft.kv;

import dev.swarmsim.raft.transport.HostPort;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import javax.net.SocketFactory;

/** A connection to the client port of a node. */
final class LineConnection implements AutoCloseable {
  private final Socket socket;
  private final BufferedReader responses;

  private LineConnection(Socket socket) throws IOException {
    this.socket = socket;
    this.responses =
        new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
  }

  static LineConnection open(String node, int timeoutMillis) throws IOException {
    return open(node, timeoutMillis, SocketFactory.getDefault());
  }

  static LineConnection open(String node, int timeoutMillis, SocketFactory sockets)
      throws IOException {
    HostPort address = HostPort.parse(node);
    Socket socket = sockets.createSocket();
    try {
      socket.setTcpNoDelay(true);
      socket.connect(new InetSocketAddress(address.host(), address.port()), timeoutMillis);
      return new LineConnection(socket);
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  String request(String line, int timeoutMillis) throws IOException {
    socket.setSoTimeout(timeoutMillis);
    socket.getOutputStream().write(LineCodec.bytes(line));
    String response = responses.readLine();
    if (response == null) {
      throw new EOFException("the node closed the connection");
    }
    return response;
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException _) {
      // The socket is unusable either way.
    }
  }
}
