package dev.swarmsim.raft.large;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RaftConfig;
import dev.swarmsim.raft.client.RaftService;
import dev.swarmsim.raft.host.RaftServer;
import dev.swarmsim.raft.host.RaftServerOptions;
import dev.swarmsim.raft.host.RaftStatus;
import dev.swarmsim.raft.host.SnapshotWriter;
import dev.swarmsim.raft.host.Storage;
import dev.swarmsim.raft.host.StreamingStateMachine;
import dev.swarmsim.raft.session.SessionMachine;
import io.netty.buffer.PooledByteBufAllocator;
import java.io.BufferedReader;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.zip.CRC32C;

/**
 * A member of a {@link SoakRun}. It prints its log and its live memory, and takes orders from its
 * standard input.
 *
 * <p>Its state is a few registers and a checksum of all commands. Its snapshots also have ballast
 * of any size, which is computed when it is written and verified when it is restored.
 */
final class SoakProcess implements StreamingStateMachine {
  static final int REGISTERS = 5;

  /** A command that sets a register has its number and a value. Any other is only checksummed. */
  static final int WRITE_BYTES = 1 + Long.BYTES;

  private static final int BLOCK_BYTES = 256 << 10;
  private static final int RESULT_BYTES = 4096;
  private static final int LARGE_RESPONSE_BYTES = 256 << 10;

  private final long ballastBytes;

  /** The registers, and then the checksum. */
  private final long[] state = new long[REGISTERS + 1];

  private volatile boolean stalled;

  private SoakProcess(long ballastBytes) {
    this.ballastBytes = ballastBytes;
  }

  /** Takes the id, the directory, the bytes of ballast, and PEER/CLIENT for each member. */
  public static void main(String[] arguments) throws IOException {
    var members = new ArrayList<Member>();
    for (String both : List.of(arguments).subList(3, 3 + LedgerProcess.FOUNDERS)) {
      String[] addresses = both.split("/", 2);
      members.add(new Member(new MemberId(members.size() + 1), addresses[0], addresses[1]));
    }
    Member self = members.get(Integer.parseInt(arguments[0]) - 1);
    var machine = new SoakProcess(Long.parseLong(arguments[2]));
    var options =
        RaftServerOptions.founder(
                self.id(),
                LedgerProcess.CLUSTER,
                Configuration.of(members),
                new Storage.Files(Path.of(arguments[1])))
            // A transfer sends one chunk in each round trip, which is long on a busy machine.
            .raft(RaftConfig.local().but().snapshotChunkBytes(3 << 20).build())
            .snapshotEveryEntries(Integer.MAX_VALUE)
            .snapshotEveryBytes(machine.ballastBytes / 2)
            .maxLogBytes(Math.max(3 * machine.ballastBytes, 3L << 30))
            .snapshotBytesPerSecond(50L << 20);
    var sessions = new SessionMachine(machine);
    var orders = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    try (var server = RaftServer.start(options.build(), sessions)) {
      RaftService service = RaftService.open(server, self.name(), machine::query);
      for (String order = orders.readLine(); order != null; order = orders.readLine()) {
        CompletableFuture<?> done = CompletableFuture.completedFuture(order);
        switch (order) {
          case "stall", "resume" -> machine.stalled = order.equals("stall");
          case "measure" -> printMemory(server.status());
          case "state" ->
              done =
                  server
                      .read(() -> Arrays.toString(machine.state))
                      .thenAccept(text -> System.out.println("state " + text));
          default -> throw new IllegalArgumentException("unknown order " + order);
        }
        System.out.println(
            done.handle((_, failure) -> "order " + (failure == null ? "done" : "failed")).join());
      }
      service.close();
    }
  }

  private static void printMemory(RaftStatus status) {
    System.gc();
    long heap = Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    long direct = PooledByteBufAllocator.DEFAULT.metric().usedDirectMemory();
    // In one write, because the log shares the pipe.
    System.out.println(
        "memory " + (heap >> 20) + " " + (direct >> 20) + " " + status.appliedIndex());
  }

  /** Reads a register; an empty query gets a large response. */
  private ByteString query(ByteString query) {
    return query.isEmpty()
        ? ByteString.copyFrom(new byte[LARGE_RESPONSE_BYTES])
        : ByteString.copyFromUtf8(Long.toString(state[query.byteAt(0)]));
  }

  @Override
  public ByteString apply(long index, ByteString command) {
    var crc = new CRC32C();
    crc.update(command.asReadOnlyByteBuffer());
    state[REGISTERS] = 31 * state[REGISTERS] + crc.getValue();
    if (command.size() == WRITE_BYTES) {
      ByteBuffer write = command.asReadOnlyByteBuffer();
      int register = write.get();
      state[register] = write.getLong();
    }
    return ByteString.copyFrom(new byte[RESULT_BYTES]);
  }

  @Override
  public SnapshotWriter captureSnapshot() {
    long[] captured = state.clone();
    return stream -> {
      while (stalled) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
      }
      var out = new DataOutputStream(stream);
      for (long value : captured) {
        out.writeLong(value);
      }
      var block = ByteBuffer.allocate(BLOCK_BYTES);
      for (long at = 0; at < ballastBytes; at += BLOCK_BYTES) {
        out.write(block.putLong(0, at).array());
      }
    };
  }

  @Override
  public void restoreSnapshot(InputStream stream) throws IOException {
    var in = new DataInputStream(stream);
    for (int i = 0; i < state.length; i++) {
      state[i] = in.readLong();
    }
    var block = ByteBuffer.allocate(BLOCK_BYTES);
    for (long at = 0; at < ballastBytes; at += BLOCK_BYTES) {
      in.readFully(block.array());
      if (block.getLong(0) != at) {
        throw new IOException("the snapshot has a wrong block at byte " + at);
      }
    }
  }
}
