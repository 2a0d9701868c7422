package dev.swarmsim.simulator.container.settings;

import dev.swarmsim.simulator.base.text.json.JsonView;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.json.ContainerSettings;
import dev.swarmsim.simulator.scenario.NodePlan;
import java.util.List;
import java.util.Optional;

/** What dockerd checks in {@code docker update} (moby, {@code container/container_unix.go}). */
public final class UpdateChecks {
  private UpdateChecks() {}

  /**
   * Checks the changed fields of {@code HostConfig}.
   *
   * @throws EngineException if they are invalid, or conflict with the container's settings
   */
  public static void run(JsonView changes, Container container, NodePlan machine) {
    CreateChecks.restartPolicy(changes.object("RestartPolicy"));
    ResourceChecks.check(changes, machine, true);
    conflict(changes, ContainerSettings.of(container).host())
        .ifPresent(reason -> {
          throw new EngineException(
              409, "Cannot update container %s: %s".formatted(container.id(), reason));
        });
    Optional<String> error =
        swapError(changes, container).or(() -> ResourceChecks.cgroupError(changes, container.id()));
    if (container.state().alive() && error.isPresent()) {
      throw Errors.unclassified(
          "Cannot update container %s: runc did not terminate successfully: exit status 1: %s\n"
              + ": unknown",
          container.id(), error.get());
    }
  }

  /** The kernel needs a memory limit that is not above that of memory and swap. */
  private static Optional<String> swapError(JsonView changes, Container container) {
    long swap = changes.number("MemorySwap");
    long memory = ContainerSettings.of(container).host().number("Memory");
    return swap > 0 && changes.number("Memory") == 0 && (memory == 0 || memory > swap)
        ? Optional.of(
            ResourceChecks.writeError(swap, "memory", container.id(), "memsw.limit_in_bytes"))
        : Optional.empty();
  }

  private static Optional<String> conflict(JsonView changes, JsonView before) {
    for (String limit : List.of("Period", "Quota")) {
      String text = "Conflicting options: %s cannot be updated as %s has already been set";
      if (changes.number("NanoCpus") > 0 && before.number("Cpu" + limit) > 0) {
        return Optional.of(text.formatted("Nano CPUs", "CPU " + limit));
      } else if (changes.number("Cpu" + limit) > 0 && before.number("NanoCpus") > 0) {
        return Optional.of(text.formatted("CPU " + limit, "NanoCPUs"));
      }
    }
    if (changes.number("Memory") > Math.max(0, ContainerSettings.swapBytes(before))
        && changes.number("MemorySwap") == 0) {
      return Optional.of(
          "Memory limit should be smaller than already set memoryswap limit, update the memoryswap"
              + " at the same time");
    }
    return before.flag("AutoRemove") && !changes.object("RestartPolicy").text("Name").matches("|no")
        ? Optional.of(
            "Restart policy cannot be updated because AutoRemove is enabled for the container")
        : Optional.empty();
  }
}
