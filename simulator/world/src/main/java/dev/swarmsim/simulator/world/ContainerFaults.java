package dev.swarmsim.simulator.world;

import dev.swarmsim.simulator.container.Life;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.host.MachineGround;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Does to running containers what a scenario's faults say. A target is a service ({@code web}: all
 * its running containers) or a slot of one ({@code web.1}). Each fault tells what it did; one that
 * found nothing running says that too.
 */
public final class ContainerFaults {
  private final SimWorld world;

  ContainerFaults(SimWorld world) {
    this.world = world;
  }

  /** They end at once with an exit code; their agents see it. */
  public String die(List<String> targets, int code) {
    return each(targets, "dies with exit code " + code, (life, place) -> life.die(code));
  }

  /**
   * What a fault did to containers, and what ends it for those that still run.
   *
   * @param effect what it did, in words; empty for nothing
   */
  public record Hit(String effect, Runnable ends) {}

  /** Their health checks fail from now on. */
  public Hit unhealthy(List<String> targets) {
    return lasting(targets, "falls ill", "recovers", Life::sick);
  }

  /** Their processes stand still from now on. */
  public Hit hang(List<String> targets) {
    return lasting(targets, "hangs", "goes on", Life::hang);
  }

  private Hit lasting(
      List<String> targets, String begins, String ends, BiConsumer<Life, Boolean> act) {
    var hit = new LinkedHashMap<Life, String>();
    String effect =
        each(
            targets,
            begins,
            (life, place) -> {
              // A service and one of its slots may both be named.
              if (hit.put(life, place) == null) {
                act.accept(life, true);
              }
            });
    return new Hit(
        effect,
        () ->
            hit.forEach(
                (life, place) -> {
                  if (life.runs()) {
                    act.accept(life, false);
                    world.faults().log(place + " " + ends);
                  }
                }));
  }

  /**
   * Machines reach no registry from now on, or do again.
   *
   * @return who says what it has done so far
   */
  public Supplier<String> registryDown(List<String> names, boolean down) {
    var effects = new ArrayList<Supplier<String>>();
    for (String name : names) {
      MachineGround ground = world.machine(name).containers().ground();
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
                    down ? "can reach no registry" : "can reach the registry again"));
    return () -> DiskFaults.together(effects);
  }

  private String each(List<String> targets, String does, BiConsumer<Life, String> act) {
    var hit = new ArrayList<String>();
    for (String target : targets) {
      var names = new ArrayList<String>();
      for (String machine : world.names()) {
        for (Life life : world.machine(machine).containers().tasks().running(target)) {
          String place = name(life) + " on " + machine;
          names.add(place);
          act.accept(life, place);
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

  private static String name(Life life) {
    String name = life.container().map(Container::name).orElseThrow();
    return name.substring(0, name.lastIndexOf('.'));
  }
}
