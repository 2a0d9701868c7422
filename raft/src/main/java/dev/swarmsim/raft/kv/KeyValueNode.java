package dev.swarmsim.raft.kv;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.client.RaftService;
import dev.swarmsim.raft.host.RaftServer;
import dev.swarmsim.raft.host.RaftServerOptions;
import dev.swarmsim.raft.host.RaftStatus;
import dev.swarmsim.raft.session.SessionMachine;
import dev.swarmsim.raft.transport.TcpWiring;

/**
 * Server of the key-value store: one Raft member and its client port.
 *
 * <p>Each member's {@linkplain Member#name name} is its client address, so any member can redirect
 * clients to the leader.
 */
public final class KeyValueNode implements AutoCloseable {
  private final TcpWiring wiring;
  private final RaftServer server;
  private final RaftService port;

  private KeyValueNode(TcpWiring wiring, RaftServer server, RaftService port) {
    this.wiring = wiring;
    this.server = server;
    this.port = port;
  }

  /**
   * Starts a member and returns once it listens for peers and clients.
   *
   * @param clientAddress listen address for clients, as {@code host:port}
   * @throws dev.swarmsim.raft.storage.DiskException if its files are unreadable or locked
   * @throws dev.swarmsim.raft.storage.CorruptLogException if the log is corrupt
   * @throws dev.swarmsim.raft.host.CannotListenException if the peer address is in use
   * @throws IllegalArgumentException if the client address is in use or not local
   */
  public static KeyValueNode start(RaftServerOptions options, String clientAddress) {
    return start(options, clientAddress, new TcpWiring());
  }

  /**
   * Starts a member on the given wiring, which is closed with the node. With TLS, both peers and
   * clients need a certificate.
   */
  public static KeyValueNode start(
      RaftServerOptions options, String clientAddress, TcpWiring wiring) {
    try {
      var store = new KeyValueMachine();
      var server = RaftServer.start(options, new SessionMachine(store), wiring.wiring());
      try {
        var requests = new KeyValueRequests(server, store);
        return new KeyValueNode(
            wiring,
            server,
            RaftService.serve(
                server,
                clientAddress,
                new LineProtocol(),
                requests::execute,
                ByteString.copyFromUtf8("ok")));
      } catch (RuntimeException | Error e) {
        server.close();
        throw e;
      }
    } catch (RuntimeException | Error e) {
      wiring.close();
      throw e;
    }
  }

  /** Returns the member's current status. */
  public RaftStatus status() {
    return server.status();
  }

  @Override
  public void close() {
    port.close();
    server.close();
    wiring.close();
  }
}
