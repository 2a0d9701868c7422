package dev.swarmsim.simulator.swarm.world.membership;

import dev.swarmsim.simulator.swarm.world.Swarm;
import org.junit.jupiter.api.Test;

/** Certificates are renewed, expire, and are verified by the wall clock. */
final class CertificateValidityTest {
  @Test
  void nodeThatWasOffTooLongMustLeave() {
    Swarm.holds(
        "managers: 1",
        """
        steps:
          - {at: 10s, on: m1, docker: swarm ca --rotate --detach --cert-expiry 2h}
          - {at: 1m, shutdown: m1, for: 5h}
          - {at: 6h, on: m1, docker: info, shows: ["Swarm: error", not valid after, certificate has expired]}
          - {at: 6h1s, on: m1, docker: node ls, refused: not a swarm manager}
          - {at: 6h2s, on: m1, docker: swarm init, refused: already part of a swarm}
          - {at: 6h3s, on: m1, docker: swarm leave --force}
          - {at: 6h9s, on: m1, docker: swarm init}
        """);
  }

  @Test
  void onlyConnectedNodesRenew() {
    Swarm.holds(
        "managers: 1, workers: 2",
        """
        steps:
          - {at: 10s, on: m1, docker: swarm ca --rotate --detach --cert-expiry 1h}
          - {at: 1m, isolate: w2, for: 65m}
          - {at: 70m, kill: [m1, w1], for: 1s}
          - {at: 75m, on: m1, docker: "node ls --format {{.Hostname}}={{.Status}}", shows: [m1=Ready, w1=Ready, w2=Down]}
        """);
  }

  @Test
  void newExpiryLeavesIssuedCertificatesAlone() {
    Swarm.holds(
        "managers: 1",
        """
        steps:
          - {at: 10s, on: m1, docker: swarm update --cert-expiry 1h}
          - {at: 1m, crash: m1, for: 5h}
          - {at: 5h2m, on: m1, docker: node ls, shows: Leader}
        """);
  }

  @Test
  void promotionRenewsTheCertificate() {
    Swarm.holds(
        "managers: 1, workers: 2",
        """
        steps:
          - {at: 10s, on: m1, docker: swarm update --cert-expiry 1h}
          - {at: 11s, on: m1, docker: node promote w1}
          - {at: 1m, crash: all, for: 2h}
          - {at: 2h2m, on: w1, docker: info, shows: certificate has expired}
          - {at: 2h2m, on: w2, docker: info, lacks: certificate has expired}
        """);
  }

  @Test
  void machineWithWrongClockCannotJoin() {
    Swarm.holds(
        "managers: 1, spare: 3",
        """
        steps:
          - {at: 10s, on: m1, docker: swarm join-token -q worker, as: T}
          - {at: 11s, clock: n1, jump: -20m}
          - {at: 11s, clock: n2, jump: 2400h}
          - {at: 11s, clock: n3, jump: -2m}
          - {at: 12s, on: n1, docker: swarm join --token $T m1, refused: "validating Root CA Certificate: x509"}
          - {at: 12s, on: n2, docker: swarm join --token $T m1, refused: "handshake failed: x509"}
          - {at: 12s, on: n3, docker: swarm join --token $T m1}
        """);
  }

  @Test
  void wrongClockBreaksOnlyNewConnections() {
    Swarm.holds(
        "managers: 2",
        """
        steps:
          - {at: 10s, clock: m2, jump: -3h}
          - {at: 1m, on: m2, docker: node ls, lacks: [Down, Unreachable]}
          - {at: 2m, reset: m2}
          - {at: 12m, on: m1, docker: node ls, refused: does not have a leader}
          - {at: 13m, clock: m2, jump: 3h}
          - {at: 16m, on: m1, docker: node ls, lacks: [Down, Unreachable]}
        """);
  }
}
