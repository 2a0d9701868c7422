package dev.swarmsim.simulator.swarm.world.node;

import dev.swarmsim.scheduler.Defaults;
import dev.swarmsim.scheduler.model.ClusterSpec;
import dev.swarmsim.simulator.base.time.VirtualClock;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * The validity period of a node's TLS certificate. All times are wall-clock nanoseconds (SwarmKit,
 * {@code ca/certificates.go} and {@code ca/config.go}).
 *
 * @param rootNotBeforeNanos the start of the root certificate, which is valid for 20 years
 */
public record NodeCertificate(long notBeforeNanos, long notAfterNanos, long rootNotBeforeNanos) {
  private static final long MINUTE_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final long BACKDATE_NANOS = TimeUnit.HOURS.toNanos(1);
  private static final long ROOT_BACKDATE_NANOS = TimeUnit.MINUTES.toNanos(5);

  /** No certificate is valid for longer than its root. */
  private static final long MAX_EXPIRY_NANOS = TimeUnit.DAYS.toNanos(20 * 365);

  private static final String INVALID = "x509: certificate has expired or is not yet valid: ";
  private static final String RFC_1123 = "EEE, dd MMM uuuu HH:mm:ss 'UTC'";
  private static final String RFC_3339 = "uuuu-MM-dd'T'HH:mm:ss'Z'";

  /** Returns the first manager's certificate, issued before {@code --cert-expiry} takes effect. */
  public static NodeCertificate ofNewSwarm(long wallNanos) {
    return issue(
        ClusterSpec.getDefaultInstance(), wallNanos, rounded(wallNanos) - ROOT_BACKDATE_NANOS);
  }

  /** Issues a certificate from the same root, at a time on the issuer's clock. */
  public NodeCertificate issue(ClusterSpec spec, long wallNanos) {
    return issue(spec, wallNanos, rootNotBeforeNanos);
  }

  private static NodeCertificate issue(ClusterSpec spec, long wallNanos, long rootNanos) {
    long expiry =
        spec.hasNodeCertificateExpiry()
            ? Math.min(spec.getNodeCertificateExpiry(), MAX_EXPIRY_NANOS)
            : Defaults.NODE_CERTIFICATE_EXPIRY_NANOS;
    long issued = rounded(wallNanos);
    return new NodeCertificate(issued - BACKDATE_NANOS, issued + expiry, rootNanos);
  }

  private static long rounded(long nanos) {
    return Math.floorDiv(nanos + MINUTE_NANOS / 2, MINUTE_NANOS) * MINUTE_NANOS;
  }

  public boolean isValidAt(long wallNanos) {
    return notBeforeNanos <= wallNanos && wallNanos <= notAfterNanos;
  }

  /** Returns the earliest time for a renewal: the middle of the validity period. */
  public long renewableNanos() {
    return notBeforeNanos + (notAfterNanos - notBeforeNanos) / 2;
  }

  /** Draws the delay after {@link #renewableNanos}: whole minutes, up to 30% of the period. */
  public long renewalDelayNanos(RandomGenerator random) {
    return random.nextLong((notAfterNanos - notBeforeNanos) / MINUTE_NANOS * 3 / 10) * MINUTE_NANOS;
  }

  /** Returns the error of a node that validates its own certificate; empty if it is valid. */
  public Optional<String> validationError(String nodeId, long wallNanos) {
    return violatedBound(wallNanos, RFC_1123)
        .map(bound ->
            "certificate (1 - %s) not valid %s, and it is currently %s: %s"
                .formatted(nodeId, bound, date(wallNanos, RFC_1123), INVALID));
  }

  /** Returns the error of a peer in a TLS handshake; empty if the certificate is valid. */
  public Optional<String> handshakeError(long wallNanos) {
    return violatedBound(wallNanos, RFC_3339)
        .map(bound -> INVALID + "current time " + date(wallNanos, RFC_3339) + " is " + bound);
  }

  /**
   * Returns the error of a joining node that validates the root; empty if it is valid.
   *
   * <p>Only a join checks the root, whose start a rotation keeps. A simulated swarm is only minutes
   * old, so a node whose clock is a little behind would otherwise reject it, unlike in a real swarm
   * that is months old.
   */
  public Optional<String> rootError(long wallNanos) {
    return new NodeCertificate(
            rootNotBeforeNanos, rootNotBeforeNanos + MAX_EXPIRY_NANOS, rootNotBeforeNanos)
        .handshakeError(wallNanos)
        .map(error -> "error while validating Root CA Certificate: " + error);
  }

  private Optional<String> violatedBound(long wallNanos, String pattern) {
    if (isValidAt(wallNanos)) {
      return Optional.empty();
    }
    return Optional.of(
        wallNanos < notBeforeNanos
            ? "before " + date(notBeforeNanos, pattern)
            : "after " + date(notAfterNanos, pattern));
  }

  private static String date(long nanos, String pattern) {
    return DateTimeFormatter.ofPattern(pattern, Locale.US)
        .format(VirtualClock.EPOCH.plusNanos(nanos).atOffset(ZoneOffset.UTC));
  }
}
