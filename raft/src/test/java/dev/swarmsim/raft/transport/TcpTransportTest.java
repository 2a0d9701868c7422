package dev.swarmsim.raft.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.raft.RealTime;
import dev.swarmsim.raft.host.LoopbackPorts;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests the transport over real sockets, with every available event loop. Waits end on their
 * condition, and have generous timeouts.
 */
@ParameterizedClass
@MethodSource("ways")
class TcpTransportTest {
  private final Sockets sockets;
  private final TcpWiring tcp;
  private final Recorder failures = new Recorder();

  TcpTransportTest(Sockets sockets) {
    this.sockets = sockets;
    this.tcp = new TcpWiring(sockets, Optional.empty());
  }

  static List<Sockets> ways() {
    return Sockets.all();
  }

  @AfterEach
  void stop() {
    tcp.close();
  }

  @Test
  void messagesArriveInOrderAndRepliesReturn() throws Exception {
    Node a = open(LoopbackPorts.freeAddress(), "c");
    Node b = open(LoopbackPorts.freeAddress(), "c");

    for (int i = 0; i < 1000; i++) {
      a.transport.send(b.address, "m" + i);
    }

    b.recorder.await("reachable " + a.address);
    for (int i = 0; i < 1000; i++) {
      assertEquals("m" + i, b.recorder.next());
    }
    b.transport.send(a.address, "answer");
    assertEquals("reachable " + b.address, a.recorder.next());
    assertEquals("answer", a.recorder.next());
  }

  @Test
  void peerThatRestartsIsFoundAgain() throws Exception {
    Node a = open(LoopbackPorts.freeAddress(), "c");
    Node b = open(LoopbackPorts.freeAddress(), "c");
    a.transport.send(b.address, "one");
    b.recorder.await("one");

    b.transport.close();
    a.recorder.await("unreachable " + b.address);
    Node reborn = open(b.address, "c");

    sendUntil(a, reborn, "two");
  }

  @Test
  void closedTransportReleasesItsPort() throws Exception {
    String address = LoopbackPorts.freeAddress();
    for (int incarnation = 0; incarnation < 500; incarnation++) {
      try (var shortLived = new TcpWiring(sockets, Optional.empty())) {
        var transport =
            new NettyTransport<>(
                shortLived.wiring(),
                NettyTransport.Settings.of(address, "c"),
                new TextCodec(),
                new Recorder(),
                _ -> {});

        assertTrue(transport.listen().await().isSuccess(), "taken after " + incarnation + " lives");
      }
    }
  }

  @Test
  void nodeOfAnotherClusterIsRejectedWithTheReason() throws Exception {
    Node a = open(LoopbackPorts.freeAddress(), "red");
    Node b = open(LoopbackPorts.freeAddress(), "blue");

    a.transport.send(b.address, "hello?");

    a.recorder.await("unreachable " + b.address);
    assertEquals(
        Optional.of(
            "rejected the connection: "
                + b.address
                + " belongs to cluster \"blue\", the other side to \"red\""),
        onLoop(a, () -> a.transport.lastError(b.address)));
    assertTrue(b.recorder.all().isEmpty());
  }

  @Test
  void messageThatIsTooLongIsRejectedBeforeItIsSent() throws Exception {
    Node a = open(LoopbackPorts.freeAddress(), "c");
    Node b = open(LoopbackPorts.freeAddress(), "c");
    a.transport.send(b.address, "x".repeat(5 << 20));
    a.transport.send(b.address, "short");

    b.recorder.await("short");
    assertEquals(
        "a message of 5242881 bytes does not fit into a frame of at most 4194304 bytes;"
            + " send it in pieces",
        failures.next());
  }

