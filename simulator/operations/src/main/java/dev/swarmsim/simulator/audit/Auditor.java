package dev.swarmsim.simulator.audit;

import dev.swarmsim.simulator.assumption.UserAssumptions;
import dev.swarmsim.simulator.rehearsal.Runs;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Checks a cluster: plays its everyday events, lets the rules name the causes of their harms, and
 * tries the fixes.
 */
public final class Auditor {

  private final Request request;
  private final Executor executor;

  /**
   * What to check.
   *
   * @param only the findings to examine; empty for all
   * @param all whether every finding gets its runs and its details, however long that takes
   */
  public record Request(List<FindingPattern> only, List<Waiver> waivers, boolean all) {}

  /**
   * @param executor performs the runs; each has a world of its own, so it may use several threads
   */
  public Auditor(Request request, Executor executor) {
    this.request = request;
    this.executor = executor;
  }

  /** Checks a cluster as it is. */
  public AuditReport check(AuditedCopy copy) {
    return check(copy, Optional.empty());
  }

  /**
   * Checks a cluster as a command has left it, and reports only what is new or worse.
   *
   * @param before the cluster without the command
   */
  public AuditReport checkChange(AuditedCopy before, AuditedCopy after) {
    return check(after, Optional.of(before));
  }

  private AuditReport check(AuditedCopy copy, Optional<AuditedCopy> before) {
    boolean surveyed =
        copy.hasQuorum()
            && (request.only().isEmpty()
                || request.only().stream().anyMatch(FindingPattern::needsEvents));
    Optional<Survey> survey = Optional.of(copy).filter(any -> surveyed).map(this::survey);
    var suspects = new ArrayList<>(copy.suspects());
    var earlier = new ArrayList<>(before.map(AuditedCopy::suspects).orElse(List.of()));
    var selection = new Selection(copy.assumptions());
    List<Weakness> open = selection.open(suspects, earlier);
    var findings =
        new ArrayList<>(
            examine(copy, open, ids(suspects), () -> survey.ifPresent(Survey::compute)));

    // A suspect that its trial has cleared explains nothing.
    Set<String> cleared = ids(open);
    findings.forEach(one -> cleared.remove(one.weakness().id()));
    List<Weakness> causes = suspects.stream().filter(one -> !cleared.contains(one.id())).toList();
    List<ExaminedWeakness> others = survey.map(one -> one.unexplained(causes)).orElse(List.of());
    if (!others.isEmpty()) {
      before
          .filter(AuditedCopy::hasQuorum)
          .ifPresent(old -> earlier.addAll(weaknesses(survey(old).unexplained(earlier))));
    }
    Set<String> reported = ids(selection.open(weaknesses(others), earlier));
    others.stream().filter(one -> reported.contains(one.weakness().id())).forEach(findings::add);
    var firstOfKind = new HashMap<List<Object>, Integer>();
    Function<ExaminedWeakness, List<Object>> kind =
        one -> List.of(one.weakness().severity(), one.weakness().rule());
    findings.forEach(one -> firstOfKind.putIfAbsent(kind.apply(one), firstOfKind.size()));
    findings.sort(
        Comparator.comparing((ExaminedWeakness one) -> one.weakness().severity())
            .thenComparing(kind.andThen(firstOfKind::get)));
    suspects.addAll(weaknesses(others));

    Set<String> ids = ids(suspects);
    return new AuditReport(
        request,
        copy,
        findings,
        survey
            .map(one -> new SurveyReport(one.outcomes(), one.accepted()))
            .orElse(new SurveyReport(List.of(), Map.of())),
        selection.waived,
        request.waivers().stream()
            .filter(
                waiver ->
                    (surveyed || !waiver.findings().needsEvents())
                        && suspects.stream().noneMatch(waiver.findings()::matches))
            .toList(),
        before.map(
            any ->
                new AuditReport.Change(
                    selection.old,
                    earlier.stream().map(Weakness::id).filter(id -> !ids.contains(id)).toList())));
  }

  private Survey survey(AuditedCopy copy) {
    return new Survey(copy.events(request.all()), request.all(), executor);
  }

