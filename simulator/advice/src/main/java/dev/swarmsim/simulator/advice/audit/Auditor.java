package dev.swarmsim.simulator.advice.audit;

import dev.swarmsim.simulator.advice.assumption.UserAssumptions;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.rehearsal.Runs;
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
import java.util.stream.Stream;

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
    return check(copy, Optional.empty(), List.of());
  }

  /**
   * Checks a cluster as a command has left it, and reports only what is new or worse.
   *
   * @param before the cluster without the command
   * @param done the harms of the command itself
   */
  public AuditReport checkChange(AuditedCopy before, AuditedCopy after, List<Harm> done) {
    return check(after, Optional.of(before), done);
  }

  private AuditReport check(AuditedCopy copy, Optional<AuditedCopy> before, List<Harm> done) {
    boolean surveyed =
        copy.hasQuorum()
            && (request.only().isEmpty()
                || request.only().stream().anyMatch(FindingPattern::needsEvents));

    var suspects = new ArrayList<>(copy.suspects());
    var earlier = new ArrayList<>(before.map(AuditedCopy::suspects).orElse(List.of()));
    var selection = new Selection(copy.assumptions());
    List<Weakness> open = selection.open(suspects, earlier);
    var examination = new Examination(copy, open, ids(suspects));
    var runs = new EventRuns(copy, examination.afforded, executor);
    Optional<Survey> survey = surveyed ? Optional.of(survey(copy, runs)) : Optional.empty();
    examination.start(runs);
    survey.ifPresent(Survey::finish);
    var findings = new ArrayList<>(examination.findings());

    // A suspect that its trial has cleared explains nothing.
    Set<String> cleared = ids(open);
    findings.forEach(one -> cleared.remove(one.weakness().id()));
    List<Weakness> causes = suspects.stream().filter(one -> !cleared.contains(one.id())).toList();
    List<ExaminedWeakness> others = survey.map(one -> one.unexplained(causes)).orElse(List.of());
    if (!others.isEmpty() && before.isPresent() && before.get().hasQuorum()) {
      Survey old = survey(before.get(), new EventRuns(before.get(), List.of(), executor));
      old.finish();
      earlier.addAll(weaknesses(old.unexplained(earlier)));
    }
    Set<String> reported = ids(selection.open(weaknesses(others), earlier));
    others.stream().filter(one -> reported.contains(one.weakness().id())).forEach(findings::add);
    List<Weakness> ofCommand = ofCommand(copy, done);
    for (Weakness one : selection.open(ofCommand, List.of())) {
      findings.removeIf(
          other -> other.weakness().id().equals(one.id()) && !other.weakness().isDecided());
      if (!ids(weaknesses(findings)).contains(one.id())) {
        findings.add(new ExaminedWeakness(one, "", Optional.empty(), Optional.empty()));
      }
    }
    suspects.addAll(ofCommand);
    var firstOfKind = new HashMap<List<Object>, Integer>();
    Function<ExaminedWeakness, List<Object>> kind =
        one -> List.of(one.weakness().severity(), one.weakness().rule());
    findings.forEach(one -> firstOfKind.putIfAbsent(kind.apply(one), firstOfKind.size()));
    findings.sort(
        Comparator.comparing((ExaminedWeakness one) -> one.weakness().severity())
            .thenComparing(kind.andThen(firstOfKind::get)));
    suspects.addAll(weaknesses(others));

    Set<String> ids = ids(suspects);
    var unused = new ArrayList<>(request.waivers());
    unused.removeIf(waiver -> !surveyed && waiver.findings().needsEvents());
    unused.removeIf(waiver -> suspects.stream().anyMatch(waiver.findings()::matches));
    List<String> resolved =
        earlier.stream().map(Weakness::id).filter(id -> !ids.contains(id)).toList();
    Optional<AuditReport.Change> change =
        before.isPresent()
            ? Optional.of(new AuditReport.Change(selection.old, resolved))
            : Optional.empty();
    SurveyReport events = survey.map(Survey::report).orElse(new SurveyReport(List.of(), Map.of()));
    return new AuditReport(request, copy, findings, events, selection.waived, unused, change);
  }

  /**
   * Returns the data and routes that a command has lost. The cluster that it leaves no longer shows
   * them.
   */
  private static List<Weakness> ofCommand(AuditedCopy after, List<Harm> done) {
    List<Harm> lost =
        done.stream().filter(harm -> harm.concernsFiles() || harm.is(Harm.Kind.ROUTE)).toList();
    if (lost.isEmpty()) {
      return List.of();
    }
    EverydayEvents events = after.events(false);
    var found = new ArrayList<Weakness>();
    for (Harm harm : lost) {
      HarmRule rule = HarmRule.of(harm);
      String text = "With this deployment, " + harm.text() + ".";
      found.add(
          new Weakness(rule, Severity.CRITICAL, events.subject(harm), text, events.show(harm))
              .advising(rule.advice())
              .dependingOn(harm.reason().doubt().stream().toList()));
    }
    return List.copyOf(found);
  }

  private Survey survey(AuditedCopy copy, EventRuns runs) {
    return new Survey(copy.events(request.all()), request.all(), runs);
  }

  private static Set<String> ids(List<Weakness> weaknesses) {
    return weaknesses.stream().map(Weakness::id).collect(Collectors.toCollection(HashSet::new));
  }

  private static List<Weakness> weaknesses(List<ExaminedWeakness> findings) {
    return findings.stream().map(ExaminedWeakness::weakness).toList();
  }

  /** Sorts out the weaknesses that are not requested, not new, waived or ruled out. */
  private final class Selection {
    private final Map<String, AuditReport.Waived> waived = new LinkedHashMap<>();
    private final UserAssumptions assumptions;
    private int old;

    Selection(UserAssumptions assumptions) {
      this.assumptions = assumptions;
    }

    List<Weakness> open(List<Weakness> suspects, List<Weakness> earlier) {
      Map<String, Severity> known =
          earlier.stream()
              .filter(one -> !(one.proof() instanceof Weakness.Unexamined))
              .collect(Collectors.toMap(Weakness::id, Weakness::severity, (first, _) -> first));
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
          waived.put(suspect.id(), new AuditReport.Waived(suspect, waiver.get()));
        } else {
          suspect.under(assumptions).ifPresent(open::add);
        }
      }
      return open;
    }
  }

  /** Confirms suspects and tries their fixes, as far as the size of the cluster allows. */
  private final class Examination {
    private final List<Weakness> suspects;
    private final FixRuns fixes;
    private final List<List<Weakness>> afforded = new ArrayList<>();
    private final List<CompletableFuture<List<ExaminedWeakness>>> started = new ArrayList<>();
    private final Map<String, ExaminedWeakness> examined = new HashMap<>();

    Examination(AuditedCopy copy, List<Weakness> suspects, Set<String> knownIds) {
      var remedies = new HashMap<String, List<Remedy>>();
      suspects.forEach(
          one -> remedies.put(one.id(), one.isDecided() ? one.remedies().get() : List.of()));
      this.suspects = suspects;
      this.fixes = new FixRuns(copy, knownIds, remedies);
      boolean unlimited = request.all() || !request.only().isEmpty();
      String why = "in a " + copy.terms().cluster() + " of this size, that needs --only or --all";
      var counts = new HashMap<AuditRule, Integer>();
      int costly = 0;
      for (List<Weakness> batch : batches(copy.mixesRules(), suspects)) {
        int ofRule = counts.merge(batch.getFirst().rule(), 1, Integer::sum);
        boolean free =
            batch.stream()
                .allMatch(one -> one.trial().isEmpty() && remedies.get(one.id()).isEmpty());
        if (unlimited || free || copy.affords(ofRule, ++costly)) {
          afforded.add(batch);
        } else {
          batch.forEach(suspect -> examined.put(suspect.id(), fixes.untried(suspect, why)));
        }
      }
    }

    void start(EventRuns runs) {
      for (List<Weakness> batch : afforded) {
        Optional<Event> event = EventRuns.eventOf(batch);
        started.add(
            event.isPresent()
                ? runs.start(event.get()).thenApplyAsync(run -> fixes.examine(batch, run), executor)
                : CompletableFuture.supplyAsync(
                    () -> fixes.withFixes(batch, Map.of(), Optional.empty()), executor));
      }
    }

    List<ExaminedWeakness> findings() {
      Runs.join(started)
          .forEach(batch -> batch.forEach(one -> examined.put(one.weakness().id(), one)));
      return suspects.stream().flatMap(one -> Stream.ofNullable(examined.get(one.id()))).toList();
    }
  }

  /** Groups the suspects that share their runs. Two fixes for one subject would hide each other. */
  private static Collection<List<Weakness>> batches(boolean mixed, List<Weakness> suspects) {
    var batches = new LinkedHashMap<List<Object>, List<Weakness>>();
    var repeats = new HashMap<List<Object>, Integer>();
    for (Weakness suspect : suspects) {
      Optional<Object> event = suspect.trial().map(trial -> trial.event().batch());
      Object key = mixed ? event : List.of(suspect.rule(), event.orElse(suspect.id()));
      int repeat = repeats.merge(List.of(key, suspect.subject()), 1, Integer::sum);
      batches.computeIfAbsent(List.of(key, repeat), _ -> new ArrayList<>()).add(suspect);
    }
    return batches.values();
  }
}
