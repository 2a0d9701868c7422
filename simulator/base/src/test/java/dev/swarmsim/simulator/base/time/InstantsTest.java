package dev.swarmsim.simulator.base.time;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class InstantsTest {
  private final EventQueue queue = new EventQueue();
  private final Instants instants = queue.instants();
  private final List<String> seen = new ArrayList<>();

  private void run() {
    while (instants.nextNanos() < Long.MAX_VALUE) {
      instants.step();
      instants.endIfOver();
    }
  }

  @Test
  void observerSeesAnExpiryWithoutAnEvent() {
    Supplier<Boolean> late = queue.changes().keep(Set.of(), () -> queue.changes().hasCome(7));
    instants.observe(() -> seen.add(queue.nowNanos() + " " + late.get()));
    queue.at(9, () -> {});

    run();

    assertEquals(List.of("0 false", "7 true"), seen);
    assertEquals(1, queue.executed());
  }

  @Test
  void observerRunsOnlyAfterAChangeUnlessOnePolls() {
    instants.observe(() -> seen.add(Long.toString(queue.nowNanos())));
    queue.at(1, () -> queue.changes().report(WorldPart.OBJECTS));
    queue.at(2, () -> {});
    queue.at(3, () -> queue.changes().ofMachine().report(WorldPart.CONTAINERS));
    queue.at(4, () -> instants.poll(() -> true));
    queue.at(5, () -> {});

    run();

    assertEquals(List.of("0", "1", "3", "4", "5"), seen);
  }

  @Test
  void endOfATimeFollowsEventsThatEventsAdd() {
    instants.atEndOf(5, () -> seen.add("end"));
    queue.at(5, () -> queue.after(0, () -> queue.after(0, () -> seen.add("event"))));

    run();

    assertEquals(List.of("event", "end"), seen);
  }
}
