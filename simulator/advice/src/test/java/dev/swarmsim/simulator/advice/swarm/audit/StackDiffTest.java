package dev.swarmsim.simulator.advice.swarm.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.swarmsim.scheduler.model.Mount;
import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.scheduler.model.TaskSpec;
import dev.swarmsim.simulator.advice.audit.Remedy;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Rehearsal;
import dev.swarmsim.simulator.advice.swarm.rehearsal.TestSwarms;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StackDiffTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          deploy: {replicas: 1} | service scale s_web=2
          deploy: {placement: {}} | service update --constraint-add node.hostname==m1 s_web
          deploy: {placement: {constraints: [node.role == manager]}} | service update --constraint-rm "node.role == manager" s_web
          deploy: {placement: {constraints: [node.role==manager, node.hostname==m1]}} | service update --constraint-rm node.hostname==m1 --force s_web
          deploy: {placement: {}} | service update --placement-pref-add spread=node.labels.zone s_web
          deploy: {resources: {reservations: {memory: 1G, cpus: "2"}}} | service update --reserve-memory 768M --reserve-cpu 1.5 s_web
          deploy: {restart_policy: {condition: none, max_attempts: 3}} | service update --restart-condition on-failure --restart-max-attempts 0 s_web
          deploy: {update_config: {order: start-first, parallelism: 0}} | service update --update-order stop-first --update-parallelism 1 s_web
          deploy: {} | service update --health-cmd "true a: b" --health-interval 10s --health-start-period 1m s_web
          """)
  void changedStackFileHasTheEffectOfTheCommand(String settings, String command) {
    Rehearsal typed = deployed("services: {web: {image: app, " + settings + "}}");
    List<String> words = DockerCommandLine.parse(command);
    List<Object> before = settingsOf(typed);

    Rehearsal edited = deployed(changedFile(typed, words));
    SwarmPlayer.type(typed, words);

    assertNotEquals(before, settingsOf(edited));
    assertEquals(settingsOf(typed), settingsOf(edited));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'data:/v'",
        "'data:/v:ro,nocopy'",
        "'data:/v', 'data:/w:ro'",
        "'data:/v:nocopy', 'more:/w:ro'"
      })
  void everyLocalVolumeMovesToNfsWithItsOptions(String mounts) {
    Rehearsal typed = pinned(mounts, "{data: {}, more: {}}");
    List<Mount> before = mountsOf(typed);
    List<String> words = unpinning(typed).commands().getFirst();

    Rehearsal edited = deployed(changedFile(typed, words));
    SwarmPlayer.type(typed, words);

    for (List<Mount> after : List.of(mountsOf(edited), mountsOf(typed))) {
      assertEquals(before.size(), after.size());
      for (int i = 0; i < before.size(); i++) {
        Mount old = before.get(i);
        Mount now = after.get(i);
        assertEquals(
            List.of(
                old.getSource() + "-shared",
                old.getTarget(),
                old.getReadOnly(),
                old.getVolume().getNoCopy()),
            List.of(
                now.getSource(), now.getTarget(), now.getReadOnly(), now.getVolume().getNoCopy()));
        assertEquals(
            Map.of("type", "nfs", "o", "addr=NFS-SERVER", "device", ":/EXPORT/" + old.getSource()),
            now.getVolume().getDriver().getOptionsMap());
      }
    }
  }

  @Test
  void volumeWithItsOwnNameHasNoDiff() {
    Rehearsal swarm = pinned("'data:/v'", "{data: {name: pgdata}}");

    assertEquals(List.of(), StackDiff.of(unpinning(swarm), swarm.state()));
  }

  @Test
  void diffNamesTheStepsThatAFileCannotExpress() {
    Remedy remedy =
        Remedy.of("node", "update", "--label-add", "disk=very fast", "m1")
            .then(
                Remedy.of(
                    "service",
                    "update",
                    "--constraint-add",
                    "node.labels.disk==very fast",
                    "s_web"))
            .then(Remedy.of("service", "update", "--force", "s_web"))
            .inSource("a change");

    List<String> lines = StackDiff.of(remedy, deployed("services: {web: {image: app}}").state());

    assertEquals(
        "@@ before you deploy, run: docker node update --label-add 'disk=very fast' m1",
        lines.get(1));
    assertEquals("@@ after you deploy, run: docker service update --force s_web", lines.getLast());
  }

  @Test
  void fixWithAnUnknownOptionHasNoPartialDiff() {
    Remedy remedy =
        Remedy.of("service", "update", "--replicas", "2", "--network-add", "n", "s_web")
            .inSource("a change");

    assertEquals(
        List.of(), StackDiff.of(remedy, deployed("services: {web: {image: app}}").state()));
  }

  private static String changedFile(Rehearsal swarm, List<String> words) {
    return StackDiff.of(new Remedy(List.of(words), "", "a change"), swarm.state()).stream()
        .filter(line -> !line.startsWith("-") && !line.startsWith("@@"))
        .map(line -> line.substring(1) + "\n")
        .collect(Collectors.joining())
        .replace("  web:\n", "  web:\n    image: app\n");
  }

  private static Rehearsal deployed(String file) {
    Rehearsal swarm =
        Rehearsal.open(
            TestSwarms.read(
                "{scenario: 1, name: t, cluster: {managers: 1}, files: {s.yml: %s}, steps: [{at: 5s, on: m1, docker: stack deploy -c s.yml s}]}"
                    .formatted(Json.compact(file))));
    assertEquals(Optional.empty(), swarm.failedSetup());
    return swarm;
  }

  private static List<Object> settingsOf(Rehearsal swarm) {
    ServiceSpec spec = swarm.state().services().getFirst().getSpec();
    TaskSpec task = spec.getTask();
    return List.of(
        spec.getReplicated().getReplicas(),
        task.getPlacement().getConstraintsList(),
        task.getPlacement().getSpreadList(),
        task.getReservations(),
        task.getRestart().getCondition(),
        task.getRestart().getMaxAttempts(),
        spec.getUpdate().getOrder(),
        spec.getUpdate().getParallelism(),
        task.getContainer().getHealthCheck());
  }

  private static Rehearsal pinned(String mounts, String volumes) {
    return deployed(
        "{services: {web: {image: app, volumes: [%s], deploy: {placement: {constraints: [node.hostname==m1]}}}}, volumes: %s}"
            .formatted(mounts, volumes));
  }

  private static Remedy unpinning(Rehearsal swarm) {
    return PlacementRemedies.morePlaces(
            new AuditedSwarm(swarm, List.of()),
            swarm.state().services().getFirst(),
            swarm.state().nodes())
        .getFirst();
  }

  private static List<Mount> mountsOf(Rehearsal swarm) {
    return ServiceTraits.container(swarm.state().services().getFirst()).getMountsList();
  }
}
