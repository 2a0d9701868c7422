package dev.swarmsim.simulator.swarm.audit;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.simulator.audit.Weakness;
import dev.swarmsim.simulator.cluster.CommandEnd;
import dev.swarmsim.simulator.harm.Harm;
import dev.swarmsim.simulator.rehearsal.RehearsalException;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.Target;
import dev.swarmsim.simulator.survive.Loss;
import dev.swarmsim.simulator.swarm.rehearsal.Impact;
import dev.swarmsim.simulator.swarm.rehearsal.Rehearsal;
import dev.swarmsim.simulator.swarm.rehearsal.Shortfalls;
import dev.swarmsim.simulator.swarm.rehearsal.SwarmState;
import dev.swarmsim.simulator.text.Prose;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A failure or an operation that shows a weakness in a run.
 *
 * @param batch trials with the same name share one run
 * @param event what happens, as a clause such as "w1 loses power"
 * @param start starts it; another trial of the batch may have done the same already
 * @param waitNanos how long to wait at least, before the swarm settles
 * @param harm returns the harm as a clause; empty if there is none
 */
record WeaknessTrial(
    String batch,
    String event,
    Consumer<Rehearsal> start,
    long waitNanos,
    Function<Aftermath, Optional<String>> harm)
    implements Weakness.Trial {

  /** The swarm before and after the trials of a batch. */
  record Aftermath(SwarmState before, SwarmState after, List<Impact> impacts, List<Harm> harms) {
    /** Returns the effect on a service, if the judge finds one of these harms to it. */
    Optional<Impact> harmed(Service service, Harm.Kind... kinds) {
      return on(service)
          .filter(
              any ->
                  harms.stream()
                      .anyMatch(
                          harm ->
                              harm.is(kinds)
                                  && harm.subject().equals(SwarmState.subject(service))));
    }

    /** Returns the effect on a service; empty if it had none. */
    Optional<Impact> on(Service service) {
      return impacts.stream()
          .filter(impact -> impact.service().getId().equals(service.getId()))
          .findFirst();
    }

    /** Returns the harm if a service has fewer tasks in the end; a global one, if it has none. */
    Optional<String> shortage(Service service) {
      return harmed(service, Harm.Kind.REPLICAS)
          .map(
              impact ->
                  "%s stays at %s of %s: %s"
                      .formatted(
                          impact.name(),
                          impact.after(),
                          Prose.count(impact.before(), "task"),
                          brief(impact.service())));
    }

    /** Docker's message alone; the details name just one of the nodes. */
    String brief(Service service) {
      return Shortfalls.brief(after, service);
    }

    /** Returns the harm if none of a service's tasks runs for a while. */
    Optional<String> gap(Service service) {
      return harmed(service, Harm.Kind.GAP, Harm.Kind.REPLICAS)
          .filter(Impact::hasGap)
          .map(Impact::lowPoint);
    }
  }

  /** Returns a trial in which nodes lose power and stay off. */
  static WeaknessTrial powerCut(Loss<Node> loss, Function<Aftermath, Optional<String>> harm) {
    return new WeaknessTrial(
        "cut " + loss.name(),
        loss.name() + " loses power",
        run -> {
          List<String> up = run.upAmong(loss.nodes());
          if (!up.isEmpty()) {
            run.inject(new NodeFault.Crash(Target.named(up)));
          }
        },
        0,
        harm);
  }

  /** Returns a trial of a docker command. */
  static WeaknessTrial command(
      String batch, String event, List<String> words, Function<Aftermath, Optional<String>> harm) {
    return new WeaknessTrial(batch, event, run -> type(run, words), 0, harm);
  }

  /**
   * Runs a docker command on the leader, without waiting for its effect.
   *
   * @throws RehearsalException if docker rejects it
   */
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
