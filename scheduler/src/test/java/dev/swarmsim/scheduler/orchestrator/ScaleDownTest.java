package dev.swarmsim.scheduler.orchestrator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScaleDownTest {
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void everyRangeEqualsThatOfSortingAllSlots(long seed) {
    var random = new SplittableRandom(seed);
    var order = new ScaleDown();
    List<List<Task>> slots = new ArrayList<>();
    for (int number = 1; number <= 300; number++) {
      slots.add(slot(number, random));
      order.add(slots.getLast());
      if (random.nextInt(3) == 0) {
        order.remove(slots.remove(random.nextInt(slots.size())));
      }
      int skip = random.nextInt(slots.size() + 1);
      int count = random.nextInt(20);

      assertEquals(
          sorted(slots).stream().skip(skip).limit(count).toList(), order.bestFirst(skip, count));
    }
  }

  private static List<Task> slot(int number, SplittableRandom random) {
    Task.Builder task = Task.newBuilder().setSlot(number).setNodeId("n".repeat(random.nextInt(6)));
    task.getStatusBuilder().setState(random.nextBoolean() ? TaskState.RUNNING : TaskState.STARTING);
    return Collections.nCopies(random.nextInt(10) == 0 ? 2 : 1, task.build());
  }

  /** Two stable sorts, as in SwarmKit. */
  private static List<List<Task>> sorted(List<List<Task>> slots) {
    var sorted = new ArrayList<>(slots);
    sorted.sort(
        Comparator.comparing(slot -> slot.getFirst().getStatus().getState() != TaskState.RUNNING));
    var onNode = new TreeMap<String, Integer>();
    var copies = new TreeMap<Long, Integer>();
    for (List<Task> slot : sorted) {
      Task task = slot.getFirst();
      boolean settled = slot.size() == 1 && !task.getNodeId().isEmpty();
      copies.put(
          task.getSlot(),
          settled ? onNode.merge(task.getNodeId(), 1, Integer::sum) : Integer.MAX_VALUE);
    }
    sorted.sort(Comparator.comparing(slot -> copies.get(slot.getFirst().getSlot())));
    return sorted;
  }
}
