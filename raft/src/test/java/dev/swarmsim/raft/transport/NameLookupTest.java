package dev.swarmsim.raft.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class NameLookupTest {
  private static final SocketAddress NAME = InetSocketAddress.createUnresolved("127.0.0.1", 7);

  private final Queue<Runnable> elsewhere = new ArrayDeque<>();
  private final List<SocketAddress> connected = new ArrayList<>();
  private final EmbeddedChannel channel =
      new EmbeddedChannel(new Socket(), new NameLookup(elsewhere::add));

  /** Where a real channel would connect. */
  private final class Socket extends ChannelOutboundHandlerAdapter {
    @Override
    public void connect(
        ChannelHandlerContext context,
        SocketAddress remote,
        SocketAddress local,
        ChannelPromise promise) {
      connected.add(remote);
      promise.setSuccess();
    }
  }

  @Test
  void channelConnectsAfterItsPeersNameIsResolvedAsynchronously() {
    var connecting = channel.connect(NAME);
    assertEquals(List.of(), connected);

    elsewhere.remove().run();

    assertEquals(List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 7)), connected);
    assertTrue(connecting.isSuccess());
  }

  @Test
  void channelThatIsClosedMeanwhileStaysClosed() {
    var _ = channel.connect(NAME);

    channel.close().syncUninterruptibly();
    elsewhere.remove().run();

    assertEquals(List.of(), connected);
  }

  @Test
  void eventLoopResolvesNoNames() {
    try (var tcp = new TcpWiring()) {
      var address = (InetSocketAddress) tcp.wiring().address().apply("localhost:7");

      assertTrue(address.isUnresolved());
    }
  }
}
