package dev.swarmsim.simulator.swarm.world.daemon;

import dev.swarmsim.simulator.base.time.EventQueue;
import dev.swarmsim.simulator.swarm.world.node.NodeCertificate;
import dev.swarmsim.simulator.swarm.world.node.NodeContext;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Renews a node's certificate after 50 to 80% of its validity period, and when the node's role or
 * the swarm's root changes (SwarmKit, {@code ca/renewer.go}).
 *
 * <p>The delay is computed from the wall clock once and then runs on the monotonic clock, so a
 * clock step does not trigger a renewal.
 */
final class CertificateRenewer {
  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final long MAX_RETRY_NANOS = TimeUnit.HOURS.toNanos(1);

  private final NodeContext daemon;
  private final Supplier<Optional<NodeCertificate>> authority;
  private Optional<EventQueue.Scheduled> timer = Optional.empty();
  private long retryNanos = RETRY_NANOS;
  private String desiredRoot = "";

  /**
   * Creates a stopped renewer.
   *
   * @param authority requests a certificate; empty if the request fails
   */
  CertificateRenewer(NodeContext daemon, Supplier<Optional<NodeCertificate>> authority) {
    this.daemon = daemon;
    this.authority = authority;
  }

  /** Schedules the renewal of the current certificate. */
  void start() {
    desiredRoot = daemon.machine().rootDigest();
    retryNanos = RETRY_NANOS;
    long waitNanos = certificate().renewableNanos() - daemon.process().wallNanos();
    long renewableNanos = daemon.nowNanos() + waitNanos;
    after(Math.max(RETRY_NANOS, waitNanos), () -> drawRenewal(renewableNanos));
  }

  /** Draws the exact time only when it is needed, which most runs never reach. */
  private void drawRenewal(long renewableNanos) {
    var random =
        daemon.world().streams().stream(
            "certificate", daemon.hostname(), daemon.world().streams().nameOf(daemon.nowNanos()));
    after(
        renewableNanos + certificate().renewalDelayNanos(random) - daemon.nowNanos(), this::renew);
  }

  void stop() {
    timer.ifPresent(EventQueue.Scheduled::cancel);
    timer = Optional.empty();
  }

  /** Handles the root digest in a dispatcher's message; empty if the message has none. */
  void rootAnnounced(String digest) {
    if (digest.isEmpty() || digest.equals(desiredRoot)) {
      return;
    }
    desiredRoot = digest;
    if (daemon.machine().rootDigest().isEmpty()) {
      daemon.machine().rootDigest(digest);
    } else {
      renew();
    }
  }

  /** Renews now and retries until that succeeds, with backoff once the certificate has expired. */
  void renew() {
    long now = daemon.process().wallNanos();
    Optional<NodeCertificate> issued = authority.get().filter(fresh -> fresh.isValidAt(now));
    if (issued.isPresent()) {
      daemon.machine().certificate(issued.get());
      daemon.machine().rootDigest(desiredRoot);
      start();
    } else {
      after(retryNanos, this::renew);
      timer.ifPresent(EventQueue.Scheduled::routine);
      retryNanos =
          now > certificate().notAfterNanos()
              ? Math.min(2 * retryNanos, MAX_RETRY_NANOS)
              : RETRY_NANOS;
    }
  }

  private NodeCertificate certificate() {
    return daemon.machine().certificate().orElseThrow();
  }

  private void after(long delayNanos, Runnable task) {
    stop();
    timer =
        Optional.of(
            daemon
                .process()
                .after(
                    delayNanos,
                    () -> {
                      // A timer that fired during a pause can no longer be cancelled.
                      if (timer.isPresent()) {
                        task.run();
                      }
                    }));
  }
}
