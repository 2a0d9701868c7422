package dev.swarmsim.simulator.advice.swarm.audit;

import dev.swarmsim.scheduler.Defaults;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.UpdateConfig;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.advice.audit.Event;
import dev.swarmsim.simulator.advice.audit.EverydayEvents;
import dev.swarmsim.simulator.advice.audit.Weakness;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.swarm.harm.SwarmObservations;
import dev.swarmsim.simulator.advice.swarm.rehearsal.SwarmState;
import dev.swarmsim.simulator.advice.swarm.survive.LossModel;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The everyday events of a swarm. An update also shows whether new tasks start. */
record SwarmEveryday(LossModel model, AuditedSwarm swarm, boolean unlimited)
    implements EverydayEvents {
  /** An update whose pauses take longer is left to the rules. */
  private static final long MAX_UPDATE_NANOS = TimeUnit.MINUTES.toNanos(10);

  /** About the time that one task needs to stop and start. */
  private static final long BATCH_NANOS = TimeUnit.SECONDS.toNanos(15);

  @Override
  public List<Event> all() {
    SwarmState state = swarm.state();
    var events = new ArrayList<Event>();
    if (!swarm.knowsServices()) {
      return events;
    }
    events.add(Event.of(Event.Kind.NOTHING, "the swarm", List.of()));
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
      events.add(Event.ofSome(Event.Kind.UPDATE, updated, running.size(), "service"));
    }
    if (swarm.liveNodes().size() > 1) {
      List<Node> nodes = EverydayEvents.byNovelty(swarm.liveNodes(), this::servicesOn);
      for (Node node : nodes) {
        if (servicesOn(node).findAny().isPresent()) {
          events.add(Event.drain(state.name(node), node.getId()));
        }
      }
      nodes.forEach(node -> events.add(Event.loss(swarm.lossOf(node), Node::getId)));
      swarm.zones().forEach(zone -> events.add(Event.loss(zone, Node::getId)));
    }
    return events;
  }

  @Override
  public List<Harm> compute(Event event) {
    if (!event.kind().isLoss()) {
      return SwarmObservations.present(swarm.state());
    }
    return model
        .outcomes(event.nodes().stream().map(swarm.state()::node).toList())
        .getFirst()
        .harms();
  }

  @Override
  public Set<Object> load(String id) {
    SwarmState state = swarm.state();
    Node node = state.node(id);
    var load = new HashSet<Object>();
    if (SwarmState.isManager(node)) {
      load.add(state.leads(node) ? "leader" : "manager");
    }
    for (Task task : state.store().tasksOfNode(id)) {
      if (SwarmState.isDesired(task)) {
        // Only a run shows whether a task that moves finds its mounts.
        boolean plain = task.getSlot() == 0 || task.getSpec().getContainer().getMountsCount() == 0;
        load.add(plain ? List.of(task.getServiceId(), task.getSpec()) : task.getId());
      }
    }
    return load;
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
  public boolean accepts(Event event, Harm harm) {
    SwarmState state = swarm.state();
    return event.kind().takesNodes()
        && state
            .store()
            .named(ObjectKind.SERVICE, harm.subject().name())
            .filter(service ->
                (harm.extent().ready() > 0 && !swarm.headroom().hasFreeSlots(service, List.of()))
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
