package dev.swarmsim.simulator.advice.survive;

import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.rehearsal.NodeInventory;
import dev.swarmsim.simulator.base.text.Prose;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;

/** Names the smallest failure that costs the quorum, and the smallest that harms each service. */
final class WeakPoints {
  private WeakPoints() {}

  /** Returns the sentences, beginning with the failure of the fewest nodes. */
  static <N> List<String> of(SurvivalTable<N> table) {
    NodeInventory<N> state = table.state();
    var subjects = new HashSet<String>();
    var sentences = new LinkedHashSet<String>();
    for (SurvivalTable.Case<N> one :
        table.harmful().stream()
            .sorted(Comparator.comparingInt(harmful -> harmful.loss().nodes().size()))
            .toList()) {
      Loss<N> loss = one.loss();
      if (one.outcome().quorum()) {
        sentences.addAll(
            services(
                table.study(),
                loss,
                one.outcome().certain().stream()
                    .filter(shortage -> !subjects.contains(shortage.service()))
                    .toList()));
        one.outcome().certain().forEach(shortage -> subjects.add(shortage.service()));
        for (Harm harm : one.outcome().others()) {
          if (harm.isCertain() && subjects.add(harm.key())) {
            sentences.add("without " + loss.name() + ", " + harm.text());
          }
        }
      } else if (subjects.add(
          "quorum by " + (loss.parts().size() == 1 ? loss.unit() : Loss.NODE))) {
        sentences.add(quorum(state, loss));
      }
    }
    return List.copyOf(sentences);
  }

  private static <N> String quorum(NodeInventory<N> state, Loss<N> loss) {
    if (!state.hasQuorum()) {
      return "the " + state.words().cluster() + " has no quorum even now";
    }
    long left =
        state.managers().stream()
            .filter(node -> state.isUp(node) && !loss.nodes().contains(node))
            .count();
    return "losing %s leaves %s of %s, which is no quorum"
        .formatted(
            loss.name(), left, Prose.count(state.managers().size(), state.words().manager()));
  }

  /** Services that are short for the same reason share a sentence. */
  private static <N> List<String> services(
      LossStudy<N> study, Loss<N> loss, List<LossOutcome.Shortage> shortages) {
    var sentences = new ArrayList<String>();
    var byReason = new LinkedHashMap<String, List<String>>();
    for (LossOutcome.Shortage shortage : shortages) {
      study
          .confinement(shortage.service(), loss)
          .ifPresentOrElse(
              sentences::add,
              () ->
                  byReason
                      .computeIfAbsent(shortage.reason(), _ -> new ArrayList<>())
                      .add(shortage.brief()));
    }
    byReason.forEach((reason, names) ->
        sentences.add("losing %s leaves %s: %s".formatted(loss.name(), Prose.list(names), reason)));
    return sentences;
  }
}
