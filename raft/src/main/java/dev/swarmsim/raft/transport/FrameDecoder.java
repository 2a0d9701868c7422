package dev.swarmsim.raft.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.DecoderException;
import java.util.List;

/** Splits the byte stream into frames. Discards all input after an invalid frame. */
final class FrameDecoder<M> extends ByteToMessageDecoder {
  private static final int LARGE_READ_BYTES = 32 << 10;

  private final FrameFormat<M> format;
  private final int maxBytes;
  private boolean broken;

  FrameDecoder(FrameFormat<M> format, int maxBytes) {
    this.format = format;
    this.maxBytes = maxBytes;
    // Large reads are linked instead of copied. Small ones would each hold a whole buffer.
    setCumulator((allocator, earlier, read) ->
        (read.readableBytes() >= LARGE_READ_BYTES ? COMPOSITE_CUMULATOR : MERGE_CUMULATOR)
            .cumulate(allocator, earlier, read));
  }

  /** Most reads hold exactly one frame, which needs none of the superclass's buffering. */
  @Override
  public void channelRead(ChannelHandlerContext context, Object message) throws Exception {
    if (!broken && message instanceof ByteBuf in && isOneFrame(in) && actualReadableBytes() == 0) {
      Frame<M> frame;
      try {
        frame = decodeBody(in.skipBytes(Integer.BYTES));
      } catch (RuntimeException invalid) {
        throw new DecoderException(invalid);
      } finally {
        in.release();
      }
      context.fireChannelRead(frame);
    } else {
      super.channelRead(context, message);
    }
  }

  private boolean isOneFrame(ByteBuf in) {
    int length = in.readableBytes() - Integer.BYTES;
    return length >= 1 && length <= maxBytes && in.getInt(in.readerIndex()) == length;
  }

  private Frame<M> decodeBody(ByteBuf body) {
    broken = true;
    Frame<M> frame = format.decode(body);
    broken = false;
    return frame;
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    if (broken) {
      in.skipBytes(in.readableBytes());
      return;
    }
    if (in.readableBytes() < Integer.BYTES) {
      return;
    }
    int length = in.getInt(in.readerIndex());
    if (length < 1 || length > maxBytes) {
      broken = true;
      throw new CorruptFrameException(
          "a frame of %d bytes; frames have 1 to %d bytes".formatted(length, maxBytes));
    }
    if (in.readableBytes() - Integer.BYTES < length) {
      return;
    }
    in.skipBytes(Integer.BYTES);
    out.add(decodeBody(in.readSlice(length)));
  }
}
