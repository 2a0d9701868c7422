package dev.swarmsim.simulator.advice.kube.audit;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.advice.audit.Event;
import dev.swarmsim.simulator.advice.audit.Severity;
import dev.swarmsim.simulator.advice.audit.Weakness;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.advice.survive.Loss;
import dev.swarmsim.simulator.base.text.Prose;
import java.util.List;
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
    String subject = AuditedKube.SUBJECT;
    if (!state.hasQuorum()) {
      String text =
          planes + ", and etcd has no leader. Nothing else can be checked until etcd has one.";
      var nodes = new Weakness.Visible("get", "nodes");
      var weakness = new Weakness(KubeAuditRule.QUORUM, Severity.CRITICAL, subject, text, nodes);
      return Stream.of(weakness.advising("Start the control planes that are down."));
    }
    if (state.spareManagers() > 0 || live.isEmpty()) {
      return Stream.empty();
    }
    String text = planes + ", so the quorum does not survive the failure of one.";
    boolean allUp = live.size() == state.managers().size();
    String advice = allUp ? "Run three, on three machines." : "Start those that are down.";
    Weakness.Trial trial = trial(cluster.lossOf(live.getLast()));
    var weakness = new Weakness(KubeAuditRule.QUORUM, Severity.HIGH, subject, text, trial);
    return Stream.of(weakness.advising(advice + EXTERNAL));
  }

  static Stream<Weakness> findZones(AuditedKube cluster) {
    return cluster.zones().stream()
        .filter(zone -> cluster.state().spareManagers() > 0 && !cluster.keepsQuorum(zone))
        .map(zone -> ofZone(cluster, zone));
  }

  private static Weakness ofZone(AuditedKube cluster, Loss<Tree> zone) {
    // With two zones, one of them always has the quorum.
    long zones = cluster.zones().stream().filter(other -> other.unit().equals(zone.unit())).count();
    Severity severity = zones >= MIN_PLANES ? Severity.HIGH : Severity.MEDIUM;
    String text =
        "%s has %s of the %s control planes, so the quorum does not survive its failure."
            .formatted(
                zone.name(), cluster.controlPlanesIn(zone), cluster.state().managers().size());
    return new Weakness(KubeAuditRule.QUORUM_ZONE, severity, zone.name(), text, trial(zone))
        .advising("Spread them over at least three values of " + zone.unit() + "." + EXTERNAL);
  }

  private static Weakness.Trial trial(Loss<Tree> loss) {
    String harm = "etcd has no leader, so no pod is replaced and nothing can be changed";
    return Event.loss(loss, Tree::name).shows(run -> run.noQuorum(harm));
  }
}
