package dev.swarmsim.simulator.kube.plane;

import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.simulator.base.time.LocalClock;
import dev.swarmsim.simulator.kube.wire.ProcessTimers;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The certificates that kubeadm has issued on one control plane. All expire together, by the clock
 * of that machine.
 *
 * <p>etcd and the API server read their files for each connection. The controller manager and the
 * scheduler have their certificate in a kubeconfig, which they read only when they start.
 */
public final class PlaneCertificates {
  /** kubeadm's default for {@code certificateValidityPeriod}. */
  public static final long VALIDITY_NANOS = 365 * 24 * 60 * Times.MINUTE;

  private final LocalClock clock;
  private final Runnable onChange;

  /** The end of the certificate that each running client has read, by its address. */
  private final Map<String, Long> loaded = new HashMap<>();

  private long notAfterNanos = Long.MAX_VALUE;

  /** Creates certificates that never expire, like those that a provider renews. */
  public PlaneCertificates(LocalClock clock, Runnable onChange) {
    this.onChange = onChange;
    this.clock = clock;
  }

  /** Replaces them with ones that are valid for a year from now. */
  public void renew() {
    notAfterNanos = dateNanos() + VALIDITY_NANOS;
    onChange.run();
  }

  /** Returns the machine's date, in nanoseconds since 1970. */
  public long dateNanos() {
    return ProcessTimers.EPOCH_NANOS + clock.wallNanos();
  }

  /** Returns their last valid date, in nanoseconds since 1970. */
  public long notAfterNanos() {
    return notAfterNanos;
  }

  public boolean areValid() {
    return !isAfter(notAfterNanos);
  }

  /** Returns Go's error for a handshake; empty while they are valid. */
  public Optional<String> error() {
    return areValid()
        ? Optional.empty()
        : Optional.of(
            "tls: failed to verify certificate: x509: certificate has expired or is not yet valid: current time %s is after %s"
                .formatted(Times.format(dateNanos()), Times.format(notAfterNanos)));
  }

  void load(String client) {
    loaded.put(client, notAfterNanos);
    onChange.run();
  }

  /**
   * Returns whether the program at an address on this machine has read a certificate that has
   * expired.
   */
  public boolean isOutdatedIn(String client) {
    return isAfter(loaded.getOrDefault(client, Long.MAX_VALUE));
  }

  private boolean isAfter(long dateNanos) {
    return dateNanos != Long.MAX_VALUE
        && clock.hasWallTimeCome(dateNanos + 1 - ProcessTimers.EPOCH_NANOS);
  }
}
