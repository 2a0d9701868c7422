package dev.swarmsim.simulator.advice.survive;

import dev.swarmsim.simulator.advice.assumption.UserAssumptions;
import dev.swarmsim.simulator.advice.rehearsal.NodeInventory;
import dev.swarmsim.simulator.advice.rehearsal.Runs;
import dev.swarmsim.simulator.base.time.RandomStreams;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * The outcomes of many failures.
 *
 * @param <N> the orchestrator's object for a node
 * @param cases the failures, the worst first
 */
public record SurvivalTable<N>(LossStudy<N> study, List<Case<N>> cases) {
  private static final Comparator<Case<?>> WORST_FIRST =
      Comparator.comparing(Case::outcome, LossOutcome.BY_HARM.reversed());

  /**
   * One failure.
   *
   * @param outcome the worst outcome that was computed or seen in the run
   * @param varies whether another timing had another outcome
   * @param run its full run, if it has one
   */
  public record Case<N>(Loss<N> loss, LossOutcome outcome, boolean varies, Optional<LossRun> run) {
    private Case<N> with(LossRun full) {
      boolean differs = !full.outcome().harm().equals(outcome.harm());
      boolean worse = differs && LossOutcome.BY_HARM.compare(full.outcome(), outcome) > 0;
      return new Case<>(
          loss,
          worse || (!differs && full.outcome().isTimed()) ? full.outcome() : outcome,
          varies || differs,
          Optional.of(full));
    }
  }

  /**
   * Computes all failures and verifies some.
   *
   * @param runs the number of full runs: half for the worst failures, half for a random sample
   */
  public static <N> SurvivalTable<N> of(LossStudy<N> study, List<Loss<N>> losses, int runs) {
    return of(study, losses, runs, UserAssumptions.none());
  }

  /** Like {@link #of(LossStudy, List, int)}, without the harms that the user accepts. */
  public static <N> SurvivalTable<N> of(
      LossStudy<N> study, List<Loss<N>> losses, int runs, UserAssumptions assumptions) {
    var cases = new ArrayList<Case<N>>();
    for (Loss<N> loss : losses) {
      study.opened().checkCancelled();
      List<LossOutcome> outcomes =
          study.outcomes(loss).stream()
              .map(one -> one.under(assumptions, loss))
              .sorted(LossOutcome.BY_HARM.reversed())
              .toList();
      cases.add(
          new Case<>(
              loss,
              outcomes.getFirst(),
              !outcomes.getFirst().harm().equals(outcomes.getLast().harm()),
              Optional.empty()));
    }
    cases.sort(WORST_FIRST);
    List<Integer> chosen =
        List.copyOf(
            toVerify(cases, Math.min(runs, cases.size()), study.opened().scenario().seed()));
    var started = new ArrayList<CompletableFuture<LossRun>>();
    for (int index : chosen) {
      Loss<N> loss = cases.get(index).loss();
      started.add(study.opened().beside(() -> study.run(loss)));
    }
    Iterator<LossRun> results = Runs.join(started).iterator();
    for (int index : chosen) {
      Case<N> computed = cases.get(index);
      cases.set(index, computed.with(results.next().under(assumptions, computed.loss())));
    }
    cases.sort(WORST_FIRST);
    return new SurvivalTable<>(study, List.copyOf(cases));
  }

  /** Losses of the quorum are all alike, so only the worst of them counts among the worst. */
  private static <N> Set<Integer> toVerify(List<Case<N>> cases, int runs, long seed) {
    var chosen = new TreeSet<Integer>();
    IntStream.range(0, cases.size())
        .filter(index -> index == 0 || cases.get(index).outcome().quorum())
        .limit(Math.ceilDiv(runs, 2))
        .forEach(chosen::add);
    RandomGenerator random = new RandomStreams(seed).stream("verified-losses");
    while (chosen.size() < runs) {
      chosen.add(random.nextInt(cases.size()));
    }
    return chosen;
  }

  /** Returns the nodes before any failure. */
  public NodeInventory<N> state() {
    return study.state();
  }

  /** Returns the failures that have a full run, the worst first. */
  public List<Case<N>> verified() {
    return cases.stream().filter(one -> one.run().isPresent()).toList();
  }

  /** Returns the failures with lasting harm, the worst first. */
  public List<Case<N>> harmful() {
    return cases.stream().filter(one -> one.outcome().isHarmful()).toList();
  }
}
