package dev.swarmsim.simulator.advice.swarm.survive;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.rehearsal.Pictures;
import dev.swarmsim.simulator.advice.survive.Loss;
import dev.swarmsim.simulator.advice.survive.LossOutcome;
import dev.swarmsim.simulator.advice.survive.LossRun;
import dev.swarmsim.simulator.advice.survive.LossStudy;
import dev.swarmsim.simulator.advice.swarm.harm.SwarmObservations;
import dev.swarmsim.simulator.advice.swarm.rehearsal.ImpactWatch;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Rehearsal;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Shortfalls;
import dev.swarmsim.simulator.advice.swarm.rehearsal.SwarmState;
import dev.swarmsim.simulator.base.text.NaturalOrder;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.Target;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The failures of a swarm. */
public final class SwarmLosses implements LossStudy<Node> {
  private final Rehearsal swarm;
  private final SwarmState state;
  private final LossModel model;

  public SwarmLosses(Rehearsal swarm) {
    this.swarm = swarm;
    this.state = swarm.state();
    this.model = new LossModel(state);
  }

  @Override
  public Rehearsal opened() {
    return swarm;
  }

  @Override
  public SwarmState state() {
    return state;
  }

  @Override
  public List<LossOutcome> outcomes(Loss<Node> loss) {
    return model.outcomes(loss.nodes());
  }

  @Override
  public LossRun run(Loss<Node> loss) {
    Rehearsal rehearsal = swarm.fresh();
    SwarmState before = rehearsal.state();
    ImpactWatch watch = rehearsal.watch();
    rehearsal.inject(
        new NodeFault.Crash(Target.named(loss.nodes().stream().map(before::name).toList())));
    rehearsal.settle();
    SwarmState after = rehearsal.state();
    List<Harm> harms = new SwarmObservations(before, after).harms(watch.impacts());
    List<String> lost = loss.nodes().stream().map(Node::getId).toList();
    Map<String, Long> down = watch.markedDown();
    var detectedNanos = new TreeMap<String, Long>();
    lost.forEach(id -> detectedNanos.put(id, down.getOrDefault(id, 0L)));
    // All runs share the model, which is not thread-safe.
    synchronized (this) {
      return new LossRun(
          model.outcomeOf(
              harms,
              after.store().all(ObjectKind.NODE).stream().filter(after::isUp).map(after::usage)),
          new LossModel(before).outcome(detectedNanos),
          down.keySet().stream()
              .filter(id -> !lost.contains(id))
              .map(before::name)
              .sorted(NaturalOrder.INSTANCE)
              .toList(),
          List.of(Pictures.chart(watch.impacts()), SwarmState.picture(before, after)),
          rehearsal.scenario());
    }
  }

  @Override
  public Optional<String> confinement(String service, Loss<Node> loss) {
    return Shortfalls.confinement(
        state,
        state.store().named(ObjectKind.SERVICE, service).orElseThrow(),
        loss.nodes().stream().map(state::name).toList());
  }

  @Override
  public List<String> alreadyShort() {
    return state.services().stream()
        .filter(service -> !service.hasJobStatus())
        .filter(service ->
            state.isRestarting(service) || state.running(service).size() < state.desired(service))
        .map(ObjectKind.SERVICE::name)
        .toList();
  }
}
