/**
 * Message transport between nodes. The same Netty pipelines run on TCP and on the simulated
 * network.
 *
 * <p>Start at {@link dev.swarmsim.raft.transport.Transport} and its implementation {@link
 * dev.swarmsim.raft.transport.NettyTransport}. {@link dev.swarmsim.raft.transport.TcpWiring}
 * provides real sockets and TLS. {@link dev.swarmsim.raft.transport.Switchboard} and {@code
 * PeerLink} hold the connection logic, independent of Netty. The transport does not retransmit lost
 * messages; Raft does.
 */
package dev.swarmsim.raft.transport;