  @Test
  void frameThatIsTooLongIsRejectedByTheReader() throws Exception {
    Node a = open(LoopbackPorts.freeAddress(), "c");
    HostPort at = HostPort.parse(a.address);

    try (var socket = new Socket(at.host(), at.port())) {
      socket.setSoTimeout(RealTime.TIMEOUT_MILLIS);
      socket.getOutputStream().write(new byte[] {0x7F, 0, 0, 0});
      byte[] reply = socket.getInputStream().readAllBytes();

      assertEquals(
          "a frame of 2130706432 bytes; frames have 1 to 4194304 bytes",
          new String(reply, 7, reply.length - 7, StandardCharsets.UTF_8));
    }
  }

  @Test
  void slowPeerDoesNotHoldUpAnother() throws Exception {
    Node a = open(LoopbackPorts.freeAddress(), "c");
    Node quick = open(LoopbackPorts.freeAddress(), "c");
    try (var deaf = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String slow = "127.0.0.1:" + deaf.getLocalPort();
      a.transport.send(slow, "?");
      try (Socket accepted = deaf.accept()) {
        accepted.setReceiveBufferSize(4096);
        greet(accepted, slow);
        a.recorder.await("reachable " + slow);
        String bulk = "x".repeat(1 << 20);
        for (int i = 0; i < 64; i++) {
          a.transport.send(slow, bulk);
        }

        a.transport.send(quick.address, "quick");

        quick.recorder.await("quick");
        assertTrue(onLoop(a, () -> a.transport.counters().droppedBySlowPeer()) > 0);
      }
    }
  }

  @Test
  void epollIsUsedIfAvailableAndOtherwiseTheJdkSelector() {
    boolean library =
        Sockets.class
                .getClassLoader()
                .getResource("META-INF/native/libnetty_transport_native_epoll_x86_64.so")
            != null;
    try (var best = new TcpWiring()) {
      assertEquals(library ? "epoll" : "nio", best.sockets());
    }
  }

  @Test
  void listenFailsOnAPortInUse() throws Exception {
    Node a = open(LoopbackPorts.freeAddress(), "c");
    var second =
        new NettyTransport<>(
            tcp.wiring(),
            NettyTransport.Settings.of(a.address, "c"),
            new TextCodec(),
            new Recorder(),
            _ -> {});

    assertTrue(second.listen().await().cause() instanceof IOException);
    second.close();
  }

  /** Sends the hello of the node at that address. */
  private static void greet(Socket socket, String address) throws IOException {
    var bytes = Unpooled.buffer().writeInt(0);
    new FrameFormat<>(new TextCodec())
        .encode(new Frame.Hello<>(Frame.Hello.VERSION, "c", address), bytes);
    bytes.setInt(0, bytes.readableBytes() - Integer.BYTES);
    bytes.readBytes(socket.getOutputStream(), bytes.readableBytes());
  }

  /** A message may be lost on a connection that has just died: it is repeated, as Raft does. */
  private static void sendUntil(Node from, Node to, String message) throws InterruptedException {
    for (int attempt = 0; attempt < RealTime.TIMEOUT_MILLIS / 100; attempt++) {
      from.transport.send(to.address, message);
      if (to.recorder.within(100, TimeUnit.MILLISECONDS, message)) {
        return;
      }
    }
    throw new AssertionError(message + " never arrived");
  }

  private <T> T onLoop(Node node, Callable<T> question) throws Exception {
    return node.wiring.loop().submit(question).get(RealTime.TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }

  private Node open(String address, String cluster) throws InterruptedException {
    var recorder = new Recorder();
    Wiring wiring = tcp.wiring();
    var transport =
        new NettyTransport<>(
            wiring,
            new NettyTransport.Settings(
                address, cluster, RealTime.LINKS, NettyTransport.Settings.DEFAULT_MAX_FRAME_BYTES),
            new TextCodec(),
            recorder,
            failure -> failures.received("", failure.getMessage()));
    transport.listen().sync();
    return new Node(address, wiring, transport, recorder);
  }

  private record Node(
      String address, Wiring wiring, NettyTransport<String> transport, Recorder recorder) {}
}
