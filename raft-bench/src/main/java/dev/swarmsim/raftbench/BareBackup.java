package dev.swarmsim.raftbench;

import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * A backup of a {@link BarePrimary}: one thread that stores what has arrived, and acknowledges it.
 */
final class BareBackup implements MeasuredMember {
  private final ByteBuffer received = ByteBuffer.allocateDirect(4 << 20);
  private final ByteBuffer acknowledgement = ByteBuffer.allocateDirect(Long.BYTES);
  private final TrialSetup setup;
  private final Optional<RingLog> log;
  private long stored;

  BareBackup(TrialSetup setup) throws IOException {
    this.setup = setup;
    this.log =
        setup.synced() ? Optional.of(new RingLog(setup.directory("member"))) : Optional.empty();
    ServerSocketChannel port = SocketStreams.listen(setup.port(setup.index()));
    MemberThreads.repeat(
        "backup", () -> serve(port.accept().setOption(StandardSocketOptions.TCP_NODELAY, true)));
  }

  private void serve(SocketChannel socket) throws IOException {
    int size = setup.commandBytes();
    while (socket.read(received) >= 0) {
      int whole = received.position() / size * size;
      if (whole > 0) {
        if (log.isPresent()) {
          log.get().write(received.slice(0, whole));
          log.get().sync();
        }
        stored += whole;
        socket.write(acknowledgement.clear().putLong(0, stored));
        for (int at = 0; at < whole; at += size) {
          setup.state().apply(received.getLong(at), size);
        }
        received.flip().position(whole).compact();
      }
    }
  }

  @Override
  public boolean leads() {
    return false;
  }

  @Override
  public CompletionStage<?> propose(byte[] command) {
    throw new IllegalStateException("a backup never leads");
  }
}
