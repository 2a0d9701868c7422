package dev.swarmsim.simulator.plan;

import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.rehearsal.Finding;
import dev.swarmsim.simulator.rehearsal.Rehearsal;
import dev.swarmsim.simulator.rehearsal.Runs;
import dev.swarmsim.simulator.rehearsal.SwarmState;
import dev.swarmsim.simulator.stack.Namespace;
import dev.swarmsim.simulator.text.NaturalOrder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The plans of one command in several runs. */
public final class Forecast {
  /** Orders plans from the least harmful to the most. */
  static final Comparator<DeploymentPlan> BY_HARM =
      Comparator.comparing((DeploymentPlan plan) -> plan.error().isPresent())
          .thenComparing(
              plan ->
                  plan.rollouts().stream()
                      .map(Rollout::ending)
                      .max(Comparator.naturalOrder())
                      .orElse(Rollout.Ending.CONVERGED))
          .thenComparingInt(
              plan ->
                  plan.rollouts().stream()
                      .mapToInt(rollout -> rollout.impact().before() - rollout.impact().fewest())
                      .sum())
          .thenComparingInt(plan -> plan.changes().size());

  private static final Comparator<ObjectChange> BY_ROLLOUT =
      Comparator.comparing(
          change -> change.rollout().orElse(null), Comparator.nullsFirst(Rollout.BY_HARM));

  private static final List<String> KINDS =
      List.of("cluster", "node", "network", "secret", "config", "service");
  private static final Pattern ID = Pattern.compile("\\b[a-z0-9]{25}\\b");

  private final Runs<DeploymentPlan> runs;
  private final DeploymentPlan worst;
  private final List<Runs<ObjectChange>> changes;
  private final Optional<DeploymentPlan> withoutNewImages;
  private final SortedMap<String, List<String>> keptNetworks;

  private Forecast(
      Runs<DeploymentPlan> runs,
      Optional<DeploymentPlan> withoutNewImages,
      SortedMap<String, List<String>> keptNetworks) {
    this.keptNetworks = keptNetworks;
    this.runs = runs;
    this.worst = runs.worst(BY_HARM);
    this.withoutNewImages = withoutNewImages;
    this.changes =
        runs.grouped(DeploymentPlan::changes, Forecast::subject).stream()
            .sorted(
                Comparator.comparing(
                    same -> same.results().getFirst(),
                    Comparator.comparingInt((ObjectChange change) -> KINDS.indexOf(change.kind()))
                        .thenComparing(ObjectChange::name, NaturalOrder.INSTANCE)))
            .toList();
  }

  /** Returns the forecast of plans that were made elsewhere. */
  public static Forecast of(List<DeploymentPlan> plans) {
    return new Forecast(Runs.of(plans), Optional.empty(), new TreeMap<>());
  }

  /**
   * Plans a command in several runs, and in one more if an update needs an image that no task has
   * run. A command that succeeds and changes nothing has one run, since no order can matter.
   *
   * @param count empty for {@link Runs#usualCount}
   */
  public static Forecast of(
      Rehearsal swarm, PlannedCommand command, boolean withValues, OptionalInt count) {
    Function<Rehearsal, DeploymentPlan> planner = run -> Planner.plan(run, command, withValues);
    DeploymentPlan first = planner.apply(swarm);
    Runs<DeploymentPlan> runs =
        Runs.after(
            first,
            swarm,
            isInert(first) ? 1 : count.orElseGet(() -> Runs.usualCount(first.after(), 1)),
            planner);
    List<String> images =
        first.changes().stream()
            .filter(change -> change.operation() == ObjectChange.Operation.CHANGE)
            .flatMap(change -> change.rollout().stream())
            .flatMap(
                rollout ->
                    Assumptions.untriedImage(first.before(), rollout.impact().service()).stream())
            .toList();
    return new Forecast(
        runs,
        images.isEmpty()
            ? Optional.empty()
            : Optional.of(planner.apply(swarm.freshWithout(images))),
        KeptNetworks.of(first, command));
  }

  static boolean isInert(DeploymentPlan plan) {
    return plan.changes().isEmpty() && plan.error().isEmpty();
  }

  /** Identifies an object across runs. {@code service create} may generate another name in each. */
  private static List<Object> subject(ObjectChange change) {
    boolean createdAlone =
        change.operation() == ObjectChange.Operation.ADD
            && change
                .rollout()
                .filter(
                    rollout ->
                        Namespace.of(rollout.impact().service().getSpec().getAnnotations())
                            .isEmpty())
                .isPresent();
    return List.of(change.kind(), createdAlone ? "" : change.name());
  }

  Runs<DeploymentPlan> runs() {
    return runs;
  }

  /** Returns the plan with the most harm. */
  DeploymentPlan worst() {
    return worst;
  }

  /** Returns the changes of each object that any run affects, by kind and name. */
  public List<Runs<ObjectChange>> changes() {
    return changes;
  }

  /** Returns whether any run is rejected, costs the quorum or does not converge. */
  public boolean isBlocked() {
    return runs.results().stream().anyMatch(DeploymentPlan::isBlocked);
  }

  /** Returns docker's different errors; those that differ only in random ids are one. */
  List<Runs<String>> errors() {
    return runs.grouped(
        plan -> plan.error().stream().toList(), error -> ID.matcher(error).replaceAll(""));
  }

  /** Returns the settings of the stack file that have no effect, by existing network. */
  SortedMap<String, List<String>> keptNetworks() {
    return keptNetworks;
  }

  /** Returns the submitted services that no run changes. */
  List<String> unchanged() {
    return runs.results().stream()
        .flatMap(plan -> plan.unchanged().stream())
        .distinct()
        .filter(
            name ->
                changes.stream()
                    .map(same -> subject(same.results().getFirst()))
                    .noneMatch(List.of("service", name)::equals))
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
  static ObjectChange shown(Runs<ObjectChange> change) {
    return change.worst(BY_ROLLOUT);
  }

  /** Returns what any run assumes about an object. */
  List<String> assumptions(Runs<ObjectChange> change) {
    // The worst run may start no task, and then assumes less than the best.
    return Stream.of(shown(change), change.worst(BY_ROLLOUT.reversed()))
        .flatMap(one -> Assumptions.of(worst, one).stream())
        .distinct()
        .toList();
  }

  /** Returns the warnings about a service's volumes. */
  List<Block.Paragraph> warnings(Runs<ObjectChange> change) {
    SwarmState before = worst.before();
    var warnings = new ArrayList<Block.Paragraph>();
    shown(change).rollout().stream()
        .flatMap(rollout -> KeptVolumes.of(before, rollout.impact().service()).stream())
        .forEach(text -> warnings.add(new Block.Paragraph(Tone.WARNING, text)));
    warnings.addAll(
        change.findings(
            one ->
                one.rollout().flatMap(rollout -> rollout.impact().dataLeftBehind(before)).stream()
                    .map(text -> new Finding("data", Tone.WARNING, text, text.length()))
                    .toList()));
    return warnings;
  }

  /** Returns a service's rollout if its image, which no task has run, cannot be pulled. */
  Optional<Rollout> withoutNewImage(ObjectChange change) {
    return withoutNewImages.stream()
        .flatMap(plan -> plan.changes().stream())
        .filter(other -> subject(other).equals(subject(change)))
        .flatMap(other -> other.rollout().stream())
        .filter(rollout -> rollout.reason().contains("No such image"))
        .filter(
            rollout ->
                change.rollout().map(Rollout::reason).filter(rollout.reason()::equals).isEmpty())
        .findFirst();
  }
}
