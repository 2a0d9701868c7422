package dev.swarmsim.raft.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RealTime;
import dev.swarmsim.raft.host.LoopbackPorts;
import dev.swarmsim.raft.host.RaftServer;
import dev.swarmsim.raft.host.RaftServerOptions;
import dev.swarmsim.raft.host.Storage;
import dev.swarmsim.raft.kv.KeyValueMachine;
import dev.swarmsim.raft.session.SessionCommand;
import dev.swarmsim.raft.session.SessionMachine;
import dev.swarmsim.raft.transport.HostPort;
import dev.swarmsim.raft.transport.Wiring;
import io.netty.channel.ServerChannel;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The limits of the client port, against clients that hold on to what they get. */
@Timeout(RealTime.TIMEOUT_SECONDS)
class ClientPortTest {
  private static final int MAX_BYTES = 8 << 20;
  private static final int MAX_CONNECTIONS = 50;
  private static final ByteString SMALL = ByteString.copyFromUtf8("small");
  private static final ByteString LARGE = ByteString.copyFrom(new byte[256 << 10]);

  private final Member self =
      new Member(new MemberId(1), LoopbackPorts.freeAddress(), LoopbackPorts.freeAddress());
  private final SessionMachine sessions = new SessionMachine(new KeyValueMachine());
  private final AtomicInteger answered = new AtomicInteger();
  private final List<Socket> sockets = new ArrayList<>();
  private RaftServer server;
  private RaftService service;

  @BeforeEach
  void start() throws Exception {
    var options =
        RaftServerOptions.founder(
                self.id(), "test", Configuration.of(List.of(self)), new Storage.Memory())
            .maxClientBytes(MAX_BYTES)
            .maxClientConnections(MAX_CONNECTIONS);
    server = RaftServer.start(options.build(), sessions);
    service =
        RaftService.open(
            server,
            self.name(),
            query -> {
              if (query.equals(SMALL)) {
                return SMALL;
              }
              answered.incrementAndGet();
              return LARGE;
            });
    assertServes();
  }

