package dev.swarmsim.cli.operate;

import static dev.swarmsim.cli.operate.ImportFixtures.assertRejected;
import static dev.swarmsim.cli.operate.ImportFixtures.imported;
import static dev.swarmsim.cli.operate.ImportFixtures.scenario;
import static dev.swarmsim.cli.operate.ImportFixtures.shell;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.TestTerminal;
import dev.swarmsim.cli.operate.remote.DockerHostOptions;
import dev.swarmsim.server.ListenOptions;
import dev.swarmsim.server.http.Certificates;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.engine.imported.ImportException;
import dev.swarmsim.simulator.run.WorldStage;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(OS.WINDOWS)
class ImportConnectionTest {
  /** The SHA-256 of "prod", under which docker stores that context. */
  private static final String PROD =
      "6754af9632a2745e85c293e5aac0863370d9bd3330b9938c00cadfd215227d77";

  @TempDir Path home;

  private Path write(String name, String text) throws IOException {
    Files.createDirectories(home.resolve(name).getParent());
    return Files.writeString(home.resolve(name), text);
  }

  private void context(String host) throws IOException {
    write(
        ".docker/contexts/meta/" + PROD + "/meta.json",
        Json.compact(Map.of("Endpoints", Map.of("docker", Map.of("Host", host)))));
  }

  private String resolved(String... variables) {
    var environment = new HashMap<>(Map.of("HOME", home.toString()));
    for (int i = 0; i < variables.length; i += 2) {
      environment.put(variables[i], variables[i + 1]);
    }
    return new DockerHostOptions().resolve(environment).toString();
  }

  @Test
  void hostIsChosenInDockersOrder() throws Exception {
    context("unix:///context");
    assertEquals("unix:///var/run/docker.sock", resolved());
    assertEquals("unix:///context", resolved("DOCKER_CONTEXT", "prod"));
    assertEquals(
        "unix:///variable", resolved("DOCKER_CONTEXT", "prod", "DOCKER_HOST", "unix:///variable"));
    write(".docker/config.json", "{\"currentContext\": \"prod\"}");
    assertEquals("unix:///context", resolved());
    assertEquals("unix:///var/run/docker.sock", resolved("DOCKER_CONTEXT", "default"));
    assertRejected("no Docker context \"test\"", shell(home).type("import", "-c", "test"));
    assertRejected("none.sock: no such file", shell(home).type("import"));
  }

  @Test
  void contextReachesAUnixSocket() throws Exception {
    context("unix://" + home.resolve("m1.sock"));
    try (var served =
        new ServedForImport(
            scenario("cluster: {managers: 1}"), ListenOptions.free().withSocketsIn(home))) {
      assertEquals(
          served.with(WorldStage::names),
          imported(shell(home), "--context", "prod").liveManagers());
    }
  }

  @Test
  void tlsVerifiesBothSides() throws Exception {
    var template =
        new CertificateBuilder().ecp256().subject("CN=ca").setIsCertificateAuthority(true);
    X509Bundle ca = template.buildSelfSigned();
    X509Bundle server =
        new CertificateBuilder()
            .ecp256()
            .subject("CN=server")
            .addSanIpAddress("127.0.0.1")
            .buildIssuedBy(ca);
    X509Bundle client = new CertificateBuilder().rsa2048().subject("CN=client").buildIssuedBy(ca);
    String files = ".docker/contexts/tls/" + PROD + "/docker/";
    Path authority = write(files + "ca.pem", ca.getCertificatePEM());
    write(files + "cert.pem", client.getCertificatePEM());
    byte[] pkcs8 = client.getKeyPair().getPrivate().getEncoded();
    // PKCS #1, as docker-machine writes it, follows a header of 26 bytes.
    write(
        files + "key.pem",
        "-----BEGIN RSA PRIVATE KEY-----\n"
            + Base64.getMimeEncoder().encodeToString(Arrays.copyOfRange(pkcs8, 26, pkcs8.length))
            + "\n-----END RSA PRIVATE KEY-----\n");
    var certificates =
        Certificates.read(
            write("s.pem", server.getCertificatePEM()),
            write("s.key", server.getPrivateKeyPEM()),
            Optional.of(authority));
    try (var served =
        new ServedForImport(
            scenario("cluster: {managers: 1}"), ListenOptions.free().with(certificates))) {
      String host = served.host("m1");
      context(host);
      TestTerminal verifying =
          shell(home)
              .with("DOCKER_HOST", host)
              .with("DOCKER_TLS_VERIFY", "1")
              .with("DOCKER_CERT_PATH", authority.getParent().toString());

      assertTrue(imported(verifying).hasQuorum());
      assertTrue(imported(shell(home), "-c", "prod").hasQuorum());
      assertRejected(
          "certificate is not from",
          verifying.type(
              "import",
              "-o",
              "-",
              "--tlscacert",
              write("other.pem", template.subject("CN=other").buildSelfSigned().getCertificatePEM())
                  .toString()));
      assertRejected(
          "TLS failed",
          verifying.type("import", "-o", "-", "-H", host.replace("127.0.0.1", "localhost")));
      assertRejected("TLS", shell(home).type("import", "-o", "-", "-H", host));
    }
  }

