package dev.swarmsim.simulator.audit;

import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.rehearsal.Rehearsal;
import dev.swarmsim.simulator.rehearsal.SwarmState;
import dev.swarmsim.simulator.rehearsal.Unknowns;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;

/** Checks a swarm: finds suspects, confirms them in runs, and tries their fixes. */
public final class Auditor {
  /**
   * The nodes and tasks that the batches of one rule simulate, unless that leaves fewer than two.
   */
  private static final int BUDGET = 3_000;

  private final Request request;
  private final Executor executor;

  /**
   * What to check.
   *
   * @param labels the labels whose nodes fail together
   * @param only the findings to examine; empty for all
   * @param all whether every finding gets its runs and its details, however long that takes
   */
  public record Request(
      List<String> labels, List<FindingPattern> only, List<Waiver> waivers, boolean all) {}

  /**
   * @param executor performs the runs; each has a world of its own, so it may use several threads
   */
  public Auditor(Request request, Executor executor) {
    this.request = request;
    this.executor = executor;
  }

  /** Checks a swarm as it is. */
  public AuditReport check(Rehearsal swarm) {
    return check(swarm, Optional.empty());
  }

  /**
   * Checks a swarm as a command has left it, and reports only what is new or worse.
   *
   * @param before the swarm without the command
   * @param after the scenario that ends once the command has taken effect
   */
  public AuditReport checkChange(Rehearsal before, ScenarioSpec after) {
    return check(
        before.reopen(after),
        Optional.of(AuditRule.suspects(new AuditedSwarm(before, request.labels()))));
  }

  private AuditReport check(Rehearsal swarm, Optional<List<Weakness>> earlier) {
    var audited = new AuditedSwarm(swarm, request.labels());
    List<Weakness> suspects = AuditRule.suspects(audited);
    Set<String> ids = suspects.stream().map(Weakness::id).collect(Collectors.toSet());
    Map<String, Severity> known =
        earlier.orElse(List.of()).stream()
            .collect(Collectors.toMap(Weakness::id, Weakness::severity, (first, second) -> first));
    var open = new ArrayList<Weakness>();
    var waived = new LinkedHashMap<String, Waiver>();
    int old = 0;
    for (Weakness suspect : suspects) {
      Optional<Waiver> waiver =
          request.waivers().stream().filter(one -> one.findings().matches(suspect)).findFirst();
      if (!request.only().isEmpty()
          && request.only().stream().noneMatch(pattern -> pattern.matches(suspect))) {
        continue;
      }
      if (known.containsKey(suspect.id())
          && known.get(suspect.id()).compareTo(suspect.severity()) <= 0) {
        old++;
      } else if (waiver.isPresent()) {
        waived.put(suspect.id(), waiver.get());
      } else {
        open.add(suspect);
      }
    }
    int oldCount = old;
    return new AuditReport(
        request,
        audited,
        Unknowns.of(swarm.scenario()),
        examine(swarm, audited.state(), open, ids),
        waived,
        request.waivers().stream()
            .filter(waiver -> suspects.stream().noneMatch(waiver.findings()::matches))
            .toList(),
        earlier.map(
            before ->
                new AuditReport.Change(
                    oldCount,
                    before.stream().map(Weakness::id).filter(id -> !ids.contains(id)).toList())));
  }

  private List<ExaminedWeakness> examine(
      Rehearsal swarm, SwarmState state, List<Weakness> suspects, Set<String> ids) {
    var remedies = new HashMap<String, List<Remedy>>();
    var batches = new LinkedHashMap<List<Object>, List<Weakness>>();
    for (Weakness suspect : suspects) {
      remedies.put(suspect.id(), suspect.remedies().get());
      batches
          .computeIfAbsent(
              List.of(
                  suspect.rule(),
                  suspect.proof() instanceof WeaknessTrial trial ? trial.batch() : suspect.id()),
              key -> new ArrayList<>())
          .add(suspect);
    }
    var runs = new TrialRuns(swarm, request.labels(), ids, remedies);
    int size = state.nodes().size() + state.store().all(ObjectKind.TASK).size();
    int limit =
        request.all() || !request.only().isEmpty() ? Integer.MAX_VALUE : Math.max(2, BUDGET / size);
    var counts = new EnumMap<AuditRule, Integer>(AuditRule.class);
    var started = new ArrayList<CompletableFuture<List<ExaminedWeakness>>>();
    var examined = new HashMap<String, ExaminedWeakness>();
    for (List<Weakness> batch : batches.values()) {
      if (counts.merge(batch.getFirst().rule(), 1, Integer::sum) <= limit) {
        started.add(CompletableFuture.supplyAsync(() -> runs.examine(batch), executor));
      } else {
        batch.forEach(
            suspect ->
                examined.put(
                    suspect.id(),
                    runs.untried(suspect, "in a swarm of this size, that needs --only or --all")));
      }
    }
    try {
      started.forEach(batch -> batch.join().forEach(one -> examined.put(one.weakness().id(), one)));
    } catch (CompletionException failed) {
      started.forEach(batch -> batch.cancel(false));
      throw failed.getCause() instanceof RuntimeException cause ? cause : failed;
    }
    return suspects.stream()
        .map(Weakness::id)
        .filter(examined::containsKey)
        .map(examined::get)
        .toList();
  }
}
