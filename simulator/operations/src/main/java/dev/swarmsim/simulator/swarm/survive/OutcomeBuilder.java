package dev.swarmsim.simulator.swarm.survive;

import dev.swarmsim.scheduler.model.Resources;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.placement.NodeUsage;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.survive.LossOutcome;
import dev.swarmsim.simulator.swarm.rehearsal.SwarmState;
import dev.swarmsim.simulator.text.NaturalOrder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Classifies services after a failure, by the same rules for the model and for a run. */
final class OutcomeBuilder {
  private final SwarmState before;
  private final List<LossOutcome.Shortage> shortages = new ArrayList<>();
  private final List<String> interrupted = new ArrayList<>();
  private final List<String> withoutData = new ArrayList<>();

  OutcomeBuilder(SwarmState before) {
    this.before = before;
  }

  /**
   * Adds a service.
   *
   * @param fewest the lowest number of running tasks
   * @param running the number of running tasks in the end
   * @param reason supplies the reason if the service is short
   */
  void add(Service service, int fewest, int running, Supplier<String> reason) {
    int ran = before.running(service).size();
    if (ran == 0 || !before.isSteady(service)) {
      return;
    }
    String name = ObjectKind.SERVICE.name(service);
    // A global service is expected to shrink with the swarm.
    if (service.getSpec().hasGlobal() ? running == 0 : running < ran) {
      shortages.add(new LossOutcome.Shortage(name, running, before.desired(service), reason.get()));
    } else if (fewest == 0) {
      interrupted.add(name);
    }
    if (running > fewest
        && service.getSpec().hasReplicated()
        && !SwarmState.localVolumes(service).isEmpty()) {
      withoutData.add(name);
    }
  }

  LossOutcome build(boolean quorum, Stream<NodeUsage> remaining) {
    shortages.sort(Comparator.comparing(LossOutcome.Shortage::service, NaturalOrder.INSTANCE));
    interrupted.sort(NaturalOrder.INSTANCE);
    withoutData.sort(NaturalOrder.INSTANCE);
    return new LossOutcome(
        quorum,
        List.copyOf(shortages),
        List.copyOf(interrupted),
        List.copyOf(withoutData),
        remaining.map(usage -> fill(before.name(usage.id()), usage)).max(LossOutcome.Fill.ORDER));
  }

  private static LossOutcome.Fill fill(String name, NodeUsage usage) {
    Resources total = usage.node().getDescription().getResources();
    int memory = reserved(total.getMemoryBytes(), usage.available().memoryBytes());
    int cpu = reserved(total.getNanoCpus(), usage.available().nanoCpus());
    return new LossOutcome.Fill(
        name, Math.max(memory, cpu), cpu > memory ? "CPU" : "memory", usage.activeTasks());
  }

  private static int reserved(long total, long available) {
    return total == 0 ? 0 : (int) Math.round(100.0 * (total - available) / total);
  }
}
