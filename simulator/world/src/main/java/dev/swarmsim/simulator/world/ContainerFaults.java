package dev.swarmsim.simulator.world;

import dev.swarmsim.simulator.container.ContainerLifecycle;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.host.MachinePlatform;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Applies faults to running containers. A target is a service ({@code web}) or one of its slots
 * ({@code web.1}). Each fault logs its effect, or that no container matched.
 */
public final class ContainerFaults {
  private final SimWorld world;

  ContainerFaults(SimWorld world) {
    this.world = world;
  }

  /** Makes containers exit immediately; their agents observe the exit. */
  public String die(List<String> targets, int code) {
    return each(targets, "dies with exit code " + code, (lifecycle, place) -> lifecycle.kill(code));
  }

  /**
   * A container fault's effect, and the action that ends it for containers that still run.
   *
   * @param effect a description; empty if there was none
   */
  public record Hit(String effect, Runnable ends) {}

  /** Makes the containers' health checks fail. */
  public Hit unhealthy(List<String> targets) {
    return lasting(targets, "becomes unhealthy", "recovers", ContainerLifecycle::failHealthChecks);
  }

  /** Makes the containers' processes hang. */
  public Hit hang(List<String> targets) {
    return lasting(targets, "hangs", "resumes", ContainerLifecycle::hang);
  }

  private Hit lasting(
      List<String> targets,
      String begins,
      String ends,
      BiConsumer<ContainerLifecycle, Boolean> act) {
    var hit = new LinkedHashMap<ContainerLifecycle, String>();
    String effect =
        each(
            targets,
            begins,
            (lifecycle, place) -> {
              // A service and one of its slots may both be named.
              if (hit.put(lifecycle, place) == null) {
                act.accept(lifecycle, true);
              }
            });
    return new Hit(
        effect,
        () ->
            hit.forEach(
                (lifecycle, place) -> {
                  if (lifecycle.runs()) {
                    act.accept(lifecycle, false);
                    world.faults().log(place + " " + ends);
                  }
                }));
  }

  /**
   * Makes the registry unreachable, or reachable again.
   *
   * @return a description of the effect so far
   */
  public Supplier<String> registryDown(List<String> names, boolean down) {
    var effects = new ArrayList<Supplier<String>>();
    for (String name : names) {
      MachinePlatform ground = world.machine(name).containers().platform();
      long before = ground.pullsFailed();
      ground.registryDown(down);
      effects.add(
          () -> {
            long failed = ground.pullsFailed() - before;
            return failed == 0 ? "" : EffectText.count(failed, "pull") + " failed on " + name;
          });
    }
    world
        .faults()
        .log(
            "%s %s"
                .formatted(
                    String.join(", ", names),
                    down ? "cannot reach the registry" : "can reach the registry again"));
    return () -> DiskFaults.together(effects);
  }

  private String each(
      List<String> targets, String does, BiConsumer<ContainerLifecycle, String> act) {
    var hit = new ArrayList<String>();
    for (String target : targets) {
      var names = new ArrayList<String>();
      for (String machine : world.names()) {
        for (ContainerLifecycle lifecycle :
            world.machine(machine).containers().tasks().running(target)) {
          String place = name(lifecycle) + " on " + machine;
          names.add(place);
          act.accept(lifecycle, place);
        }
      }
      if (names.isEmpty()) {
        world.faults().miss("no container of " + target + " runs");
      } else {
        world.faults().log("%s %s".formatted(String.join(", ", names), does));
      }
      hit.addAll(names);
    }
    String counted = EffectText.count(hit.size(), "container");
    return hit.isEmpty() ? "" : counted + " hit";
  }

  private static String name(ContainerLifecycle lifecycle) {
    String name = lifecycle.container().map(Container::name).orElseThrow();
    return name.substring(0, name.lastIndexOf('.'));
  }
}
