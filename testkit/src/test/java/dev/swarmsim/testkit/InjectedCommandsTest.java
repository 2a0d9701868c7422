package dev.swarmsim.testkit;

import static dev.swarmsim.testkit.Failures.assertContains;
import static dev.swarmsim.testkit.Failures.assertReproduces;
import static dev.swarmsim.testkit.Failures.message;
import static dev.swarmsim.testkit.StandardError.warnings;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.testkit.CommandResult.Outcome;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InjectedCommandsTest {
  private static final String CREATE =
      "{on: m1, docker: service create --detach --name web nginx%s}";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{docker: service rm none}",
        "{docker: node ls, shows: w9}",
        "{docker: node ls, refused: no leader}",
        "{docker: service create nginx, lacks: converged}"
      })
  void wrongCommandFailsEvenAsTheLastLineOfATest(String step) {
    assertReproduces(message(() -> SimulatedSwarm.of(1, 0).start().inject(step)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{docker: service ls, lacks: wbe}",
        "{docker: service ls -f label=tier, lacks: web}",
        "{shell: docker servce ls | sort, lacks: web}"
      })
  void listThatCouldNeverHaveHadTheTextFailsTheTest(String step) {
    SimulatedSwarm swarm = SimulatedSwarm.of(1, 0).start();
    swarm.inject(CREATE.formatted("")).runFor(ofSeconds(5));
    swarm.inject("{docker: service rm web}").runFor(ofSeconds(5));
    swarm.inject("{docker: service ls -f name=web, lacks: web}");

    assertContains("not checked", message(() -> swarm.inject(step)));
  }

  @Test
  void commandThatFailsLaterFailsTheTestThen() {
    SimulatedSwarm swarm = SimulatedSwarm.of(3, 1).start().inject("{crash: [m2, m3]}");
    assertContains("still running", warnings(() -> swarm.inject(CREATE.formatted(""))));
    assertReproduces(message(() -> swarm.inject("{crash: w1}").runFor(ofMinutes(2))));
  }

  @Test
  void commandsThatMayFailReportWhatTheirClientKnows() {
    String create = CREATE.formatted(", may-fail: true");
    SimulatedSwarm swarm =
        SimulatedSwarm.of(3, 0)
            .start()
            .inject(create)
            .runFor(ofSeconds(1))
            .inject(create)
            .runFor(ofSeconds(5));
    swarm.inject("{on: m1, docker: service rm web none, may-fail: true}").runFor(ofSeconds(5));
    swarm.inject("{crash: [m2, m3]}").inject(create).inject(create.replace("m1", "m2"));
    assertEquals(
        List.of(
            Outcome.ACKNOWLEDGED,
            Outcome.REFUSED,
            Outcome.UNKNOWN,
            Outcome.UNKNOWN,
            Outcome.REFUSED),
        swarm.commands().stream().map(CommandResult::outcome).toList());
    assertEquals(1, swarm.acknowledged().size());
  }

  @Test
  void kubeadmAndEtcdctlChangeTheMembersOrFailTheTest() {
    SimulatedKubernetes cluster = SimulatedKubernetes.of(1, 0).spare(1).start();
    cluster.kubeadm("n1", "join --control-plane");
    assertEquals(2, cluster.etcdctl("member list").lines().count());
    assertEquals(1, cluster.kubeadmOn("n1", "join").exitCode());
    assertEquals(1, cluster.etcdctlOn("cp1", "member remove abc").exitCode());
    assertReproduces(message(() -> cluster.etcdctl("member remove abc")));
  }

  @Test
  void commandThatNeverEndsFailsWhateverWaitsForIt() {
    String pending = "{docker: service create --constraint node.labels.a==b nginx%s}";
    assertReproduces(
        message(
            () -> SimulatedSwarm.of(1, 0).start().inject(pending.formatted(", shows: converged"))));
    assertContains(
        "still unfinished",
        message(() -> SimulatedSwarm.of(1, 0).start().inject(pending.formatted("")).commands()));
  }

  @Test
  void stepThatFindsNothingToActOnIsNotSilent() {
    SimulatedKubernetes cluster = SimulatedKubernetes.of(1, 0).start();
    assertContains("wbe", warnings(() -> cluster.inject("{die: wbe}")));
    assertContains(
        "does not run",
        message(() -> cluster.inject("{crash: cp1}").inject("{etcdctl: defrag, on: cp1}")));
  }

  @Test
  void commandReadsAFileOfTheProjectAndItsScenarioKeepsIt() {
    SimulatedSwarm swarm = SimulatedSwarm.of(1, 0).start();
    swarm.docker("config create build pom.xml");
    assertEquals(
        Set.of("pom.xml"),
        assertReproduces(message(() -> swarm.expect("not writable"))).files().inline().keySet());
  }

  @Test
  void servedClusterFailsForItsCommandWhenItIsClosed() {
    var cluster = new ServedCluster(SimulatedSwarm.of(2, 0).scenario(), RunOptions.DEFAULT, true);
    cluster
        .inject("{crash: m2}")
        .inject("{on: m1, docker: network create -d overlay other, may-fail: true}")
        .runFor(ofSeconds(1));
    cluster.inject(CREATE.formatted("")).runFor(ofMinutes(1));
    assertContains("web nginx failed", message(cluster::close));
  }
}