  private TestTerminal withFakeSsh(String script) throws IOException {
    assertTrue(
        write("bin/ssh", "#!/bin/bash\nPATH=/usr/bin:/bin\n" + script + "\n")
            .toFile()
            .setExecutable(true));
    return shell(home).with("PATH", home.resolve("bin").toString());
  }

  @Test
  void sshIsStartedOnceWithDialStdio() throws Exception {
    try (var served =
        new ServedForImport(scenario("cluster: {managers: 1}"), ListenOptions.free())) {
      TestTerminal shell =
          withFakeSsh(
              "echo \"$@\" >> \"$HOME/calls\"; exec 3<>/dev/tcp/127.0.0.1/"
                  + URI.create(served.host("m1")).getPort()
                  + "; cat <&3 & exec cat >&3");

      assertTrue(imported(shell, "-H", "ssh://ops@box.invalid:2222").hasQuorum());
      assertEquals(
          "-T -l ops -p 2222 -- box.invalid docker system dial-stdio\n",
          Files.readString(home.resolve("calls")));
    }
  }

  @Test
  void sshErrorsAreShown() throws Exception {
    TestTerminal shell = withFakeSsh("echo 'Permission denied (publickey).' >&2; exit 255");

    assertRejected(
        "Permission denied (publickey)", shell.type("import", "-H", "ssh://box.invalid"));
    assertRejected(
        "ssh://ops@box.invalid: expected ssh://",
        shell.type("import", "-H", "ssh://ops:secret@box.invalid"));
    assertRejected("expected ssh://", shell.type("import", "-H", "ssh://-v"));
  }

  @Test
  void headersOfTheEnvironmentReplaceThoseOfTheConfiguration() throws IOException {
    write("config.json", "{\"HttpHeaders\": {\"X-Team\": \"shop\", \"Host\": \"other\"}}");

    assertEquals(Map.of("X-Team", "shop"), headers(""));
    assertEquals(Map.of("A", "1,2", "B", "x=y"), headers("\"A=1,2\", B=x=y"));
    assertThrows(ImportException.class, () -> headers("A"));
    assertThrows(ImportException.class, () -> headers("A=1\r\nB: 2"));
  }

  @Test
  void headersAreSentInUtf8() throws IOException {
    Path request = home.resolve("request");

    withFakeSsh("sed $'/^\\r$/q' > '" + request + "'")
        .with("DOCKER_CUSTOM_HEADERS", "X-Team= Łódź")
        .type("import", "-o", "-", "-H", "ssh://box.invalid");

    assertEquals(
        List.of("Host: api.moby.localhost", "User-Agent: swarmsim-import", "X-Team: Łódź", ""),
        Files.readAllLines(request).stream().skip(1).toList());
  }

  private Map<String, String> headers(String variable) {
    return new DockerHostOptions()
        .headers(
            Map.of("DOCKER_CONFIG", home.toString(), "DOCKER_CUSTOM_HEADERS", variable),
            Assertions::fail);
  }

  @Test
  void tlsFlagsAndTheApiVersionAreDockers() throws Exception {
    try (var served =
        new ServedForImport(scenario("cluster: {managers: 1}"), ListenOptions.free())) {
      String host = served.host("m1");

      assertRejected(
          "TLS failed", shell(home).type("import", "-o", "-", "-H", host, "--tlsverify=false"));
      assertTrue(
          imported(shell(home).with("DOCKER_TLS", "1"), "-H", host, "--tls=false").hasQuorum());
      assertRejected(
          "too old",
          shell(home).with("DOCKER_API_VERSION", "1.1").type("import", "-o", "-", "-H", host));
    }
  }
}
