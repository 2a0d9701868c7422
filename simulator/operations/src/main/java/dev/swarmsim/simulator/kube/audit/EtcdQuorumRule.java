package dev.swarmsim.simulator.kube.audit;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.audit.Severity;
import dev.swarmsim.simulator.audit.Weakness;
import dev.swarmsim.simulator.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.survive.Loss;
import dev.swarmsim.simulator.text.Prose;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the single failures that cost the quorum. Each visible control plane is taken to hold a
 * member of etcd.
 */
final class EtcdQuorumRule {
  private static final int MIN_PLANES = 3;
  private static final String EXTERNAL = " If etcd runs on other machines, waive this.";

  private EtcdQuorumRule() {}

  static Stream<Weakness> find(AuditedKube cluster) {
    KubeState state = cluster.state();
    List<Tree> live = state.managers().stream().filter(state::isUp).toList();
    String planes =
        live.size() == state.managers().size()
            ? "The cluster has " + Prose.count(live.size(), "control plane")
            : "Only %s of %s control planes %s up"
                .formatted(live.size(), state.managers().size(), live.size() == 1 ? "is" : "are");
    if (!state.hasQuorum()) {
      return Stream.of(
          new Weakness(
              KubeAuditRule.QUORUM,
              Severity.CRITICAL,
              AuditedKube.SUBJECT,
              planes + ", and etcd has no leader. Nothing else can be checked until etcd has one.",
              new Weakness.Visible("get", "nodes"),
              List::of,
              "Start the control planes that are down."));
    }
    return state.spareManagers() > 0 || live.isEmpty()
        ? Stream.empty()
        : Stream.of(
            new Weakness(
                KubeAuditRule.QUORUM,
                Severity.HIGH,
                AuditedKube.SUBJECT,
                planes + ", so the quorum does not survive the failure of one.",
                trial(cluster.lossOf(live.getLast())),
                List::of,
                (live.size() < state.managers().size()
                        ? "Start those that are down."
                        : "Run three, on three machines.")
                    + EXTERNAL));
  }

  static Stream<Weakness> findZones(AuditedKube cluster) {
    return cluster.zones().stream()
        .filter(zone -> cluster.state().spareManagers() > 0 && !cluster.keepsQuorum(zone))
        .map(
            zone ->
                new Weakness(
                    KubeAuditRule.QUORUM_ZONE,
                    // With two zones, one of them always has the quorum.
                    cluster.zones().stream()
                                .filter(other -> other.unit().equals(zone.unit()))
                                .count()
                            >= MIN_PLANES
                        ? Severity.HIGH
                        : Severity.MEDIUM,
                    zone.name(),
                    "%s has %s of the %s control planes, so the quorum does not survive its failure."
                        .formatted(
                            zone.name(),
                            cluster.controlPlanesIn(zone),
                            cluster.state().managers().size()),
                    trial(zone),
                    List::of,
                    "Spread them over at least three values of " + zone.unit() + "." + EXTERNAL));
  }

  private static KubeTrial trial(Loss<Tree> loss) {
    return KubeTrial.powerCut(
        loss,
        run ->
            Optional.of("etcd has no leader, so no pod is replaced and nothing can be changed")
                .filter(text -> !run.after().hasQuorum()));
  }
}
