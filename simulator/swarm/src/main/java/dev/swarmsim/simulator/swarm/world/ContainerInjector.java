package dev.swarmsim.simulator.swarm.world;

import dev.swarmsim.simulator.container.ContainerLifecycle;
import dev.swarmsim.simulator.container.host.MachinePlatform;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.machine.FaultEffect;
import dev.swarmsim.simulator.machine.FaultHolds;
import dev.swarmsim.simulator.machine.Injection;
import dev.swarmsim.simulator.scenario.ContainerFault;
import dev.swarmsim.simulator.swarm.world.node.Machine;
import dev.swarmsim.simulator.swarm.world.node.Machines;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Applies faults to running containers. A target is a service ({@code web}) or one of its slots
 * ({@code web.1}).
 */
final class ContainerInjector {
  private record ContainersHit(int containers) implements FaultEffect {
    @Override
    public String describe() {
      return FaultEffect.count(containers, "container") + " hit";
    }
  }

  private record PullsFailed(String machine, long pulls) implements FaultEffect {
    @Override
    public String describe() {
      return FaultEffect.count(pulls, "pull") + " failed on " + machine;
    }
  }

  private final Machines machines;

  ContainerInjector(Machines machines) {
    this.machines = machines;
  }

  void inject(ContainerFault fault, Injection injection, FaultHolds holds) {
    switch (fault) {
      case ContainerFault.Die(var tasks, var code) ->
          each(
              tasks,
              injection,
              "dies with exit code " + code,
              (lifecycle, _) -> lifecycle.kill(code));
      case ContainerFault.Unhealthy(var tasks) ->
          lasting(
              withHealthChecks(tasks, injection),
              injection,
              "becomes unhealthy",
              "recovers",
              ContainerLifecycle::failHealthChecks);
      case ContainerFault.Hang(var tasks) ->
          lasting(tasks, injection, "hangs", "resumes", ContainerLifecycle::hang);
      case ContainerFault.RegistryDown(var target) -> {
        registryDown(target.names(), true, injection);
        injection.onEnd(
            holds.hold(
                fault.getClass(),
                target.names(),
                true,
                false,
                (names, down) -> registryDown(names, down, injection.next())));
      }
    }
  }

  /** Leaves out the targets whose containers have no health check that could fail. */
  private List<String> withHealthChecks(List<String> targets, Injection injection) {
    var checked = new ArrayList<String>();
    for (String target : targets) {
      List<ContainerLifecycle> running =
          machines.all().stream()
              .flatMap(machine -> machine.containers().tasks().running(target).stream())
              .toList();
      if (!running.isEmpty()
          && running.stream()
              .allMatch(one -> one.container().orElseThrow().health() == Container.Health.NONE)) {
        injection.miss(target, target + " has no health check");
      } else {
        checked.add(target);
      }
    }
    return checked;
  }

  /** Makes the registry unreachable, or reachable again. */
  void registryDown(List<String> names, boolean down, Injection injection) {
    for (String name : names) {
      MachinePlatform platform = machines.named(name).containers().platform();
      if (down) {
        injection.count(platform::pullsFailed, pulls -> new PullsFailed(name, pulls));
      }
      platform.registryDown(down);
    }
    injection.log(
        String.join(", ", names)
            + (down ? " cannot reach the registry" : " can reach the registry again"));
  }

  private void lasting(
      List<String> targets,
      Injection injection,
      String begins,
      String ends,
      BiConsumer<ContainerLifecycle, Boolean> set) {
    var hit = new LinkedHashMap<ContainerLifecycle, String>();
    each(
        targets,
        injection,
        begins,
        (lifecycle, place) -> {
          // A service and one of its slots may both be named.
          if (hit.put(lifecycle, place) == null) {
            set.accept(lifecycle, true);
          }
        });
    injection.onEnd(() ->
        hit.forEach((lifecycle, place) -> {
          if (lifecycle.runs()) {
            set.accept(lifecycle, false);
            injection.log(place + " " + ends);
          }
        }));
  }

  private void each(
      List<String> targets,
      Injection injection,
      String does,
      BiConsumer<ContainerLifecycle, String> act) {
    int hit = 0;
    for (String target : targets) {
      var places = new ArrayList<String>();
      for (Machine machine : machines.all()) {
        for (ContainerLifecycle lifecycle : machine.containers().tasks().running(target)) {
          places.add(name(lifecycle) + " on " + machine.hostname());
          act.accept(lifecycle, places.getLast());
        }
      }
      if (places.isEmpty()) {
        injection.miss(target, "no container of " + target + " runs");
      } else {
        injection.log(String.join(", ", places) + " " + does);
      }
      hit += places.size();
    }
    if (hit > 0) {
      injection.add(new ContainersHit(hit));
    }
  }

  private static String name(ContainerLifecycle lifecycle) {
    String name = lifecycle.container().map(Container::name).orElseThrow();
    return name.substring(0, name.lastIndexOf('.'));
  }
}
