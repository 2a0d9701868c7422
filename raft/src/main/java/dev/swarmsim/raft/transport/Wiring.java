package dev.swarmsim.raft.transport;

import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.EventLoop;
import io.netty.channel.ServerChannel;
import java.net.SocketAddress;
import java.util.function.Function;

/**
 * Network environment of a {@link NettyTransport}: the only difference between TCP and the
 * simulated network.
 *
 * @param loop event loop that runs the transport
 * @param clientChannel creates outgoing channels
 * @param serverChannel creates listening channels
 * @param address converts a peer's name to an address, or throws {@link IllegalArgumentException}
 * @param allocator buffer allocator
 */
public record Wiring(
    EventLoop loop,
    ChannelFactory<? extends Channel> clientChannel,
    ChannelFactory<? extends ServerChannel> serverChannel,
    Function<String, SocketAddress> address,
    ByteBufAllocator allocator) {}
