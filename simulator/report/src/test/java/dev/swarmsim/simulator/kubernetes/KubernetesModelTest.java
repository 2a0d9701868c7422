package dev.swarmsim.simulator.kubernetes;

import static dev.swarmsim.simulator.kubernetes.ModelTimers.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.run.WorldChange;
import dev.swarmsim.simulator.run.WorldChange.MachineState;
import java.util.List;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KubernetesModelTest {
  private final KubernetesModel model = new KubernetesModel();

  @Test
  void largeDisruptedZoneEvictsANodeEvery100Seconds() {
    IntStream.range(0, 60).forEach(i -> model.apply(0, new ClusterEvent.NodeAdded("w" + i, "")));
    powerOff(40);

    assertEquals(List.of(353L, 453L, 553L), evictions());
  }

  @Test
  void zoneThatIsLostEntirelyIsEvictedAtTheNormalRate() {
    IntStream.range(0, 5)
        .forEach(i -> model.apply(0, new ClusterEvent.NodeAdded("w" + i, i < 3 ? "a" : "b")));
    powerOff(3);

    assertEquals(List.of(353L, 363L, 373L), evictions());
  }

  @Test
  void longSessionKeepsABoundedHistory() {
    long time = 0;
    for (int i = 0; i < 20_000; i++) {
      time += 601 * SECOND;
      model.apply(time, new ClusterEvent.ContainerKilled("web", "web.1"));
    }

    KubernetesComparison comparison = model.comparison(0, time, time);
    assertEquals(ComparisonLog.MAX_ENDED_SPANS + 1, comparison.spans().size());
    assertEquals(20_000 - ComparisonLog.MAX_ROWS, comparison.omittedRows());
    assertTrue(comparison.spansFromNanos() > time / 2);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void afterRandomFaultsAreHealedNoPhaseRemains(long seed) {
    var random = new SplittableRandom(seed);
    List<String> names = List.of("m1", "m2", "m3", "w1", "w2", "w3", "w4");
    names.forEach(
        name -> model.apply(0, new ClusterEvent.NodeAdded(name, "zone" + random.nextInt(2))));
    model.apply(0, new ClusterEvent.ManagersChanged(names.subList(0, 3), "m1"));
    var machines = new TreeMap<String, MachineState>();
    long time = 0;
    for (int i = 0; i < 500; i++) {
      time += random.nextLong(1L << random.nextInt(10)) * SECOND;
      machines.put(
          names.get(random.nextInt(names.size())),
          random.nextBoolean()
              ? MachineState.UP
              : List.of(MachineState.values()).get(random.nextInt(4)));
      change(time, machines);
    }

    change(time, new TreeMap<>());

    assertEquals(
        List.of(),
        model.comparison(0, time, time + 60 * SECOND).spans().stream()
            .filter(span -> span.toNanos().isEmpty())
            .toList());
  }

  private void powerOff(int workers) {
    var machines = new TreeMap<String, MachineState>();
    IntStream.range(0, workers).forEach(i -> machines.put("w" + i, MachineState.OFF));
    change(0, machines);
  }

  private void change(long time, SortedMap<String, MachineState> machines) {
    model.apply(time, new ClusterEvent.MachinesChanged(new WorldChange(time, machines, List.of())));
  }

  private List<Long> evictions() {
    return model.comparison(0, 0, 600 * SECOND).spans().stream()
        .filter(span -> span.phase() == KubernetesPhase.EVICTED)
        .map(span -> span.fromNanos() / SECOND)
        .toList();
  }
}
