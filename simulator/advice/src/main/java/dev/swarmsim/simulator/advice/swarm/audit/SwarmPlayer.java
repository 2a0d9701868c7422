package dev.swarmsim.simulator.advice.swarm.audit;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.advice.audit.Aftermath;
import dev.swarmsim.simulator.advice.audit.AuditedCopy;
import dev.swarmsim.simulator.advice.audit.Event;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.rehearsal.RehearsalException;
import dev.swarmsim.simulator.advice.swarm.harm.SwarmObservations;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Impact;
import dev.swarmsim.simulator.advice.swarm.rehearsal.ImpactWatch;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Rehearsal;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Shortfalls;
import dev.swarmsim.simulator.advice.swarm.rehearsal.SwarmState;
import dev.swarmsim.simulator.run.CommandEnd;
import dev.swarmsim.simulator.scenario.ContainerFault;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.Target;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/** Plays an event on a rehearsal of a swarm. */
record SwarmPlayer(Rehearsal run, Event event) {
  /** See {@link AuditedCopy#play}. */
  Aftermath play(Runnable recovery) {
    SwarmState before = run.state();
    ImpactWatch watch = run.watch();
    start(before);
    boolean settled = run.settle();
    recovery.run();
    SwarmState after = run.state();
    var impacts = new HashMap<Harm.Subject, Impact>();
    watch.impacts().forEach(one -> impacts.put(SwarmState.subject(one.service()), one));
    List<Harm> harms = new SwarmObservations(before, after).harms(watch.impacts());
    return new Aftermath(
        before,
        after,
        harms,
        subject -> Optional.ofNullable(impacts.get(subject)),
        subject -> Shortfalls.brief(after, impacts.get(subject).service()),
        () -> settled ? Optional.of(harms) : Optional.empty());
  }

  private void start(SwarmState state) {
    List<Node> nodes = event.nodes().stream().map(state::node).toList();
    List<String> services = event.workloads().stream().map(Harm.Subject::name).toList();
    switch (event.kind()) {
      case UPDATE -> services.forEach(name -> docker("service", "update", "--force", name));
      case DRAIN ->
          docker("node", "update", "--availability", "drain", state.reference(nodes.getFirst()));
      case NODE_LOSS, ZONE_LOSS -> run.crash(run.upAmong(nodes));
      case HANG -> {
        services.forEach(name -> hang(state, name));
        run.pass(event.amount());
      }
      case GROWTH -> docker("service", "scale", services.getFirst() + "=" + event.amount());
      case OUTAGE -> {
        // Certificates get a new validity only when they are renewed.
        run.skip(event.amount() / 2);
        run.shutDown(event.target());
        run.skip(event.amount());
        run.inject(new NodeFault.Restart(new Target.Node(event.target())));
      }
      case NOTHING, RESTART, MINIMUM, MAXIMUM, STOP ->
          throw new IllegalStateException("no steps for " + event.kind());
    }
  }

  private void hang(SwarmState state, String name) {
    List<Task> tasks =
        state.store().named(ObjectKind.SERVICE, name).map(state::running).orElse(List.of());
    long slot = tasks.isEmpty() ? 0 : tasks.getFirst().getSlot();
    run.inject(new ContainerFault.Hang(List.of(slot == 0 ? name : name + "." + slot)));
  }

  private void docker(String... words) {
    type(run, List.of(words));
  }

  /** See {@link AuditedCopy#type}. */
  static void type(Rehearsal run, List<String> words) {
    var line = new ArrayList<>(words);
    if (words.getFirst().equals("service") || words.get(1).equals("ca")) {
      line.add(2, "--detach");
    }
    CommandEnd end = run.docker(run.manager(), line);
    if (end.exitCode() != 0) {
      throw new RehearsalException(
          "docker " + words.get(0) + " " + words.get(1) + " failed: " + end.output().strip());
    }
  }
}
