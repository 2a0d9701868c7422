package dev.swarmsim.raft.transport;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import javax.net.SocketFactory;

/**
 * The three PEM files for mutual TLS.
 *
 * <p>Each side requires a currently valid certificate from a trusted authority. Host names are not
 * verified: any certificate from that authority grants access, so use a dedicated authority for the
 * group. The files are read when the wiring is created, and again when {@link
 * TcpWiring#renewCertificates} detects a change.
 *
 * @param certificateChain this member's certificate, followed by any intermediate certificates
 * @param privateKey the certificate's key in PKCS #8, without a password
 * @param trustedAuthorities certificates of the authorities that issue member certificates
 */
public record TlsFiles(Path certificateChain, Path privateKey, Path trustedAuthorities) {
  /** Modification times and sizes, to detect changes without reading the files. */
  record Version(List<FileTime> times, List<Long> sizesBytes) {}

  /**
   * Checks that the files are readable.
   *
   * @throws IllegalArgumentException if one is missing or unreadable
   */
  public TlsFiles {
    requireReadable("certificate chain", certificateChain);
    requireReadable("private key", privateKey);
    requireReadable("trusted authorities", trustedAuthorities);
  }

  private static void requireReadable(String what, Path file) {
    if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
      throw new IllegalArgumentException(
          "TLS: the file with the %s, %s, is missing or unreadable; specify a PEM file"
              .formatted(what, file));
    }
  }

  /**
   * Returns when this member's certificate expires.
   *
   * @throws IllegalArgumentException if the file contains no certificate
   */
  public Instant expires() {
    return KeyPairs.certificate(certificateChain).getNotAfter().toInstant();
  }

  /**
   * Returns a factory for unconnected, blocking client sockets with this certificate. Later changes
   * to the files do not affect it.
   *
   * @throws IllegalArgumentException if the files are invalid
   */
  public SocketFactory sockets() {
    return Tls.sockets(this);
  }

  Version version() {
    List<FileTime> times = new ArrayList<>();
    List<Long> sizes = new ArrayList<>();
    for (Path file : List.of(certificateChain, privateKey, trustedAuthorities)) {
      try {
        times.add(Files.getLastModifiedTime(file));
        sizes.add(Files.size(file));
      } catch (IOException e) {
        throw new IllegalArgumentException(
            "TLS: %s cannot be read: %s".formatted(file, e.getMessage()), e);
      }
    }
    return new Version(times, sizes);
  }
}
