package dev.swarmsim.raft.transport;

import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.concurrent.Executor;

/** Resolves host names for bind and connect off the event loop, because DNS can take seconds. */
@Sharable
final class NameLookup extends ChannelOutboundHandlerAdapter {
  private final Executor executor;

  /** Creates a handler that runs lookups on the given executor. */
  NameLookup(Executor executor) {
    this.executor = executor;
  }

  @Override
  public void bind(ChannelHandlerContext context, SocketAddress local, ChannelPromise promise) {
    executor.execute(() -> {
      var _ = context.bind(lookedUp(local), promise);
    });
  }

  @Override
  public void connect(
      ChannelHandlerContext context,
      SocketAddress remote,
      SocketAddress local,
      ChannelPromise promise) {
    executor.execute(() -> {
      SocketAddress found = lookedUp(remote);
      // If the channel was closed meanwhile, its event loop may have shut down.
      if (context.channel().isOpen()) {
        var _ = context.connect(found, local, promise);
      }
    });
  }

  /** Resolves an address. An unknown host stays unresolved, and the channel reports the error. */
  private static SocketAddress lookedUp(SocketAddress address) {
    var name = (InetSocketAddress) address;
    return new InetSocketAddress(name.getHostString(), name.getPort());
  }
}