  private static Set<String> ids(List<Weakness> weaknesses) {
    return weaknesses.stream().map(Weakness::id).collect(Collectors.toCollection(HashSet::new));
  }

  private static List<Weakness> weaknesses(List<ExaminedWeakness> findings) {
    return findings.stream().map(ExaminedWeakness::weakness).toList();
  }

  /** Sorts out the weaknesses that are not requested, not new, waived or ruled out. */
  private final class Selection {
    private final Map<String, Waiver> waived = new LinkedHashMap<>();
    private final UserAssumptions assumptions;
    private int old;

    Selection(UserAssumptions assumptions) {
      this.assumptions = assumptions;
    }

    List<Weakness> open(List<Weakness> suspects, List<Weakness> earlier) {
      Map<String, Severity> known =
          earlier.stream()
              .filter(one -> !(one.proof() instanceof Weakness.Unexamined))
              .collect(
                  Collectors.toMap(Weakness::id, Weakness::severity, (first, second) -> first));
      var open = new ArrayList<Weakness>();
      for (Weakness suspect : suspects) {
        Optional<Waiver> waiver =
            request.waivers().stream().filter(one -> one.findings().matches(suspect)).findFirst();
        if (!request.only().isEmpty()
            && !suspect.rule().concernsAll()
            && request.only().stream().noneMatch(pattern -> pattern.matches(suspect))) {
          continue;
        }
        if (known.containsKey(suspect.id())
            && known.get(suspect.id()).compareTo(suspect.severity()) <= 0) {
          old++;
        } else if (waiver.isPresent()) {
          waived.put(suspect.id(), waiver.get());
        } else {
          suspect.under(assumptions).ifPresent(open::add);
        }
      }
      return open;
    }
  }

  private List<ExaminedWeakness> examine(
      AuditedCopy copy, List<Weakness> suspects, Set<String> ids, Runnable meanwhile) {
    var remedies = new HashMap<String, List<Remedy>>();
    suspects.forEach(
        one -> remedies.put(one.id(), one.isDecided() ? one.remedies().get() : List.of()));
    var runs = new TrialRuns(copy, ids, remedies);
    boolean unlimited = request.all() || !request.only().isEmpty();
    var counts = new HashMap<AuditRule, Integer>();
    int costly = 0;
    var started = new ArrayList<CompletableFuture<List<ExaminedWeakness>>>();
    var examined = new HashMap<String, ExaminedWeakness>();
    for (List<Weakness> batch : batches(copy, suspects)) {
      int ofRule = counts.merge(batch.getFirst().rule(), 1, Integer::sum);
      boolean free =
          batch.stream().allMatch(one -> one.trial().isEmpty() && remedies.get(one.id()).isEmpty());
      if (unlimited || free || copy.affords(ofRule, ++costly)) {
        started.add(CompletableFuture.supplyAsync(() -> runs.examine(batch), executor));
      } else {
        batch.forEach(
            suspect ->
                examined.put(
                    suspect.id(),
                    runs.untried(
                        suspect,
                        "in a %s of this size, that needs --only or --all"
                            .formatted(copy.terms().cluster()))));
      }
    }
    meanwhile.run();
    Runs.join(started)
        .forEach(batch -> batch.forEach(one -> examined.put(one.weakness().id(), one)));
    return suspects.stream()
        .map(Weakness::id)
        .filter(examined::containsKey)
        .map(examined::get)
        .toList();
  }

  /** Groups the suspects that share their runs. Two fixes for one subject would hide each other. */
  private static Collection<List<Weakness>> batches(AuditedCopy copy, List<Weakness> suspects) {
    var batches = new LinkedHashMap<List<Object>, List<Weakness>>();
    var repeats = new HashMap<List<Object>, Integer>();
    for (Weakness suspect : suspects) {
      Object key = copy.batch(suspect);
      int repeat = repeats.merge(List.of(key, suspect.subject()), 1, Integer::sum);
      batches.computeIfAbsent(List.of(key, repeat), unused -> new ArrayList<>()).add(suspect);
    }
    return batches.values();
  }
}
