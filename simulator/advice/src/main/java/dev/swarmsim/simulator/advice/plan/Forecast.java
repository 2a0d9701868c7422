package dev.swarmsim.simulator.advice.plan;

import dev.swarmsim.simulator.advice.harm.HarmCause;
import dev.swarmsim.simulator.advice.harm.Threshold;
import dev.swarmsim.simulator.advice.rehearsal.Runs;
import dev.swarmsim.simulator.advice.rehearsal.SteppedRun;
import dev.swarmsim.simulator.base.text.NaturalOrder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The plans of one command in several runs. */
public final class Forecast {

  /** Orders the changes of one object from the least harmful to the most. */
  public static final Comparator<ObjectChange> BY_ROLLOUT =
      Comparator.comparing(
          change -> change.rollout().orElse(null), Comparator.nullsFirst(Rollout.BY_HARM));

  private static final Pattern ID = Pattern.compile("\\b[a-z0-9]{25}\\b");

  private final Runs<Plan> runs;
  private final Plan worst;
  private final Set<String> harmed;
  private final List<Runs<ObjectChange>> changes;
  private final Optional<Plan> withoutNewImages;

  private Forecast(Runs<Plan> runs, Optional<Plan> withoutNewImages) {
    this.runs = runs;
    this.harmed =
        runs.results().stream()
            .flatMap(plan -> plan.harms().stream())
            .filter(Threshold.PLAN::counts)
            .map(harm -> harm.subject().name())
            .collect(Collectors.toSet());
    this.worst = runs.worst(Plan.BY_HARM);
    this.withoutNewImages = withoutNewImages;
    List<String> kinds = worst.wording().terms().kinds();
    this.changes =
        runs.grouped(Plan::changes, ObjectChange::key).stream()
            .sorted(
                Comparator.comparing(
                    same -> same.results().getFirst(),
                    Comparator.comparingInt((ObjectChange change) -> kinds.indexOf(change.kind()))
                        .thenComparing(
                            change -> change.kind() + " " + change.name(), NaturalOrder.INSTANCE)))
            .toList();
  }

  /** Returns the forecast of plans that were made elsewhere. */
  public static Forecast of(List<Plan> plans) {
    return new Forecast(
        Runs.of(plans.stream().sorted(Plan.BY_HARM.reversed()).toList()), Optional.empty());
  }

  /**
   * Plans a command in several runs, and in one more if an update needs an image that nothing has
   * run. A command that changes nothing has one run, since no order can matter.
   *
   * @param count empty for {@link Runs#usualCount}
   */
  public static <R extends SteppedRun<R>> Forecast of(
      R opened, Function<R, Plan> planner, OptionalInt count) {
    Plan first = planner.apply(opened);
    List<String> images =
        first.changes().stream()
            .filter(change -> change.operation() == ObjectChange.Operation.CHANGE)
            .flatMap(change -> change.untried().stream())
            .toList();
    List<CompletableFuture<Plan>> withoutImages =
        images.isEmpty()
            ? List.of()
            : List.of(opened.beside(() -> planner.apply(opened.freshWithout(images))));
    Runs<Plan> runs =
        Runs.after(
            first,
            opened,
            first.isInert() ? 1 : count.orElseGet(() -> Runs.usualCount(opened.state(), 1)),
            planner);
    return new Forecast(runs, Runs.join(withoutImages).stream().findFirst());
  }

  Runs<Plan> runs() {
    return runs;
  }

  /** Returns the plan with the most harm. */
  Plan worst() {
    return worst;
  }

  /** Returns the changes of each object that any run affects, by kind and name. */
  public List<Runs<ObjectChange>> changes() {
    return changes;
  }

  /** Returns whether any run is rejected, or does harm that fails a plan. */
  public boolean isBlocked() {
    return runs.results().stream().anyMatch(Plan::isBlocked);
  }

  /** Returns the client's different errors; those that differ only in random ids are one. */
  List<Runs<String>> errors() {
    return runs.grouped(Plan::errors, error -> ID.matcher(error).replaceAll(""));
  }

  /** Names the changes whose effect the copy cannot show, such as "service web (env)". */
  List<String> unjudged(boolean withDoubted) {
    var names = new ArrayList<String>();
    for (Runs<ObjectChange> same : changes) {
      ObjectChange change = shown(same);
      List<String> parts = worst.wording().unjudged(change);
      if (!parts.isEmpty() && (withDoubted || !worst.wording().hasOwnDoubt(change))) {
        names.add("%s %s (%s)".formatted(change.kind(), change.name(), String.join(", ", parts)));
      }
    }
    return names;
  }

  /** Returns the submitted services that no run changes. */
  public List<String> unchanged() {
    return runs.results().stream()
        .flatMap(plan -> plan.unchanged().stream())
        .distinct()
        .filter(name ->
            changes.stream()
                .map(same -> same.results().getFirst().key())
                .noneMatch(List.of(worst.wording().terms().workload(), name)::equals))
        .toList();
  }

  /** Returns the different outcomes for a service's tasks, the worst first; times do not count. */
  static List<Runs<Rollout>> outcomes(Runs<ObjectChange> change) {
    return change.grouped(one -> one.rollout().stream().toList(), Rollout::outcome).stream()
        .sorted(
            Comparator.comparing(same -> same.worst(Rollout.BY_HARM), Rollout.BY_HARM.reversed()))
        .toList();
  }

  /** Returns whether all runs agree in everything but times. */
  boolean isExact() {
    return errors().stream().allMatch(Runs::isAll)
        && changes.stream()
            .allMatch(
                change -> change.isAll() && outcomes(change).stream().allMatch(Forecast::agrees));
  }

  /** Returns whether all runs have this outcome, and with the same numbers. */
  private static boolean agrees(Runs<Rollout> outcome) {
    return outcome.isAll() && outcome.grouped(List::of, Rollout::counts).size() == 1;
  }

  /** Returns the change that stands for all runs: the one with the worst rollout. */
  public static ObjectChange shown(Runs<ObjectChange> change) {
    return change.worst(BY_ROLLOUT);
  }

  /** Returns a service's rollout if its image, which no task has run, cannot be pulled. */
  Optional<Rollout> withoutNewImage(ObjectChange change) {
    return withoutNewImages.stream()
        .flatMap(plan -> plan.changes().stream())
        .filter(other -> !change.untried().isEmpty() && other.key().equals(change.key()))
        .flatMap(other -> other.rollout().stream())
        .filter(rollout -> rollout.reason().is(HarmCause.IMAGE))
        .filter(rollout ->
            change.rollout().map(Rollout::reason).filter(rollout.reason()::equals).isEmpty())
        .findFirst();
  }

  /**
   * Returns whether a rollout that does not converge is due to the command, and not to earlier
   * trouble.
   */
  boolean isToBlame(Rollout rollout) {
    return harmed.contains(rollout.impact().name());
  }
}
