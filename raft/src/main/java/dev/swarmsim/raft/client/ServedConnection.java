package dev.swarmsim.raft.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.TooLongFrameException;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;

/**
 * A client's connection to a {@link RaftService}. It executes requests while its share of the
 * {@link ConnectionBudget} lasts, and stops reading while any wait. Confined to the event loop.
 *
 * <p>The size of a response is unknown until it exists, so a request counts as much as the recent
 * responses. To learn that size, a connection begins with few requests at a time. If the estimate
 * was too low, the queries that find the share used up are postponed.
 */
final class ServedConnection {
  private static final int FIRST_WINDOW = 8;
  private static final int MAX_WINDOW = 1024;

  /** Counted for the objects of a request that is executed, and of any other message. */
  private static final int CALL_BYTES = 512;

  private static final int MESSAGE_BYTES = 32;

  /** The estimate of a response falls by this fraction with each smaller one. */
  private static final int DECAY = 16;

  /** A request that is executed, or whose response waits for earlier ones. */
  private static final class Call {
    private final long number;
    private byte[] response;

    /** The request, only while the call is postponed. */
    private Optional<byte[]> frame = Optional.empty();

    Call(long number) {
      this.number = number;
    }
  }

  private final Channel channel;
  private final ClientProtocol protocol;
  private final CallExecutor<byte[]> executor;
  private final ConnectionBudget budget;

  /** Requests that wait; empty for one that was too long. */
  private final ArrayDeque<Optional<byte[]>> frames = new ArrayDeque<>(0);

  private final ArrayDeque<Call> calls = new ArrayDeque<>(0);
  private final PriorityQueue<Call> postponed =
      new PriorityQueue<>(1, Comparator.comparingLong(call -> call.number));
  private long lastCall;
  private int window = FIRST_WINDOW;
  private long responseEstimate;
  private long executingBytes;
  private long responseBytes;

  /** Responses that the channel has not written yet. */
  private int writing;

  /** No less than the bytes of an incomplete request in the decoder. */
  private long partialBytes;

  /** All that the budget counts as held: waiting requests, an incomplete one, and responses. */
  private long heldBytes;

  private long framesRead;
  private long frameBytesRead;
  private boolean advancing;
  private boolean closed;

  /** Serves a channel that is not registered yet. */
  ServedConnection(
      Channel channel,
      ClientProtocol protocol,
      CallExecutor<byte[]> executor,
      ConnectionBudget budget) {
    this.channel = channel;
    this.protocol = protocol;
    this.executor = executor;
    this.budget = budget;
    channel
        .pipeline()
        .addLast(new Bytes(), protocol.newFrameDecoder(protocol.maxRequestBytes()), new Frames());
    channel.closeFuture().addListener(_ -> release());
  }

  boolean holdsBytes() {
    return heldBytes > 0;
  }

  void close() {
    release();
    var _ = channel.close();
  }

  private void release() {
    hold(-heldBytes);
    closed = true;
    frames.clear();
    calls.clear();
    postponed.clear();
    budget.closed(this);
  }

  private void hold(long bytes) {
    if (!closed) {
      heldBytes += bytes;
      budget.hold(bytes);
    }
  }

  private long counted(long bytes) {
    return Math.min(bytes, budget.maxCountedBytes());
  }

  private long counted(Optional<byte[]> frame) {
    return counted((long) MESSAGE_BYTES + (frame.isPresent() ? frame.get().length : 0));
  }

  /** Executes the requests that may begin, and reads on if none is left. */
  void advance() {
    if (advancing || closed) {
      return;
    }
    advancing = true;
    try {
      while (!postponed.isEmpty()
          && mayRespond(postponed.peek(), executingBytes)
          && budget.mayExecute(this)) {
        Call call = postponed.remove();
        execute(call, call.frame);
      }
      while (postponed.isEmpty() && !frames.isEmpty() && hasRoom() && budget.mayExecute(this)) {
        calls.add(new Call(++lastCall));
        execute(calls.getLast(), frames.removeFirst());
      }
    } finally {
      advancing = false;
    }
    if (!closed) {
      channel.config().setAutoRead(frames.isEmpty());
    }
  }

