package dev.swarmsim.raft.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests TLS over real sockets with real certificates. Waits end on their condition. */
class TlsTest {
  private static final X509Bundle AUTHORITY = Pki.authority("CN=swarm");
  private static final X509Bundle OTHER_AUTHORITY = Pki.authority("CN=stranger");

  @TempDir Path directory;
  private final List<AutoCloseable> open = new ArrayList<>();

  @AfterEach
  void stop() throws Exception {
    for (AutoCloseable each : open) {
      each.close();
    }
  }

  @Test
  void membersWithCertificatesOfTheSameAuthorityTalk() throws Exception {
    TlsNode a = node(tls("a", Pki.valid(AUTHORITY), AUTHORITY));
    TlsNode b = node(tls("b", Pki.valid(AUTHORITY), AUTHORITY));

    a.transport().send(b.address(), "x".repeat(1 << 20));
    b.recorder().await("x".repeat(1 << 20));
    b.transport().send(a.address(), "answer");
    a.recorder().await("answer");
  }

  @Test
  void certificateOfAnotherAuthorityIsRejected() throws Exception {
    TlsNode a = node(tls("a", Pki.valid(OTHER_AUTHORITY), AUTHORITY));
    TlsNode b = node(tls("b", Pki.valid(AUTHORITY), AUTHORITY));

    a.transport().send(b.address(), "let me in");

    a.recorder().await("unreachable " + b.address());
    assertEquals(
        "TLS: the other side presented no certificate from a trusted authority", b.rejection());
    assertTrue(
        a.failure(b).startsWith("TLS: the other side rejected this side's certificate"),
        a.failure(b));
    assertTrue(b.recorder().all().isEmpty());
  }

  @Test
  void acceptorOfAnotherAuthorityIsNotTrustedEither() throws Exception {
    TlsNode a = node(tls("a", Pki.valid(AUTHORITY), AUTHORITY));
    TlsNode b = node(tls("b", Pki.valid(OTHER_AUTHORITY), AUTHORITY));

    a.transport().send(b.address(), "who are you?");

    a.recorder().await("unreachable " + b.address());
    assertEquals(
        "TLS: the other side's certificate was not issued by a trusted authority", a.failure(b));
    assertTrue(b.recorder().all().isEmpty());
  }

  @Test
  void expiredCertificateIsRejected() throws Exception {
    TlsNode a = node(tls("a", Pki.expired(AUTHORITY), AUTHORITY));
    TlsNode b = node(tls("b", Pki.valid(AUTHORITY), AUTHORITY));

    a.transport().send(b.address(), "let me in");

    a.recorder().await("unreachable " + b.address());
    assertTrue(
        b.rejection().startsWith("TLS: the other side's certificate has expired"), b.rejection());
    assertTrue(b.recorder().all().isEmpty());
  }

  @Test
  void peerWithoutTlsIsRejected() throws Exception {
    TlsNode a = node(new TcpWiring());
    TlsNode b = node(tls("b", Pki.valid(AUTHORITY), AUTHORITY));

    a.transport().send(b.address(), "let me in");

    a.recorder().await("unreachable " + b.address());
    assertEquals(
        "TLS: the other side does not speak TLS; it must be started with certificates, too",
        b.rejection());
    assertTrue(b.recorder().all().isEmpty());
  }

  @Test
  void noMessageIsSentToAPeerWithoutTls() throws Exception {
    TlsNode a = node(tls("a", Pki.valid(AUTHORITY), AUTHORITY));
    TlsNode b = node(new TcpWiring());

    a.transport().send(b.address(), "secret");

    a.recorder().await("unreachable " + b.address());
    assertTrue(a.failure(b).startsWith("TLS: "), a.failure(b));
    assertTrue(b.recorder().all().isEmpty());
  }

  @Test
  void nothingIsReadableOnTheWire() throws Exception {
    TlsNode a = node(tls("a", Pki.valid(AUTHORITY), AUTHORITY));
    try (var listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      a.transport().send("127.0.0.1:" + listener.getLocalPort(), "secret");
      try (Socket accepted = listener.accept()) {
        byte[] greeting = accepted.getInputStream().readNBytes(100);

        assertEquals(22, greeting[0], "a handshake");
        assertTrue(!new String(greeting, StandardCharsets.ISO_8859_1).contains("secret"));
      }
    }
  }

  @Test
  void missingOrInvalidFilesAreNamed() throws Exception {
    Path nothing = directory.resolve("nothing.pem");
    Path nonsense = Files.writeString(directory.resolve("nonsense.pem"), "nonsense");

    var missing =
        assertThrows(
            IllegalArgumentException.class, () -> new TlsFiles(nonsense, nothing, nonsense));
    var senseless =
        assertThrows(
            IllegalArgumentException.class,
            () -> new TcpWiring(new TlsFiles(nonsense, nonsense, nonsense)));

    assertTrue(missing.getMessage().contains(nothing.toString()), missing.getMessage());
    assertTrue(senseless.getMessage().contains(nonsense.toString()), senseless.getMessage());
  }

  @Test
  void certificateThatIsNotValidYetIsRejected() throws Exception {
    TlsNode a = node(tls("a", Pki.early(AUTHORITY), AUTHORITY));
    TlsNode b = node(tls("b", Pki.valid(AUTHORITY), AUTHORITY));

    a.transport().send(b.address(), "let me in");

    a.recorder().await("unreachable " + b.address());
    assertTrue(
        b.rejection().startsWith("TLS: the other side's certificate is not valid yet"),
        b.rejection());
    assertTrue(b.recorder().all().isEmpty());
  }

  @Test
  @Tag("slow")
  void bothKeyTypesAreAcceptedAndAForeignKeyIsReported() throws Exception {
    X509Bundle elliptic = Pki.valid(AUTHORITY);
    X509Bundle rsa = Pki.validRsa(AUTHORITY);
    node(tls("elliptic", elliptic, AUTHORITY));
    node(tls("rsa", rsa, AUTHORITY));
    for (X509Bundle foreign : List.of(Pki.valid(AUTHORITY), rsa)) {
      TlsFiles files = Pki.files(directory, "mixed", elliptic, AUTHORITY);
      Files.writeString(files.privateKey(), foreign.getPrivateKeyPEM());

      var error = assertThrows(IllegalArgumentException.class, () -> new TcpWiring(files));

      assertTrue(
          error
              .getMessage()
              .contains(
                  "the key in %s does not match the certificate in %s"
                      .formatted(files.privateKey(), files.certificateChain())),
          error.getMessage());
    }
  }

  private TlsNode node(TcpWiring tcp) throws Exception {
    open.add(tcp);
    return TlsNode.on(tcp);
  }

  private TcpWiring tls(String name, X509Bundle own, X509Bundle trusted) throws IOException {
    return new TcpWiring(Pki.files(directory, name, own, trusted));
  }
}
