package dev.swarmsim.simulator.world;

import dev.swarmsim.simulator.machine.Injection;
import dev.swarmsim.simulator.machine.fault.Injectors;
import dev.swarmsim.simulator.scenario.ContainerFault;
import java.util.List;
import java.util.function.Supplier;

/**
 * Faults of containers, with their effects as texts.
 *
 * @deprecated run the fault as a step, with {@code WorldStage.act}
 */
@Deprecated
public final class ContainerFaults {
  /** A fault's effect, empty if it had none, and the action that ends it. */
  public record Hit(String effect, Runnable ends) {}

  private final Injectors faults;
  private final ContainerInjector containers;

  ContainerFaults(Injectors faults, ContainerInjector containers) {
    this.faults = faults;
    this.containers = containers;
  }

  public String die(List<String> targets, int code) {
    return inject(new ContainerFault.Die(targets, code)).effect();
  }

  public Hit unhealthy(List<String> targets) {
    return inject(new ContainerFault.Unhealthy(targets));
  }

  public Hit hang(List<String> targets) {
    return inject(new ContainerFault.Hang(targets));
  }

  public Supplier<String> registryDown(List<String> names, boolean down) {
    var injection = new Injection(faults.infrastructure());
    containers.registryDown(names, down, injection);
    return Faults.laterText(injection);
  }

  private Hit inject(ContainerFault fault) {
    Injection injection = faults.intoSoftware(fault);
    return new Hit(Faults.text(injection), injection::end);
  }
}