  private boolean hasRoom() {
    return calls.size() < window && executingBytes + responseBytes < budget.shareBytes();
  }

  /**
   * The responses to later calls cannot be sent before the first one, which must not wait for them.
   */
  private boolean mayRespond(Call call, long expectedBytes) {
    return responseBytes + expectedBytes < budget.responseShareBytes()
        || (writing == 0 && call.equals(calls.peekFirst()));
  }

  /** Returns whether a query may run now, and otherwise marks it as postponed. */
  private boolean admitQuery(Call call, byte[] frame) {
    boolean overtakes = !postponed.isEmpty() && postponed.peek().number < call.number;
    if (closed || overtakes || !mayRespond(call, 0)) {
      call.frame = Optional.of(frame);
    }
    return call.frame.isEmpty();
  }

  private void execute(Call call, Optional<byte[]> frame) {
    hold(-counted(frame));
    long bytes = CALL_BYTES + Math.max(counted(frame), responseEstimate);
    call.frame = Optional.empty();
    CompletableFuture<ClientResponse> response =
        frame
            .map(request -> executor.execute(request, () -> admitQuery(call, request)))
            .orElseGet(() ->
                CompletableFuture.completedFuture(new ClientResponse.Invalid(protocol.tooLong())));
    executingBytes += bytes;
    budget.executing(bytes);
    var _ =
        response.whenComplete((done, failure) -> {
          executingBytes -= bytes;
          if (failure != null) {
            close();
          } else if (!closed && call.frame.isPresent()) {
            postponed.add(call);
            hold(counted(call.frame));
          } else if (!closed) {
            respond(call, protocol.encodeResponse(done));
          }
          budget.executed(bytes);
          advance();
        });
  }

  private void respond(Call call, byte[] response) {
    long bytes = counted((long) MESSAGE_BYTES + response.length);
    call.response = response;
    window = Math.min(MAX_WINDOW, window + 1);
    responseEstimate = Math.max(bytes, responseEstimate - responseEstimate / DECAY);
    responseBytes += bytes;
    hold(bytes);
    while (!calls.isEmpty() && calls.getFirst().response != null) {
      write(calls.removeFirst().response);
    }
    channel.flush();
    budget.enforce();
  }

  private void write(byte[] response) {
    long bytes = counted((long) MESSAGE_BYTES + response.length);
    writing++;
    channel
        .write(Unpooled.wrappedBuffer(response))
        .addListener(written -> {
          if (!written.isSuccess()) {
            close();
          }
          writing--;
          responseBytes -= bytes;
          hold(-bytes);
          budget.active(this);
          advance();
        });
  }

  /** Counts the bytes on their way into the decoder. */
  private final class Bytes extends ChannelInboundHandlerAdapter {
    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      int read = ((ByteBuf) message).readableBytes();
      long before = partialBytes;
      long framesBefore = framesRead;
      long bytesBefore = frameBytesRead;
      budget.active(ServedConnection.this);
      context.fireChannelRead(message);
      // What follows a complete frame has come in this read.
      long rest = before + read - (frameBytesRead - bytesBefore);
      partialBytes =
          Math.clamp(rest, 0, framesRead > framesBefore ? read : protocol.maxRequestBytes());
      hold(counted(partialBytes) - counted(before));
      budget.enforce();
    }
  }

  private final class Frames extends SimpleChannelInboundHandler<ByteBuf> {
    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuf frame) {
      frameBytesRead += frame.readableBytes();
      add(Optional.of(ByteBufUtil.getBytes(frame)));
    }

    private void add(Optional<byte[]> frame) {
      framesRead++;
      if (!closed) {
        frames.add(frame);
        hold(counted(frame));
        advance();
      }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      if (cause instanceof TooLongFrameException) {
        add(Optional.empty());
      } else {
        // The connection is broken, so no error can be sent.
        close();
      }
    }
  }
}
