package dev.swarmsim.simulator.survive;

import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.advice.Prose;
import dev.swarmsim.simulator.rehearsal.Shortfalls;
import dev.swarmsim.simulator.rehearsal.SwarmState;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;

/** Names the smallest failure that costs the quorum, and the smallest that harms each service. */
final class WeakPoints {
  private WeakPoints() {}

  /** Returns one sentence for each, beginning with the failure of the fewest nodes. */
  static List<String> of(SurvivalTable table) {
    SwarmState state = table.state();
    var bySubject = new LinkedHashMap<String, String>();
    for (SurvivalTable.Case one :
        table.harmful().stream()
            .sorted(Comparator.comparingInt(harmful -> harmful.loss().nodes().size()))
            .toList()) {
      if (one.outcome().quorum()) {
        one.outcome()
            .shortages()
            .forEach(
                shortage ->
                    bySubject.computeIfAbsent(
                        shortage.service(), name -> service(state, one.loss(), shortage)));
      } else {
        bySubject.computeIfAbsent(
            one.loss().parts().size() == 1
                ? "quorum by " + one.loss().unit()
                : "quorum by " + Loss.NODE,
            subject -> quorum(state, one.loss()));
      }
    }
    return bySubject.values().stream().distinct().toList();
  }

  private static String quorum(SwarmState state, Loss loss) {
    if (!state.hasQuorum()) {
      return "the swarm has no quorum even now";
    }
    long left =
        state.managers().stream()
            .filter(node -> state.isUp(node) && !loss.nodes().contains(node))
            .count();
    return "losing %s leaves %s of %s, which is no quorum"
        .formatted(loss.name(), left, Prose.count(state.managers().size(), "manager"));
  }

  private static String service(SwarmState state, Loss loss, LossOutcome.Shortage shortage) {
    Service service = state.store().named(ObjectKind.SERVICE, shortage.service()).orElseThrow();
    return Shortfalls.confinement(state, service, loss.nodes().stream().map(state::name).toList())
        .orElseGet(
            () -> "%s without %s: %s".formatted(shortage.brief(), loss.name(), shortage.reason()));
  }
}
