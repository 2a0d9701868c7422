package dev.swarmsim.server.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.List;

/** Starts TLS on a connection whose first byte asks for it, and otherwise steps aside. */
final class OptionalTls extends ByteToMessageDecoder {
  /** The type of TLS's first record. No method of HTTP begins with it. */
  private static final byte HANDSHAKE = 22;

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    if (in.getByte(in.readerIndex()) == HANDSHAKE) {
      context.pipeline().replace(this, null, OwnCertificate.CONTEXT.newHandler(context.alloc()));
    } else {
      context.pipeline().remove(this);
    }
  }
}
