package dev.swarmsim.raftbench;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/**
 * Not Raft: a fixed primary that streams commands to two {@link BareBackup}s, and completes each
 * when two of the three have it. It has no elections, framing, checksums or repair, keeps no
 * command, and overwrites its log.
 *
 * <p>A command is copied once, into a ring outside the heap, from which sockets and log are
 * written. One thread serves both sockets and never waits for a batch; another writes the log.
 */
final class BarePrimary implements MeasuredMember {
  /** Also the most by which the slower backup lags. */
  private static final int RING_BYTES = 16 << 20;

  private final int commandBytes;
  private final CommandDigest state;
  private final ByteBuffer ring;
  private final CompletableFuture<?>[] results;
  private final Selector selector = Selector.open();
  private final List<Backup> backups = new ArrayList<>();
  private final AtomicBoolean selecting = new AtomicBoolean();

  // Positions in the stream of all commands, in bytes.
  private volatile long proposed;
  private volatile long logged;
  private volatile long freed;
  private long committed;

  private volatile Thread logThread;

  BarePrimary(TrialSetup setup) throws IOException, InterruptedException {
    commandBytes = setup.commandBytes();
    state = setup.state();
    results = new CompletableFuture<?>[RING_BYTES / commandBytes];
    ring = ByteBuffer.allocateDirect(results.length * commandBytes);
    for (int backup = 1; backup < MEMBERS; backup++) {
      backups.add(new Backup(SocketStreams.connect(setup.port(backup))));
    }
    if (setup.synced()) {
      var log = new RingLog(setup.directory("member"));
      MemberThreads.repeat("log", () -> writeLog(log));
    } else {
      logged = Long.MAX_VALUE;
    }
    MemberThreads.repeat("network", this::serve);
  }

  @Override
  public boolean leads() {
    return true;
  }

  @Override
  public CompletionStage<?> propose(byte[] command) {
    long at = proposed;
    while (at + commandBytes - freed > ring.capacity()) {
      LockSupport.parkNanos(50_000);
    }
    var result = new CompletableFuture<Void>();
    int offset = (int) (at % ring.capacity());
    results[offset / commandBytes] = result;
    ring.put(offset, command);
    proposed = at + commandBytes;
    wakeNetwork();
    if (logged == at) {
      LockSupport.unpark(logThread);
    }
    return result;
  }

  private void wakeNetwork() {
    if (selecting.get() && selecting.compareAndSet(true, false)) {
      selector.wakeup();
    }
  }

  /** Returns the commands from a position on, as far as they are adjacent in the ring. */
  private ByteBuffer slice(long from, long to) {
    int offset = (int) (from % ring.capacity());
    return ring.slice(offset, (int) Math.min(to - from, ring.capacity() - offset));
  }

  private void writeLog(RingLog log) throws IOException {
    logThread = Thread.currentThread();
    long end = proposed;
    if (end == logged) {
      LockSupport.park();
      return;
    }
    for (long at = logged; at < end; ) {
      at += log.write(slice(at, end));
    }
    log.sync();
    logged = end;
    wakeNetwork();
  }

  private void serve() throws IOException {
    long seenProposed = proposed;
    long seenLogged = logged;
    for (Backup backup : backups) {
      backup.send(seenProposed);
    }
    long slower = Math.min(backups.getFirst().stored, backups.getLast().stored);
    long faster = Math.max(backups.getFirst().stored, backups.getLast().stored);
    for (long median = Math.clamp(seenLogged, slower, faster);
        committed < median;
        committed += commandBytes) {
      int offset = (int) (committed % ring.capacity());
      state.apply(ring.getLong(offset), commandBytes);
      results[offset / commandBytes].complete(null);
    }
    freed = Math.min(seenLogged, slower);
    selecting.set(true);
    if (proposed == seenProposed && logged == seenLogged) {
      selector.select();
    } else {
      selector.selectNow();
    }
    selecting.set(false);
    for (SelectionKey key : selector.selectedKeys()) {
      ((Backup) key.attachment()).receive();
    }
    selector.selectedKeys().clear();
  }

  private final class Backup {
    private final SocketChannel socket;
    private final SelectionKey key;
    private final ByteBuffer acknowledgements = ByteBuffer.allocateDirect(4096);
    private long sent;
    private long stored;

    Backup(SocketChannel socket) throws IOException {
      this.socket = socket;
      this.key = socket.configureBlocking(false).register(selector, SelectionKey.OP_READ, this);
    }

    void send(long end) throws IOException {
      if (sent < end) {
        sent += socket.write(slice(sent, end));
      }
      key.interestOps(
          sent < end ? SelectionKey.OP_READ | SelectionKey.OP_WRITE : SelectionKey.OP_READ);
    }

    void receive() throws IOException {
      if (key.isReadable() && socket.read(acknowledgements) < 0) {
        throw new EOFException("a backup has ended");
      }
      for (acknowledgements.flip(); acknowledgements.remaining() >= Long.BYTES; ) {
        stored = acknowledgements.getLong();
      }
      acknowledgements.compact();
    }
  }
}
