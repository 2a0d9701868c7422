package dev.swarmsim.simulator.advice.swarm.audit;

import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.advice.assumption.UserAssumptions;
import dev.swarmsim.simulator.advice.audit.Aftermath;
import dev.swarmsim.simulator.advice.audit.AuditedCopy;
import dev.swarmsim.simulator.advice.audit.CapacityReport;
import dev.swarmsim.simulator.advice.audit.Event;
import dev.swarmsim.simulator.advice.audit.EverydayEvents;
import dev.swarmsim.simulator.advice.audit.Remedy;
import dev.swarmsim.simulator.advice.audit.SideEffect;
import dev.swarmsim.simulator.advice.audit.Weakness;
import dev.swarmsim.simulator.advice.harm.HarmCause;
import dev.swarmsim.simulator.advice.harm.Threshold;
import dev.swarmsim.simulator.advice.swarm.harm.SwarmObservations;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Impact;
import dev.swarmsim.simulator.advice.swarm.rehearsal.ImpactWatch;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Rehearsal;
import dev.swarmsim.simulator.advice.swarm.rehearsal.SwarmState;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Unknowns;
import dev.swarmsim.simulator.advice.swarm.survive.LossModel;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A rehearsal of a swarm, as {@code check} uses it. */
public final class SwarmCopy implements AuditedCopy {
  private static final Terms TERMS = new Terms("swarm", "docker", "stack file", "stackFile");

  /**
   * The nodes and tasks that the batches of one rule simulate, unless that leaves fewer than two.
   */
  private static final int BUDGET = 3_000;

  private final Rehearsal run;
  private final List<String> labels;

  /** The swarm as it was last read; null before that. */
  private AuditedSwarm audited;

  /**
   * Wraps a rehearsal.
   *
   * @param labels the labels whose nodes fail together
   */
  public SwarmCopy(Rehearsal run, List<String> labels) {
    this.run = run;
    this.labels = labels;
  }

  private AuditedSwarm audited() {
    if (audited == null || audited.nowNanos() != run.nowNanos()) {
      audited = new AuditedSwarm(run, labels);
    }
    return audited;
  }

  @Override
  public Terms terms() {
    return TERMS;
  }

  @Override
  public UserAssumptions assumptions() {
    return run.assumptions();
  }

  @Override
  public AuditedCopy fresh() {
    return new SwarmCopy(run.fresh(), labels);
  }

  @Override
  public ScenarioSpec scenario() {
    return run.scenario();
  }

  @Override
  public EverydayEvents events(boolean all) {
    return new SwarmEveryday(new LossModel(audited().state()), audited(), all);
  }

  @Override
  public List<Weakness> suspects() {
    return SwarmRule.suspects(audited());
  }

  @Override
  public boolean hasQuorum() {
    return audited().state().hasQuorum();
  }

  @Override
  public Optional<CapacityReport> capacity() {
    return hasQuorum() && audited().knowsServices()
        ? Optional.of(SwarmCapacity.of(audited()))
        : Optional.empty();
  }

  @Override
  public List<String> diff(Remedy remedy) {
    return StackDiff.of(remedy, audited().state());
  }

  @Override
  public List<String> remarks() {
    return labels.isEmpty() && audited().state().nodes().size() > 1 ? List.of(NO_ZONES) : List.of();
  }

  @Override
  public String caveat() {
    return audited().knowsServices()
        ? Unknowns.of(run.scenario()).forVerdict()
        : " Only nodes were checked: the import lacks the settings of services.";
  }

  @Override
  public boolean affords(int ofRule, int ofAll) {
    SwarmState state = audited().state();
    int size = state.nodes().size() + state.store().all(ObjectKind.TASK).size();
    return ofRule <= Math.max(2, BUDGET / size);
  }

  @Override
  public void type(List<String> words) {
    SwarmPlayer.type(run, words);
  }

  @Override
  public void settle() {
    run.settle();
  }

  @Override
  public List<SideEffect> effectsOf(Runnable steps) {
    SwarmState before = run.state();
    ImpactWatch watch = run.watch();
    steps.run();
    watch.close();
    var effects = new ArrayList<SideEffect>();
    new SwarmObservations(before, run.state())
        .harms(watch.impacts()).stream()
            .filter(Threshold.CHECK::counts)
            .forEach(harm ->
                effects.add(new SideEffect.Damage(harm.subject().name(), harm.reason().cause())));
    for (Impact impact :
        watch.impacts().stream().filter(one -> !one.stopped().isEmpty()).toList()) {
      effects.add(new SideEffect.Restart(impact.name(), impact.hasGap() ? impact.lowPoint() : ""));
      // This run may have been lucky in its choice of a node.
      if (!impact.started().isEmpty() && PlacementRules.mustNotMove(audited(), impact.service())) {
        effects.add(new SideEffect.Damage(impact.name(), HarmCause.OTHER));
      }
    }
    return effects;
  }

  @Override
  public Aftermath play(Event event, Runnable recovery) {
    return new SwarmPlayer(run, event).play(recovery);
  }
}
