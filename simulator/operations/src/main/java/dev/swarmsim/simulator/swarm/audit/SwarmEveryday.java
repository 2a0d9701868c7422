package dev.swarmsim.simulator.swarm.audit;

import dev.swarmsim.scheduler.Defaults;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.UpdateConfig;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.audit.EverydayEvent;
import dev.swarmsim.simulator.audit.EverydayEvents;
import dev.swarmsim.simulator.audit.Weakness;
import dev.swarmsim.simulator.harm.Harm;
import dev.swarmsim.simulator.rehearsal.RehearsalException;
import dev.swarmsim.simulator.swarm.harm.SwarmObservations;
import dev.swarmsim.simulator.swarm.rehearsal.ImpactWatch;
import dev.swarmsim.simulator.swarm.rehearsal.Rehearsal;
import dev.swarmsim.simulator.swarm.rehearsal.SwarmState;
import dev.swarmsim.simulator.swarm.survive.SwarmLosses;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The everyday events of a swarm. An update also shows whether new tasks start. */
record SwarmEveryday(Rehearsal opened, AuditedSwarm swarm, boolean unlimited)
    implements EverydayEvents {
  /** An update whose pauses take longer is left to the rules. */
  private static final long MAX_UPDATE_NANOS = TimeUnit.MINUTES.toNanos(10);

  /** About the time that one task needs to stop and start. */
  private static final long BATCH_NANOS = TimeUnit.SECONDS.toNanos(15);

  @Override
  public List<EverydayEvent> all() {
    SwarmState state = swarm.state();
    var events = new ArrayList<EverydayEvent>();
    if (!swarm.knowsServices()) {
      return events;
    }
    List<Service> running =
        state.services().stream()
            .filter(one -> swarm.runs(one) && !TaskHealthRules.runsOnce(swarm, one))
            .toList();
    List<Harm.Subject> updated =
        running.stream()
            .filter(one -> unlimited || updatesSoon(one))
            .map(SwarmState::subject)
            .toList();
    if (!running.isEmpty()) {
      events.add(
          new EverydayEvent(
              EverydayEvent.Kind.UPDATE,
              EverydayEvent.some(updated.size(), running.size(), "service"),
              selected ->
                  play(
                      run ->
                          updated.stream()
                              .filter(selected)
                              .forEach(
                                  one ->
                                      WeaknessTrial.type(
                                          run,
                                          List.of("service", "update", "--force", one.name()))))));
    }
    if (swarm.liveNodes().size() > 1) {
      List<Node> nodes = EverydayEvent.byNovelty(swarm.liveNodes(), this::servicesOn);
      nodes.stream()
          .filter(node -> servicesOn(node).findAny().isPresent())
          .forEach(
              node ->
                  events.add(
                      new EverydayEvent(
                          EverydayEvent.Kind.DRAIN,
                          state.name(node),
                          any ->
                              play(
                                  run ->
                                      WeaknessTrial.type(
                                          run,
                                          List.of(
                                              "node",
                                              "update",
                                              "--availability",
                                              "drain",
                                              state.reference(node)))))));
      var losses = new SwarmLosses(opened);
      Stream.concat(nodes.stream().map(swarm::lossOf), swarm.zones().stream())
          .forEach(
              loss ->
                  events.add(
                      EverydayEvent.of(
                          losses, loss, () -> play(run -> run.crash(run.upAmong(loss.nodes()))))));
    }
    return events;
  }

  private Stream<String> servicesOn(Node node) {
    return swarm.state().store().tasksOfNode(node.getId()).stream()
        .filter(SwarmState::isDesired)
        .map(Task::getServiceId);
  }

  private boolean updatesSoon(Service service) {
    UpdateConfig config = Defaults.update(service.getSpec());
    long batches =
        config.getParallelism() <= 0
            ? 1
            : Math.ceilDiv(swarm.state().running(service).size(), config.getParallelism());
    return batches * ((double) config.getDelay() + BATCH_NANOS) + Defaults.monitorNanos(config)
        <= MAX_UPDATE_NANOS;
  }

  private EverydayEvent.Played play(Consumer<Rehearsal> steps) {
    Rehearsal run = opened.fresh();
    SwarmState before = run.state();
    ImpactWatch watch = run.watch();
    steps.accept(run);
    if (!run.settle()) {
      throw new RehearsalException("the swarm does not settle");
    }
    return new EverydayEvent.Played(
        new SwarmObservations(before, run.state()).harms(watch.impacts()), run.scenario());
  }

  @Override
  public long size() {
    return swarm.state().size();
  }

  @Override
  public String subject(Harm harm) {
    return harm.is(Harm.Kind.QUORUM) ? AuditedSwarm.SUBJECT : harm.subject().name();
  }

  /**
   * A service with a limit on its tasks per node is meant to shrink with the swarm. One that needs
   * the only manager is part of the finding about the quorum.
   */
  @Override
  public boolean accepts(EverydayEvent event, Harm harm) {
    SwarmState state = swarm.state();
    return event.kind().takesNodes()
        && state
            .store()
            .named(ObjectKind.SERVICE, harm.subject().name())
            .filter(
                service ->
                    (harm.extent().ready() > 0
                            && !swarm.headroom().hasFreeSlots(service, List.of()))
                        || harm.is(Harm.Kind.REPLACEMENT)
                        || TaskHealthRules.runsOnce(swarm, service)
                        || (state.managers().size() == 1
                            && swarm.eligible(service).equals(state.managers())))
            .isPresent();
  }

  @Override
  public Weakness.Visible show(Harm harm) {
    return harm.is(Harm.Kind.QUORUM)
        ? new Weakness.Visible("node", "ls")
        : new Weakness.Visible("service", "ps", harm.subject().name());
  }
}
