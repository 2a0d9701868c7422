package dev.swarmsim.simulator.container.local;

import dev.swarmsim.scheduler.model.GenericResource;
import dev.swarmsim.scheduler.model.Resources;
import dev.swarmsim.simulator.scenario.HostSetup.Units;
import dev.swarmsim.simulator.scenario.NodePlan;
import java.util.List;

/** The CPUs, memory and generic resources that an Engine advertises. */
public final class EngineResources {
  private EngineResources() {}

  public static Resources of(NodePlan plan) {
    var resources =
        Resources.newBuilder().setNanoCpus(plan.nanoCpus()).setMemoryBytes(plan.memoryBytes());
    plan.host()
        .genericResources()
        .forEach((kind, units) -> resources.addAllGeneric(generic(kind, units)));
    return resources.build();
  }

  private static List<GenericResource> generic(String kind, Units units) {
    var resource = GenericResource.newBuilder().setKind(kind);
    return switch (units) {
      case Units.Discrete(long count) -> List.of(resource.setCount(count).build());
      case Units.Named(var names) ->
          names.stream().map(name -> resource.setName(name).build()).toList();
    };
  }
}
