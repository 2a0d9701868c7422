package dev.swarmsim.raft.transport;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** Creates certificate authorities and members' certificates as files. */
final class Pki {
  private Pki() {}

  static X509Bundle authority(String subject) {
    try {
      return new CertificateBuilder()
          .ecp256()
          .subject(subject)
          .setIsCertificateAuthority(true)
          .buildSelfSigned();
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  static X509Bundle valid(X509Bundle issuer) throws Exception {
    return member().notAfter(Instant.now().plus(1, ChronoUnit.DAYS)).buildIssuedBy(issuer);
  }

  static X509Bundle validRsa(X509Bundle issuer) throws Exception {
    return member()
        .rsa2048()
        .notAfter(Instant.now().plus(1, ChronoUnit.DAYS))
        .buildIssuedBy(issuer);
  }

  static X509Bundle expired(X509Bundle issuer) throws Exception {
    return member().notAfter(Instant.now().minus(1, ChronoUnit.HOURS)).buildIssuedBy(issuer);
  }

  static X509Bundle early(X509Bundle issuer) throws Exception {
    return member()
        .notBefore(Instant.now().plus(1, ChronoUnit.DAYS))
        .notAfter(Instant.now().plus(2, ChronoUnit.DAYS))
        .buildIssuedBy(issuer);
  }

  private static CertificateBuilder member() {
    return new CertificateBuilder()
        .ecp256()
        .subject("CN=member")
        .notBefore(Instant.now().minus(2, ChronoUnit.DAYS));
  }

  /** Puts a member's certificate and key, and an authority's certificate, into three files. */
  static TlsFiles files(Path directory, String name, X509Bundle own, X509Bundle trusted)
      throws IOException {
    return new TlsFiles(
        Files.writeString(directory.resolve(name + ".pem"), own.getCertificatePathPEM()),
        Files.writeString(directory.resolve(name + ".key"), own.getPrivateKeyPEM()),
        Files.writeString(directory.resolve(name + ".ca"), trusted.getRootCertificatePEM()));
  }
}
