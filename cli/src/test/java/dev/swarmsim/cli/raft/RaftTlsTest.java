package dev.swarmsim.cli.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.FakeSimulator;
import dev.swarmsim.cli.TestTerminal;
import dev.swarmsim.raft.host.LoopbackPorts;
import dev.swarmsim.raft.transport.TcpWiring;
import dev.swarmsim.raft.transport.TlsFiles;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests a store whose nodes and clients use certificates, over real sockets in this process. */
@Timeout(240)
class RaftTlsTest {
  private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

  @TempDir private Path directory;
  private final TestTerminal shell = new TestTerminal(FakeSimulator.held());

  @Test
  @Tag("slow")
  void onlyClientsWithACertificateAreServed() throws Exception {
    X509Bundle authority = authority();
    List<String> tls = files("node", issued(authority, Instant.now()), authority);
    List<String> untrusted = files("stranger", issued(authority(), Instant.now()), authority);
    int port = LoopbackPorts.free();
    int clients = LoopbackPorts.free();
    var stop = new AtomicBoolean();
    var node =
        CompletableFuture.supplyAsync(
            () ->
                new TestTerminal(FakeSimulator.held())
                    .interruptedWhen(stop::get)
                    .type(
                        words(
                            tls,
                            "raft-node",
                            "--id",
                            "1",
                            "--member",
                            "1=127.0.0.1:%d/127.0.0.1:%d".formatted(port, clients),
                            "--data",
                            directory.resolve("data").toString())),
            task -> new Thread(task, "node").start());

    assertEquals("ok\n", client(tls, clients, "30", "put", "colour", "red").out());
    assertEquals("red\n", client(tls, clients, "30", "get", "colour").out());
    var rejected = client(untrusted, clients, "2", "get", "colour");
    var inTheClear = client(List.of(), clients, "2", "get", "colour");
    stop.set(true);

    assertEquals(0, node.get(30, TimeUnit.SECONDS).exitCode());
    assertEquals(1, rejected.exitCode());
    assertTrue(
        rejected.err().contains("TLS: the other side rejected this side's certificate"),
        rejected.err());
    assertEquals(1, inTheClear.exitCode());
  }

  @Test
  void incompleteOrMissingCertificatesAreAUserError() throws Exception {
    List<String> two = files("node", issued(authority(), NOW), authority()).subList(0, 4);
    String member = "1=127.0.0.1:7101/127.0.0.1:7201";

    var incomplete =
        shell.type(words(two, "raft-node", "--id", "1", "--member", member, "--data", "d"));
    var missing =
        shell.type(
            words(
                two, "raft-client", "--tlskey", "nowhere.pem", "--nodes", "127.0.0.1:1", "status"));

    assertEquals(2, incomplete.exitCode());
    assertTrue(
        incomplete.err().startsWith("error: TLS needs --tlscacert, --tlscert and --tlskey"),
        incomplete.err());
    assertEquals(2, missing.exitCode());
    assertTrue(
        missing.err().contains("private key, nowhere.pem, is missing or unreadable"),
        missing.err());
  }

  @Test
  void nodeWarnsOfCertificateExpiryAndLoadsANewOne() throws Exception {
    X509Bundle authority = authority();
    files("node", issued(authority, NOW.minus(Duration.ofDays(1))), authority);
    TlsFiles files =
        new TlsFiles(
            directory.resolve("node.pem"),
            directory.resolve("node.key"),
            directory.resolve("node.ca"));
    List<String> output = new ArrayList<>();
    try (var wiring = new TcpWiring(files)) {
      var watch = new CertificateWatch(wiring, Optional.of(files), output::add, output::add);

      watch.warnAt(NOW.minus(Duration.ofDays(30)));
      assertEquals(List.of(), output);
      watch.warnAt(NOW.minus(Duration.ofDays(2)));
      assertTrue(output.removeFirst().contains(" expires at 2029-12-31T"), output.toString());
      watch.warnAt(NOW);
      assertTrue(output.removeFirst().contains(" expired at 2029-12-31T"), output.toString());

      watch.poll(NOW);
      assertEquals(List.of(), output, "nothing new");
      files("node", issued(authority, NOW.plus(Duration.ofDays(90))), authority);
      Files.setLastModifiedTime(files.privateKey(), FileTime.fromMillis(1));
      watch.poll(NOW);
      assertEquals(List.of("reloaded the certificates; new connections use them"), output);

      Files.writeString(files.privateKey(), "half");
      watch.poll(NOW);
      watch.poll(NOW);
      assertEquals(2, output.size(), output.toString());
      assertTrue(
          output.getLast().startsWith("warning: still using the previous certificates: TLS: "),
          output.getLast());
    }
  }

  private TestTerminal.CommandResult client(
      List<String> tls, int port, String seconds, String... what) {
    List<String> line = new ArrayList<>(List.of("raft-client", "--nodes", "127.0.0.1:" + port));
    line.addAll(List.of("--timeout-seconds", seconds));
    line.addAll(tls);
    line.addAll(List.of(what));
    return shell.type(line.toArray(String[]::new));
  }

  private static String[] words(List<String> tls, String command, String... more) {
    List<String> line = new ArrayList<>(List.of(command));
    line.addAll(tls);
    line.addAll(List.of(more));
    return line.toArray(String[]::new);
  }

  /** The options, authority and certificate first, that name the three files. */
  private List<String> files(String name, X509Bundle own, X509Bundle trusted) throws IOException {
    Path certificate = directory.resolve(name + ".pem");
    Path key = directory.resolve(name + ".key");
    Path authority = directory.resolve(name + ".ca");
    Files.writeString(certificate, own.getCertificatePathPEM());
    Files.writeString(key, own.getPrivateKeyPEM());
    Files.writeString(authority, trusted.getRootCertificatePEM());
    return List.of(
        "--tlscacert",
        authority.toString(),
        "--tlscert",
        certificate.toString(),
        "--tlskey",
        key.toString());
  }

  private static X509Bundle authority() throws Exception {
    return new CertificateBuilder()
        .ecp256()
        .subject("CN=store")
        .setIsCertificateAuthority(true)
        .buildSelfSigned();
  }

  private static X509Bundle issued(X509Bundle authority, Instant lastDay) throws Exception {
    return new CertificateBuilder()
        .ecp256()
        .subject("CN=node")
        .notBefore(lastDay.minus(Duration.ofDays(400)))
        .notAfter(lastDay.plus(Duration.ofHours(12)))
        .buildIssuedBy(authority);
  }
}
