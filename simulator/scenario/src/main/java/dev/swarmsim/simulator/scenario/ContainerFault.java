package dev.swarmsim.simulator.scenario;

import static dev.swarmsim.simulator.scenario.FaultKind.Trait.LASTS;

import java.util.List;

/**
 * Faults of containers and image pulls.
 *
 * <p>Later releases add cases, so a switch needs a default.
 */
public sealed interface ContainerFault extends Fault {

  /** Returns this family's rows of the {@link FaultCatalogue}. */
  static List<FaultKind<?>> kinds() {
    var tasks = FaultKey.subject(ValueFormats.TASKS);
    var down = FaultKey.subject(ValueFormats.oneOf(List.of("down")), "down");
    var code = FaultKey.optional("code", ValueFormats.integer(0, 255), 1, "the exit code");
    var on =
        FaultKey.optional("on", ValueFormats.TARGET, Target.Group.ALL, "the affected machines");
    return List.of(
        FaultKind.of("die", Die.class, v -> new Die(v.get(tasks), v.get(code)))
            .key(tasks, Die::tasks)
            .key(code, Die::code)
            .random("{die: $SERVICE, code: 0..3}")
            .needs(Capability.CONTAINERS)
            .help("the running containers of a service or slot exit", "{die: web.1, code: 3}"),
        FaultKind.of("unhealthy", Unhealthy.class, v -> new Unhealthy(v.get(tasks)))
            .key(tasks, Unhealthy::tasks)
            .traits(LASTS)
            .random("{unhealthy: $SERVICE}")
            .needs(Capability.CONTAINERS)
            .help("the health checks of running containers fail", "{unhealthy: web.1, for: 20s}"),
        FaultKind.of("hang", Hang.class, v -> new Hang(v.get(tasks)))
            .key(tasks, Hang::tasks)
            .traits(LASTS)
            .random("{hang: $SERVICE}")
            .needs(Capability.CONTAINERS)
            .help(
                "running containers hang: they ignore requests and signals, and fail health checks",
                "{hang: web, for: 1m}"),
        FaultKind.of("registry", RegistryDown.class, v -> new RegistryDown(v.get(on)))
            .key(down, _ -> "down")
            .key(on, RegistryDown::target)
            .traits(LASTS)
            .random("{registry: down, on: {any: [all, workers, a-live-worker]}}")
            .needs(Capability.CONTAINERS)
            .help(
                "the registry is unreachable, so missing images cannot be pulled",
                "{registry: down, on: workers, for: 1m}"));
  }

  /**
   * Running containers exit.
   *
   * @param tasks services ({@code web}: all their running containers) or slots ({@code web.1})
   * @param code their exit code, 0 to 255
   */
  record Die(List<String> tasks, int code) implements ContainerFault {
    public Die {
      tasks = List.copyOf(tasks);
    }

    @Override
    public String toString() {
      return "die %s with exit code %d".formatted(String.join(", ", tasks), code);
    }
  }

  /**
   * The health checks of running containers fail.
   *
   * @param tasks services or slots
   */
  record Unhealthy(List<String> tasks) implements ContainerFault {
    public Unhealthy {
      tasks = List.copyOf(tasks);
    }

    @Override
    public String toString() {
      return "unhealthy " + String.join(", ", tasks);
    }
  }

  /**
   * Running containers hang: they fail health checks, and ignore requests and signals.
   *
   * @param tasks services or slots
   */
  record Hang(List<String> tasks) implements ContainerFault {
    public Hang {
      tasks = List.copyOf(tasks);
    }

    @Override
    public String toString() {
      return "hang " + String.join(", ", tasks);
    }
  }

  /**
   * The registry is unreachable, so missing images cannot be pulled.
   *
   * @param target the affected machines
   */
  record RegistryDown(Target target) implements ContainerFault {
    @Override
    public String toString() {
      return "registry down on " + target;
    }
  }
}
