package dev.swarmsim.raft.large;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.swarmsim.raft.client.RaftClient;
import dev.swarmsim.raft.client.RaftClientException;
import dev.swarmsim.raft.client.wire.WireClientRequest;
import dev.swarmsim.raft.history.Recorder;
import dev.swarmsim.raft.history.Register;
import dev.swarmsim.raft.transport.HostPort;
import dev.swarmsim.raft.transport.TcpWiring;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** The clients of a {@link SoakRun}, each on its own thread until the load is closed. */
final class SoakLoad implements AutoCloseable {
  private static final int COMMAND_BYTES = 16 << 10;
  private static final int COMMANDS_PER_SECOND = (20 << 20) / COMMAND_BYTES;
  private static final int MAX_IN_FLIGHT = 1000;
  private static final int SECONDS_PER_CLIENT = 2;
  private static final int CHECKED_CLIENTS = 3;

  private interface Client {
    void run() throws InterruptedException;
  }

  final AtomicLong committedBytes = new AtomicLong();
  final AtomicLong failedCommands = new AtomicLong();
  final AtomicLong closedClients = new AtomicLong();
  final Recorder<Register.Call<Long>, Register.Answer<Long>> history =
      new Recorder<>(System::nanoTime);

  private final List<String> addresses;
  private final TcpWiring wiring = new TcpWiring();
  private final List<Thread> threads = new ArrayList<>();
  private final Semaphore inFlight = new Semaphore(MAX_IN_FLIGHT);
  private final AtomicLong values = new AtomicLong();
  private volatile boolean closed;

  SoakLoad(List<String> addresses) {
    this.addresses = addresses;
    threads.add(repeat(this::submitAndClose));
    for (int i = 1; i <= CHECKED_CLIENTS; i++) {
      int number = i;
      threads.add(repeat(() -> useRegisters(number)));
    }
    // These may block in a write until their member ends.
    addresses.forEach(address -> repeat(() -> neverRead(address)));
  }

  private Thread repeat(Client client) {
    return Thread.ofPlatform()
        .daemon()
        .start(() -> {
          try {
            while (!closed) {
              client.run();
            }
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        });
  }

  private RaftClient client() {
    return RaftClient.builder(LedgerProcess.CLUSTER, addresses).wiring(wiring.wiring()).build();
  }

  /**
   * One client submits at the full rate, and closes after its last result while the next begins.
   */
  private void submitAndClose() throws InterruptedException {
    RaftClient client = client();
    var results = new ArrayList<CompletableFuture<?>>();
    long startNanos = System.nanoTime();
    for (int i = 1; i <= SECONDS_PER_CLIENT * COMMANDS_PER_SECOND && !closed; i++) {
      inFlight.acquire();
      byte[] command = ByteBuffer.allocate(COMMAND_BYTES).putLong(values.incrementAndGet()).array();
      results.add(
          client
              .submit(UnsafeByteOperations.unsafeWrap(command))
              .whenComplete((_, failure) -> {
                inFlight.release();
                committedBytes.addAndGet(failure == null ? COMMAND_BYTES : 0);
                failedCommands.addAndGet(failure == null ? 0 : 1);
              }));
      if (i % 16 == 0) {
        TimeUnit.NANOSECONDS.sleep(
            startNanos + TimeUnit.SECONDS.toNanos(i) / COMMANDS_PER_SECOND - System.nanoTime());
      }
    }
    var _ =
        CompletableFuture.allOf(results.toArray(CompletableFuture<?>[]::new))
            .whenComplete((_, _) -> {
              client.close();
              closedClients.incrementAndGet();
            });
  }

  private void useRegisters(int number) throws InterruptedException {
    var random = new SplittableRandom(values.incrementAndGet());
    try (RaftClient client = client()) {
      for (int i = 0; i < 100 && !closed; i++) {
        byte register = (byte) random.nextInt(SoakProcess.REGISTERS);
        long value = values.incrementAndGet();
        boolean writes = random.nextBoolean();
        var call =
            history.calls(
                number,
                "register " + register,
                writes ? new Register.Write<>(value) : new Register.Read<>());
        try {
          if (writes) {
            client
                .submit(
                    ByteString.copyFrom(
                        ByteBuffer.allocate(SoakProcess.WRITE_BYTES)
                            .put(register)
                            .putLong(value)
                            .array()))
                .get();
            call.answered(new Register.Written<>());
          } else {
            call.answered(
                new Register.Holds<>(
                    Long.parseLong(
                        client
                            .query(ByteString.copyFrom(new byte[] {register}))
                            .get()
                            .toStringUtf8())));
          }
        } catch (ExecutionException e) {
          if (!(e.getCause() instanceof RaftClientException.OutcomeUnknown)) {
            call.hadNoEffect();
          }
        }
        TimeUnit.MILLISECONDS.sleep(100);
      }
    }
  }

  /** Asks for large responses for as long as the member takes requests. */
  private void neverRead(String address) throws InterruptedException {
    byte[] query =
        WireClientRequest.newBuilder()
            .setCluster(LedgerProcess.CLUSTER)
            .setQuery(ByteString.EMPTY)
            .build()
            .toByteArray();
    try (Socket socket = connect(address)) {
      var out = new DataOutputStream(socket.getOutputStream());
      while (!closed) {
        out.write(
            ByteBuffer.allocate(Integer.BYTES + query.length)
                .putInt(query.length)
                .put(query)
                .array());
        TimeUnit.MILLISECONDS.sleep(5);
      }
    } catch (IOException closedByTheMember) {
      TimeUnit.SECONDS.sleep(1);
    }
  }

  /** Opens connections to a member; every hundredth sends random bytes, and the others nothing. */
  static List<Socket> crowd(String address, int count) throws IOException {
    var random = new SplittableRandom(1);
    var sockets = new ArrayList<Socket>();
    for (int i = 0; i < count; i++) {
      sockets.add(connect(address));
      if (i % 100 == 0) {
        byte[] bytes = new byte[random.nextInt(1, 10_000)];
        random.nextBytes(bytes);
        sockets.getLast().getOutputStream().write(bytes);
      }
    }
    return sockets;
  }

  private static Socket connect(String address) throws IOException {
    return new Socket(InetAddress.getLoopbackAddress(), HostPort.parse(address).port());
  }

  @Override
  public void close() {
    closed = true;
    try {
      for (Thread thread : threads) {
        thread.join();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    inFlight.acquireUninterruptibly(MAX_IN_FLIGHT);
    wiring.close();
  }
}
