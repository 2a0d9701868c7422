package dev.swarmsim.simulator.container.host;

import dev.swarmsim.scheduler.Defaults;
import dev.swarmsim.simulator.container.ContainerLifecycle;
import dev.swarmsim.simulator.engine.Container;
import java.util.ArrayList;
import java.util.concurrent.CompletableFuture;

/** Stops a machine's containers when its daemon shuts down (moby, {@code Daemon.Shutdown}). */
public final class ContainerShutdown {
  private ContainerShutdown() {}

  /** Stops all containers concurrently, each with its grace period; completes when none runs. */
  public static CompletableFuture<Void> stopAll(ContainerRuntime containers) {
    containers.standalone().all().forEach(StandaloneContainer::suspendRestarts);
    var exits = new ArrayList<CompletableFuture<Integer>>();
    for (Container container : containers.all()) {
      ContainerLifecycle lifecycle = containers.withId(container.id()).orElseThrow().lifecycle();
      if (container.state() == Container.State.PAUSED) {
        lifecycle.pause(false);
      }
      if (lifecycle.runs()) {
        exits.add(lifecycle.nextEnd());
        lifecycle.stopByUser(
            Defaults.stopGracePeriodNanos(container.task().getSpec().getContainer()));
      } else {
        lifecycle.cancel();
      }
    }
    return CompletableFuture.allOf(exits.toArray(CompletableFuture<?>[]::new));
  }
}
