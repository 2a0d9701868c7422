package dev.swarmsim.simulator.kubernetes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.simulator.run.WorldChange;
import dev.swarmsim.simulator.run.WorldChange.CutLink;
import dev.swarmsim.simulator.run.WorldChange.MachineState;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;

@Tag("slow")
class NodeRulesProperties {
  private static final List<String> MANAGERS = List.of("m1", "m2", "m3");
  private static final List<String> NODES =
      List.of("m1", "m2", "m3", "w1", "w2", "w3", "w4", "w5", "w6", "w7", "w8");
  private static final List<MachineState> STATES = List.of(MachineState.values());
  private static final int CHANGES = 40;

  @Property(tries = 1000, seed = "20261226")
  void readingOnlyLostWorkersEqualsReadingAllNodes(@ForAll long seed) {
    assertEquals(compare(seed, true), compare(seed, false));
  }

  /** A link between unknown machines, which changes every time, makes the model read all nodes. */
  private static KubernetesComparison compare(long seed, boolean readsAll) {
    var random = new Random(seed);
    var model = new KubernetesModel();
    var states = new TreeMap<String, MachineState>();
    for (String node : NODES) {
      states.put(node, MachineState.UP);
      model.apply(0, new ClusterEvent.NodeAdded(node, "zone" + random.nextInt(2)));
    }
    model.apply(0, new ClusterEvent.ManagersChanged(MANAGERS, "m1"));
    long nanos = 0;
    for (int i = 0; i < CHANGES; i++) {
      nanos += random.nextInt(random.nextBoolean() ? 3 : 120) * ModelTimers.SECOND;
      for (int changed = random.nextInt(3); changed > 0; changed--) {
        MachineState state = STATES.get(random.nextInt(STATES.size()));
        String node = NODES.get(random.nextInt(NODES.size()));
        states.put(node, MANAGERS.contains(node) && random.nextBoolean() ? MachineState.UP : state);
      }
      List<CutLink> cut = readsAll ? List.of(new CutLink("x", "y" + i)) : List.of();
      model.apply(nanos, new ClusterEvent.MachinesChanged(new WorldChange(nanos, states, cut)));
    }
    return model.comparison(0, nanos, nanos + 1000 * ModelTimers.SECOND);
  }
}
