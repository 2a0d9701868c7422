package dev.swarmsim.cli.raft;

import dev.swarmsim.raft.transport.TcpWiring;
import dev.swarmsim.raft.transport.TlsFiles;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/** Reloads a node's certificates without a restart, and warns before they expire. */
final class CertificateWatch {
  private static final Duration SOON = Duration.ofDays(7);

  private final TcpWiring wiring;
  private final Optional<TlsFiles> files;
  private final Consumer<String> notes;
  private final Consumer<String> warnings;
  private String lastError = "";

  CertificateWatch(
      TcpWiring wiring,
      Optional<TlsFiles> files,
      Consumer<String> notes,
      Consumer<String> warnings) {
    this.wiring = wiring;
    this.files = files;
    this.notes = notes;
    this.warnings = warnings;
  }

  /** Warns if the certificate has expired or expires within seven days. */
  void warnAt(Instant now) {
    files.ifPresent(tls -> {
      Instant end = tls.expires();
      if (end.isBefore(now)) {
        warnings.accept(
            "warning: certificate %s expired at %s and other nodes will reject it; replace the file"
                .formatted(tls.certificateChain(), end));
      } else if (end.isBefore(now.plus(SOON))) {
        warnings.accept(
            "warning: certificate %s expires at %s; replace the file before then"
                .formatted(tls.certificateChain(), end));
      }
    });
  }

  /** Reloads the certificates if their files have changed since the last call. */
  void poll(Instant now) {
    try {
      if (wiring.renewCertificates()) {
        notes.accept("reloaded the certificates; new connections use them");
        warnAt(now);
      }
      lastError = "";
    } catch (IllegalArgumentException unusable) {
      // Normal while the files are replaced one by one; the next poll then succeeds.
      if (!unusable.getMessage().equals(lastError)) {
        lastError = unusable.getMessage();
        warnings.accept("warning: still using the previous certificates: " + lastError);
      }
    }
  }
}
