package dev.swarmsim.raft.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.raft.RealTime;
import io.netty.pkitesting.X509Bundle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests replacing the certificate files of a running member. */
class TlsRenewalTest {
  private static final X509Bundle AUTHORITY = Pki.authority("CN=swarm");
  private static final X509Bundle NEXT_AUTHORITY = Pki.authority("CN=renewed");

  @TempDir Path directory;
  private final List<AutoCloseable> open = new ArrayList<>();
  private long age;
  private TcpWiring tcpA;
  private TlsFiles filesA;
  private TlsNode a;
  private TlsNode b;

  @BeforeEach
  void aMemberWhoseCertificateHasExpired() throws Exception {
    var tcpB = new TcpWiring(put("b", Pki.valid(AUTHORITY), AUTHORITY));
    open.add(tcpB);
    b = TlsNode.on(tcpB);
    filesA = put("a", Pki.expired(AUTHORITY), AUTHORITY);
    tcpA = new TcpWiring(filesA);
    open.add(tcpA);
    a = TlsNode.on(tcpA);
  }

  @AfterEach
  void stop() throws Exception {
    for (AutoCloseable each : open) {
      each.close();
    }
  }

  @Test
  void newCertificateIsLoadedWithoutARestart() throws Exception {
    a.transport().send(b.address(), "refused");
    a.recorder().await("unreachable " + b.address());
    assertFalse(tcpA.renewCertificates(), "nothing has changed yet");

    put("a", Pki.valid(AUTHORITY), AUTHORITY);
    assertTrue(tcpA.renewCertificates());
    assertFalse(tcpA.renewCertificates(), "and it is read once");

    sendUntilReceived("let in");
  }

  @Test
  void openConnectionsKeepTheOldCertificate() throws Exception {
    put("a", Pki.valid(AUTHORITY), AUTHORITY);
    assertTrue(tcpA.renewCertificates());
    sendUntilReceived("one");

    put("a", Pki.valid(NEXT_AUTHORITY), NEXT_AUTHORITY);
    assertTrue(tcpA.renewCertificates());
    a.transport().send(b.address(), "two");

    b.recorder().await("two");
  }

  @Test
  void invalidFilesKeepTheCurrentCertificate() throws Exception {
    put("a", Pki.valid(AUTHORITY), AUTHORITY);
    assertTrue(tcpA.renewCertificates());
    X509Bundle next = Pki.valid(AUTHORITY);

    Files.writeString(filesA.certificateChain(), next.getCertificatePathPEM());
    grow();
    var half = assertThrows(IllegalArgumentException.class, tcpA::renewCertificates);
    assertTrue(half.getMessage().contains("does not match the certificate"), half.getMessage());
    sendUntilReceived("with the former one");

    Files.writeString(filesA.privateKey(), next.getPrivateKeyPEM());
    grow();
    assertTrue(tcpA.renewCertificates(), "and once both are there they are taken");
  }

  @Test
  void withoutTlsThereIsNothingToRenew() {
    try (var clear = new TcpWiring()) {
      assertFalse(clear.renewCertificates());
    }
  }

  @Test
  void certificateExpiryIsReported() throws Exception {
    X509Bundle own = Pki.valid(AUTHORITY);

    assertEquals(
        own.getCertificate().getNotAfter().toInstant(), put("c", own, AUTHORITY).expires());
  }

  /** A message may be lost while a link backs off: it is repeated, as Raft does. */
  private void sendUntilReceived(String message) throws InterruptedException {
    for (int attempt = 0; attempt < RealTime.TIMEOUT_MILLIS / 100; attempt++) {
      a.transport().send(b.address(), message);
      if (b.recorder().within(100, TimeUnit.MILLISECONDS, message)) {
        return;
      }
    }
    throw new AssertionError(message + " never arrived");
  }

  private TlsFiles put(String name, X509Bundle own, X509Bundle trusted) throws Exception {
    TlsFiles files = Pki.files(directory, name, own, trusted);
    grow();
    return files;
  }

  /** Files of one size that are written within one tick of the clock would look the same. */
  private void grow() throws Exception {
    age++;
    for (Path file : List.of(directory.resolve("a.pem"), directory.resolve("a.key"))) {
      if (Files.exists(file)) {
        Files.setLastModifiedTime(file, FileTime.fromMillis(1_000_000 * age));
      }
    }
  }
}
