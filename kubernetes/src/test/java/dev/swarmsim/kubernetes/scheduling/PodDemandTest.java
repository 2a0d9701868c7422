package dev.swarmsim.kubernetes.scheduling;

import static dev.swarmsim.kubernetes.controller.ClusterObjects.pod;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.words;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.kubernetes.object.Tree;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks what a pod takes of a node, and what it counts for in scores. */
class PodDemandTest {
  /**
   * Returns containers with these CPU requests; {@code -} has none, and {@code +} marks a sidecar.
   */
  private static List<Tree> containers(String cell) {
    return words(cell).stream()
        .map(word ->
            Tree.of("restartPolicy", word.startsWith("+") ? "Always" : null)
                .with(
                    "resources.requests.cpu",
                    word.equals("-") ? null : word.replace("+", "") + "m"))
        .toList();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          containers add up                       |          | 200 300 |                                    | 500 | 500
          the largest init container counts       | 700 600  | 200 300 |                                    | 700 | 700
          a sidecar adds to the containers        | +100     | 200     |                                    | 300 | 300
          a sidecar adds to later init containers | +100 700 | 200     |                                    | 800 | 800
          but not to earlier ones                 | 700 +100 | 200     |                                    | 700 | 700
          no request scores as 100m each          |          | - - 50  |                                    | 50  | 250
          so does an init container               | -        | 50      |                                    | 50  | 100
          a request of zero stays zero            |          | 0       |                                    | 0   | 0
          overhead is added                       |          | 200     | overhead: {cpu: 30m}               | 230 | 230
          overhead is added to no request         |          | -       | overhead: {cpu: 30m}               | 30  | 130
          the pod's own request replaces all      | 700      | 200     | resources: {requests: {cpu: 900m}} | 900 | 900
          """)
  void cpuIsThePeakOfThePod(
      String claim, String init, String main, String spec, long cpu, long scored) {
    PodDemand demand =
        PodDemand.of(
            pod("p", spec)
                .with("spec.initContainers", containers(init))
                .with("spec.containers", containers(main)));
    assertEquals(
        List.of(cpu, scored), List.of(demand.cpuMillis(), demand.scoredCpuMillis()), claim);
  }

  @Test
  void containerWithoutARequestScoresAs200MiB() {
    PodDemand demand = PodDemand.of(pod("p", "containers: [{}, {}]"));
    assertEquals(
        List.of(0L, 400L << 20), List.of(demand.memoryBytes(), demand.scoredMemoryBytes()));
  }
}
