package dev.swarmsim.testkit;

import static java.time.Duration.ofMinutes;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import net.jqwik.api.Provide;

/** The clusters and generators of properties that only a {@link PropertyRun} runs. */
abstract class Claims {
  @Provide
  Timelines onSwarm() {
    return Timelines.on(SimulatedSwarm.of(3, 2));
  }

  @Provide
  Timelines onKubernetes() {
    return Timelines.on(SimulatedKubernetes.of(3, 2));
  }

  @Provide
  Timelines ofReadme() {
    return Timelines.on(SimulatedSwarm.of(5, 3));
  }

  @Provide
  Timelines onOneWorker() {
    return onSwarm().targets("w1");
  }

  @Provide
  Timelines updates() {
    return onSwarm().commands("service update --detach --env-add N={n} web");
  }

  @Provide
  Timelines services() {
    return Timelines.on(SimulatedSwarm.of(4, 1))
        .commands("service create --detach --name s{n} nginx");
  }

  static SimulatedSwarm web(long seed, String options) {
    SimulatedSwarm swarm = SimulatedSwarm.of(3, 2).seed(seed).start();
    swarm.docker("service create --name web " + options + " nginx");
    return swarm;
  }

  static SimulatedKubernetes deployment(long seed, int replicas) {
    SimulatedKubernetes cluster = SimulatedKubernetes.of(3, 2).seed(seed).start();
    cluster.kubectl("create deployment web --image nginx --replicas " + replicas);
    return cluster.eventually(ofMinutes(1), "ready(web) == " + replicas);
  }

  static void recovers(long seed, FaultTimeline faults, String options) {
    SimulatedSwarm swarm = SimulatedSwarm.of(5, 3).seed(seed).start();
    swarm.docker("service create --name web --replicas 6 " + options + " nginx");
    swarm.inject(faults).settles(ofMinutes(5), "running(web) == 6 and leader exists");
  }

  static void keepsServices(SwarmBuilder builder, FaultTimeline faults) {
    SimulatedSwarm swarm = builder.start().inject(faults).settles(ofMinutes(2), "writable");
    assertOutcomes(swarm.commands(), swarm.docker("service ls --format {{.Name}}"), "s");
  }

  /** An acknowledged object exists, and a refused one does not. */
  static void assertOutcomes(List<CommandResult> commands, String names, String prefix) {
    for (CommandResult command : commands) {
      if (command.outcome() != CommandResult.Outcome.UNKNOWN) {
        assertEquals(
            command.outcome() == CommandResult.Outcome.ACKNOWLEDGED,
            names.lines().anyMatch((prefix + command.number())::equals),
            command.toString());
      }
    }
  }
}
