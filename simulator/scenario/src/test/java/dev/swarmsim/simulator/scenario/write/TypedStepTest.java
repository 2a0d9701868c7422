package dev.swarmsim.simulator.scenario.write;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.Dialect;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TypedStepTest {
  private static final List<String> MACHINES = List.of("m1", "m2", "m3", "w1");

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      quoteCharacter = '`',
      textBlock =
          """
          crash m2 => {crash: m2}
          Crash m2, m3 => {crash: [m2, m3]}
          crash label zone=a => {crash: label zone=a}
          kill m1 => {kill: m1}
          crash "worker-of web.1" w1 => {crash: [worker-of web.1, w1]}
          crash 'label site=New York' => {crash: label site=New York}
          partition worker-of web.1 m1,label a=b => {partition: [worker-of web.1, [m1, label a=b]]}
          delay --to worker-of web.1 m1 => {delay: m1, to: worker-of web.1}
          delay m1 --by {min: 1s, exp: 2s} => {delay: m1, by: {min: 1s, exp: 2s}}
          shrink w1 --memory 2 GiB => {shrink: w1, memory: 2 GiB}
          kill control-planes => {kill: control-planes}
          kill prod/web.1 => {die: prod/web.1, code: 137}
          kill leader => {kill: leader}
          kill web.1 => {die: web.1, code: 137}
          docker kill web.1 => {die: web.1, code: 137}
          heal => {heal: all}
          partition m1 m2,m3 => {partition: [m1, [m2, m3]]}
          partition m1, w1 m2, m3 => {partition: [[m1, w1], [m2, m3]]}
          partition m1 | m2 m3 => {partition: [m1, [m2, m3]]}
          delay m1 --to m2,m3 --by=1s => {delay: m1, to: [m2, m3], by: 1s}
          docker node ls => {on: m3, docker: 'node ls'}
          w1 docker ps --format '{{.ID}}' => {on: w1, docker: 'ps --format ''{{.ID}}\'''}
          etcdctl member list -w table => {etcdctl: 'member list -w table'}
          m2 sudo ETCDCTL_API=3 etcdctl member list => {on: m2, etcdctl: 'member list'}
          ETCDCTL_API=3 etcdctl defrag --cluster => {etcdctl: 'defrag --cluster'}
          etcd --force-new-cluster --on m2 => {on: m2, etcd: '--force-new-cluster'}
          etcdctl defrag --on m1,m2 => {etcdctl: defrag, on: [m1, m2]}
          kill m1 --process etcd --for 1s => {kill: m1, process: etcd, for: 1s}
          {crash: m2} => {crash: m2}
          crash: m2 => crash: m2
          crash : m2 => crash : m2
          """)
  void wordsBecomeAStepAndYamlStays(String typed, String yaml) {
    assertEquals(yaml, TypedStep.yaml(typed, MACHINES, "m3"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      textBlock =
          """
          crahs m2 => did you mean: crash
          xyzzy => a fault such as: crash w1
          crash => crash: missing target
          crash worker-of => as in worker-of web.1
          crash "w1 => is never closed
          pause m1 --for => --for needs a value
          """)
  void mistakesGetOneShortLine(String typed, String message) {
    var error =
        assertThrows(IllegalArgumentException.class, () -> TypedStep.yaml(typed, MACHINES, "m1"));

    assertTrue(error.getMessage().contains(message), error.getMessage());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "crash m2 m3",
        "partition m1,w1 m2,m3",
        "heal",
        "refuse m1 --to m2,m3",
        "pause m1 --for 20s",
        "docker ps"
      })
  void stepIsWrittenAsItIsTyped(String typed) throws ScenarioException {
    var reader =
        ScenarioReader.of(
            new Dialect(List.of(), _ -> Optional.empty()),
            OrchestratorProfile.SWARM,
            OrchestratorProfile.KUBERNETES);
    ClusterLayout cluster =
        reader.read("", "{scenario: 1, name: a, cluster: {managers: 3, workers: 1}}").cluster();

    Step step = reader.step(cluster, TypedStep.yaml(typed, MACHINES, "m1"), "typed", 0);

    assertEquals(typed, TypedStep.words(step));
  }
}
