package dev.swarmsim.simulator.advice.maintenance;

import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.advice.assumption.UserAssumptions;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.harm.Threshold;
import dev.swarmsim.simulator.advice.rehearsal.Finding;
import dev.swarmsim.simulator.advice.rehearsal.ServiceImpact;
import dev.swarmsim.simulator.advice.rehearsal.SteppedRun;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.Target;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The commands of a procedure so far, and what was noticed between them. */
public final class ProcedureLog {
  private final SteppedRun<?> run;
  private final UserAssumptions assumptions;
  private final long startNanos;
  private final List<Block.Command> commands = new ArrayList<>();
  private final Set<Finding> notes = new LinkedHashSet<>();

  /** Why each workload first had a replica without a node, by name. */
  private final Map<String, Harm.Reason> waits = new HashMap<>();

  private Optional<String> withoutQuorum = Optional.empty();

  public ProcedureLog(SteppedRun<?> run, UserAssumptions assumptions) {
    this.assumptions = assumptions;
    this.run = run;
    this.startNanos = run.nowNanos();
  }

  /** Adds a step for the operator; the line is empty if there is nothing to type. */
  public void command(String line, String comment) {
    commands.add(new Block.Command(line, comment));
  }

  /** Notes a step that fails, or one that deserves caution. */
  public void note(Tone tone, String text) {
    notes.add(Finding.of(tone, text));
  }

  /** Notes that a replica of a workload waits for a node. */
  public void waits(String workload, Supplier<Harm.Reason> reason) {
    waits.computeIfAbsent(workload, _ -> reason.get());
  }

  /** Returns why a replica of a workload first had to wait. */
  public Optional<Harm.Reason> waited(String workload) {
    return Optional.ofNullable(waits.get(workload));
  }

  /** Reboots a machine, and calls back at the end of the time for which it is off. */
  public void reboot(String node, long downNanos, Runnable observe) {
    run.shutDown(node);
    run.pass(downNanos);
    observe.run();
    if (run.state().spareManagers() < 0) {
      withoutQuorum = Optional.of(node);
    }
    run.inject(new NodeFault.Restart(new Target.Node(node)));
  }

  /** Returns a node that was down while there was no quorum. */
  public Optional<String> withoutQuorum() {
    return withoutQuorum;
  }

  /**
   * Returns the result of the steps so far.
   *
   * @param cautions further findings, which hold only for this result
   * @param startTime says where the time of a workload's start comes from
   */
  public <I extends ServiceImpact> Attempt attempt(
      List<Harm> judged,
      List<I> impacts,
      List<Finding> cautions,
      List<String> doubts,
      Function<I, String> startTime,
      Supplier<Block> nodes) {
    // Steps that cannot be completed are no harm that one could accept.
    boolean hangs = commands.stream().anyMatch(command -> command.comment().equals(Attempt.HANGS));
    List<Harm> harms =
        hangs && judged.stream().anyMatch(harm -> harm.is(Harm.Kind.PROGRESS) && harm.isCertain())
            ? judged
            : assumptions.remaining(judged, Threshold.SAFE, List.of());
    var findings = new ArrayList<>(notes);
    findings.addAll(cautions);
    if (hangs
        && harms.stream().noneMatch(harm -> harm.is(Harm.Kind.PROGRESS))
        && !harms.equals(judged)) {
      findings.add(
          Finding.of(
              Tone.WARNING,
              "the drain does not finish on the copy, so no step after it was tried"));
    }
    Map<String, I> gaps =
        impacts.stream()
            .filter(one -> one.hasGap() && one.after() > 0)
            .collect(Collectors.toMap(ServiceImpact::name, one -> one, (first, _) -> first));
    for (Harm harm : harms) {
      I gap = harm.is(Harm.Kind.GAP) ? gaps.get(harm.subject().name()) : null;
      findings.add(
          Threshold.SAFE.finding(
              harm,
              gap == null
                  ? harm.text()
                  : "%s: %s %s%s"
                      .formatted(
                          gap.name(),
                          gap.lowPoint(),
                          startTime.apply(gap),
                          waited(gap.name()).map(why -> "; " + why.text()).orElse(""))));
    }
    Set<String> harmed =
        harms.stream()
            .filter(harm -> harm.is(Harm.Kind.REPLICAS, Harm.Kind.GAP))
            .map(harm -> harm.subject().name())
            .collect(Collectors.toSet());
    for (I impact : impacts) {
      waited(impact.name())
          .filter(_ -> !harmed.contains(impact.name()))
          .map(Harm.Reason::text)
          .ifPresent(text ->
              findings.add(
                  new Finding(
                      "drop " + impact.key(),
                      Tone.WARNING,
                      "%s drops to %s/%s meanwhile: %s"
                          .formatted(impact.name(), impact.fewest(), impact.before(), text),
                      -impact.fewest())));
    }
    var assessment =
        new Assessment(
            List.copyOf(commands),
            findings.stream()
                .map(finding -> new Block.Paragraph(finding.tone(), finding.text()))
                .sorted(Comparator.comparing(Block.Paragraph::tone).reversed())
                .toList(),
            List.copyOf(impacts),
            run.nowNanos() - startNanos,
            Stream.concat(
                    assumptions.open(doubts).stream(),
                    assumptions.open(Harm.doubts(harms)).stream())
                .toList());
    return new Attempt(assessment, harms, findings, nodes, run.scenario());
  }
}
