package dev.swarmsim.server.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/**
 * The unsent part of a streamed body. Thread-safe.
 *
 * <p>Netty copies what it is given, so it gets one slice at a time. A chunk that many connections
 * send therefore exists once, and one of a {@linkplain #addAll sequence} only when the client has
 * read those before it.
 */
final class SendQueue {
  private final Channel channel;
  private final int maxBufferedBytes;
  private final SendBudget budget;
  private final int sliceBytes;
  private final Function<ByteBuf, Object> framing;
  private final Queue<Part> parts = new ConcurrentLinkedQueue<>();
  private final AtomicLong bufferedBytes = new AtomicLong();
  private final AtomicBoolean ended = new AtomicBoolean();
  private final AtomicBoolean scheduled = new AtomicBoolean();
  private final ChannelFutureListener onClose = _ -> send();

  // The rest is confined to the connection's thread.
  private ByteBuf chunk = Unpooled.EMPTY_BUFFER;
  private Runnable releaseChunk = () -> {};
  private boolean writing;

  /** Chunks, and the action for when they are sent or dropped. */
  private record Part(Iterator<byte[]> chunks, Runnable done) {}

  /**
   * Creates the queue of one response.
   *
   * @param maxBufferedBytes the connection is closed if more waits
   * @param framing makes a message of a slice
   */
  SendQueue(
      Channel channel,
      int maxBufferedBytes,
      SendBudget budget,
      int sliceBytes,
      Function<ByteBuf, Object> framing) {
    this.channel = channel;
    this.maxBufferedBytes = maxBufferedBytes;
    this.budget = budget;
    this.sliceBytes = sliceBytes;
    this.framing = framing;
    var _ = channel.closeFuture().addListener(onClose);
  }

  void add(byte[] bytes) {
    if (bytes.length == 0 || ended.get()) {
      return;
    } else if (bufferedBytes.addAndGet(bytes.length) > maxBufferedBytes) {
      abort();
      return;
    }
    Runnable release = budget.hold(channel, bytes, bytes.length);
    enqueue(
        new Part(
            List.of(bytes).iterator(),
            () -> {
              bufferedBytes.addAndGet(-bytes.length);
              release.run();
            }));
  }

  /** Adds chunks that are computed as the client reads. */
  void addAll(Iterable<byte[]> chunks) {
    if (!ended.get()) {
      enqueue(new Part(chunks.iterator(), () -> {}));
    }
  }

  /** Ends the body with a message after all chunks. */
  void end(Object last, ChannelFutureListener written) {
    if (ended.compareAndSet(false, true)) {
      enqueue(
          new Part(
              Collections.emptyIterator(),
              () -> {
                var ignored = channel.closeFuture().removeListener(onClose);
                var _ = channel.writeAndFlush(last).addListener(written);
              }));
    }
  }

  void abort() {
    ended.set(true);
    var _ = channel.close();
  }

  private void enqueue(Part part) {
    parts.add(part);
    if (channel.eventLoop().inEventLoop()) {
      send();
    } else if (scheduled.compareAndSet(false, true)) {
      try {
        channel
            .eventLoop()
            .execute(() -> {
              scheduled.set(false);
              send();
            });
      } catch (RejectedExecutionException serverClosed) {
        ended.set(true);
      }
    }
  }

  /** Writes until the socket is full, or drops everything if the connection is closed. */
  private void send() {
    while (!writing && advance()) {
      ByteBuf slice = chunk.readRetainedSlice(Math.min(sliceBytes, chunk.readableBytes()));
      int bytes = slice.readableBytes();
      writing = true;
      ChannelFuture write = channel.writeAndFlush(framing.apply(slice));
      writing = !write.isDone();
      if (writing) {
        Runnable release = budget.hold(channel, write, bytes);
        var _ =
            write.addListener(_ -> {
              release.run();
              writing = false;
              send();
            });
      }
    }
  }

  /** Moves on to a chunk that has unsent bytes, and returns whether there is one. */
  private boolean advance() {
    while (!chunk.isReadable() || !channel.isActive()) {
      releaseChunk.run();
      chunk = Unpooled.EMPTY_BUFFER;
      Part part = parts.peek();
      if (part == null) {
        return false;
      } else if (channel.isActive() && part.chunks().hasNext()) {
        byte[] next = part.chunks().next();
        chunk = Unpooled.wrappedBuffer(next);
        releaseChunk = budget.hold(channel, next, next.length);
      } else {
        parts.remove().done().run();
      }
    }
    return true;
  }
}
