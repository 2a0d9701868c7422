package dev.swarmsim.simulator.engine.imported;

import dev.swarmsim.simulator.base.time.VirtualClock;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/** The end of a swarm's root certificate. A swarm file has it as a note, if it is within a year. */
public final class RootExpiry {
  /** This text is data, and must not change. */
  private static final String NOTE = "warning: the root certificate is valid until ";

  private static final Duration HORIZON = Duration.ofDays(365);

  private RootExpiry() {}

  /** Returns the note for a certificate in PEM format; empty if it lasts, or is not a real one. */
  public static Optional<String> note(String pem, long nowNanos) {
    try {
      var root =
          (X509Certificate)
              CertificateFactory.getInstance("X.509")
                  .generateCertificate(
                      new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8)));
      return Optional.of(root.getNotAfter().toInstant())
          .filter(end -> end.isBefore(VirtualClock.EPOCH.plusNanos(nowNanos).plus(HORIZON)))
          .map(end -> NOTE + end);
    } catch (CertificateException simulated) {
      return Optional.empty();
    }
  }

  /**
   * Returns the time from the import to the end of the root; empty if the file has no such note.
   */
  public static Optional<Duration> remaining(SwarmFile file) {
    try {
      return file.capture().notes().stream()
          .filter(note -> note.startsWith(NOTE))
          .findFirst()
          .map(note ->
              Duration.between(file.capturedAt(), Instant.parse(note.substring(NOTE.length()))));
    } catch (DateTimeParseException edited) {
      return Optional.empty();
    }
  }
}
