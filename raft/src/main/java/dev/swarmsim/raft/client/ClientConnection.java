package dev.swarmsim.raft.client;

import dev.swarmsim.raft.transport.ConnectionFailures;
import dev.swarmsim.raft.transport.Wiring;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import java.io.EOFException;
import java.net.SocketAddress;

/** A client's connection to one member. Confined to the event loop. */
final class ClientConnection extends SimpleChannelInboundHandler<ByteBuf> {
  private static final int MAX_RESPONSE_BYTES = 1 << 30;

  /** Receives the events of a connection, also after it was closed. */
  interface Listener {
    void connected(ClientConnection connection);

    void responded(ClientConnection connection, ClientResponse response);

    /** May be called more than once: TLS reports its error after the connection has closed. */
    void lost(ClientConnection connection, Throwable cause);
  }

  private final String address;
  private final Wiring wiring;
  private final ClientProtocol protocol;
  private final Listener listener;
  private final Channel channel;

  ClientConnection(String address, Wiring wiring, ClientProtocol protocol, Listener listener) {
    this.address = address;
    this.wiring = wiring;
    this.protocol = protocol;
    this.listener = listener;
    this.channel = wiring.clientChannel().newChannel();
  }

  String address() {
    return address;
  }

  void connect() {
    channel.config().setAllocator(wiring.allocator()).setConnectTimeoutMillis(0);
    channel.pipeline().addLast(protocol.newFrameDecoder(MAX_RESPONSE_BYTES), this);
    SocketAddress remote = wiring.address().apply(address);
    wiring
        .loop()
        .register(channel)
        .addListener(_ ->
            channel
                .connect(remote)
                .addListener(attempt -> {
                  if (!attempt.isSuccess()) {
                    listener.lost(this, attempt.cause());
                  }
                }));
  }

  boolean isConnected() {
    return channel.isActive();
  }

  void send(byte[] frame) {
    var _ = channel.writeAndFlush(Unpooled.wrappedBuffer(frame));
  }

  void close() {
    var _ = channel.close();
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    listener.connected(this);
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, ByteBuf frame) {
    listener.responded(this, protocol.decodeResponse(ByteBufUtil.getBytes(frame)));
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    listener.lost(this, new EOFException("the member closed the connection"));
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    listener.lost(this, ConnectionFailures.cause(cause));
  }
}
