/**
 * Message transport between nodes. The same Netty pipelines run on TCP and on the simulated
 * network.
 *
 * <p>Start at {@link dev.swarmsim.raft.transport.Transport} and its implementation {@link
 * dev.swarmsim.raft.transport.NettyTransport}. {@link dev.swarmsim.raft.transport.TcpWiring}
 * provides real sockets and TLS. {@link dev.swarmsim.raft.transport.Switchboard} and {@code
 * PeerLink} hold the connection logic, independent of Netty. The transport does not retransmit lost
 * messages; Raft does.
 *
 * <p>Supported API: {@code LinkConfig}, {@code NettyTransport}, {@code TcpWiring}, {@code
 * TlsFiles}, {@code Wiring}. The other types are internal.
 */
package dev.swarmsim.raft.transport;