  @AfterEach
  void close() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
    service.close();
    server.close();
  }

  @Test
  void clientThatClosesEndsItsSession() throws Exception {
    // A client that closes waits only a second for the response.
    while (server.read(sessions::openSessions).get() > 0) {
      assertFalse(Thread.interrupted(), "the session is still open");
    }
    assertEquals(0, server.read(sessions::cachedResultBytes).get());
  }

  @Test
  void clientThatDoesNotReadSlowsOnlyItself() throws Exception {
    byte[] query =
        new BinaryProtocol("test").encodeRequest(new ClientRequest.Query(ByteString.EMPTY));
    Socket deaf = connect();
    for (int i = 0; i < 1000; i++) {
      deaf.getOutputStream().write(query);
    }

    assertServes();

    // Its share of the port is 4 responses, and the kernel buffers a few MiB more.
    assertTrue(answered.get() < 200, answered + " responses");
    var responses = new DataInputStream(deaf.getInputStream());
    for (int i = 0; i < 1000; i++) {
      responses.skipNBytes(responses.readInt());
    }
  }

  @Test
  void manyLargeQueriesAtOnceAllSucceed() throws Exception {
    try (var client = client()) {
      var results =
          Stream.generate(() -> client.query(LARGE).thenApply(ByteString::size))
              .limit(500)
              .toList();

      for (var result : results) {
        assertEquals(LARGE.size(), result.get());
      }
    }
    assertEquals(500, answered.get());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 10})
  void largeQueriesAfterSmallOnesCloseNoConnectionAndRunOnce(int connections) throws Exception {
    var protocol = new BinaryProtocol("test");
    byte[] small = protocol.encodeRequest(new ClientRequest.Query(SMALL));
    byte[] large = protocol.encodeRequest(new ClientRequest.Query(ByteString.EMPTY));
    byte[] command =
        protocol.encodeRequest(
            new ClientRequest.Command(
                new SessionCommand.Alone(ByteString.copyFromUtf8("put a 2"))));
    for (int i = 0; i < connections; i++) {
      Socket socket = connect();
      writeRepeated(socket, 200, small);
      for (int j = 0; j < 200; j++) {
        assertEquals(ClientResponse.of(SMALL), read(socket));
      }
    }

    for (Socket socket : sockets) {
      writeRepeated(socket, 100, large, command);
    }

    for (Socket socket : sockets) {
      for (int i = 0; i < 100; i++) {
        assertEquals(ClientResponse.of(LARGE), read(socket));
        assertEquals(ClientResponse.of(ByteString.copyFromUtf8("ok")), read(socket));
      }
    }
    assertEquals(100 * connections, answered.get());
  }

  private static void writeRepeated(Socket socket, int times, byte[]... requests)
      throws IOException {
    var all = new ByteArrayOutputStream();
    for (int i = 0; i < times; i++) {
      Stream.of(requests).forEach(all::writeBytes);
    }
    all.writeTo(socket.getOutputStream());
  }

  private static ClientResponse read(Socket socket) throws IOException {
    var in = new DataInputStream(socket.getInputStream());
    return new BinaryProtocol("test").decodeResponse(in.readNBytes(in.readInt()));
  }

  @Test
  void incompleteRequestsLoseTheirConnectionsAtTheLimit() throws Exception {
    byte[] half = ByteBuffer.allocate(1 << 20).putInt(3 << 19).array();
    for (int i = 0; i < 20; i++) {
      try {
        connect().getOutputStream().write(half);
      } catch (IOException closedMeanwhile) {
        // The port may have chosen this one.
      }
    }

    assertServes();
    assertClosed(sockets.getFirst());
  }

  @Test
  void idleConnectionsMakeRoomForNewOnes() throws Exception {
    for (int i = 0; i < 3 * MAX_CONNECTIONS; i++) {
      connect();
    }

    assertServes();
    assertClosed(sockets.getFirst());
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void badBytesEndNoMember(long seed) throws Exception {
    var random = new SplittableRandom(seed);
    for (int i = 0; i < 40; i++) {
      var out = new DataOutputStream(connect().getOutputStream());
      byte[] bytes = new byte[random.nextInt(1, 2000)];
      random.nextBytes(bytes);
      // Half have a valid frame, so that the bytes reach the parser.
      out.writeInt(i % 2 == 0 ? bytes.length : random.nextInt());
      out.write(bytes);
    }

    assertServes();
    assertEquals(Optional.empty(), server.status().failure());
  }

  @Test
  void failedAcceptPausesThePortForAWhile() throws Exception {
    Wiring real = server.wiring();
    ServerChannel port = real.serverChannel().newChannel();
    var wiring =
        new Wiring(real.loop(), real.clientChannel(), () -> port, real.address(), real.allocator());
    service.close();
    service =
        RaftService.openWith(
            wiring,
            self.name(),
            new BinaryProtocol("test"),
            new RequestExecutor(server, query -> query)::execute);

    var accepts =
        real.loop()
            .submit(() -> {
              port.pipeline().fireExceptionCaught(new IOException("Too many open files"));
              return port.config().isAutoRead();
            });

    assertFalse(accepts.get());
    assertServes();
  }

  private void assertServes() throws Exception {
    try (var client = client()) {
      assertEquals("ok", client.submit(ByteString.copyFromUtf8("put a 1")).get().toStringUtf8());
    }
  }

  private static void assertClosed(Socket socket) {
    try {
      assertEquals(-1, socket.getInputStream().read());
    } catch (IOException reset) {
      // It was closed with unread bytes.
    }
  }

  private Socket connect() throws IOException {
    sockets.add(new Socket(InetAddress.getLoopbackAddress(), HostPort.parse(self.name()).port()));
    return sockets.getLast();
  }

  private RaftClient client() {
    return RaftClient.builder("test", List.of(self.name()))
        .timeout(RealTime.TIMEOUT)
        .attemptTimeout(RealTime.TIMEOUT)
        .build();
  }
}
