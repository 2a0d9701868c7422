package dev.swarmsim.simulator.swarm;

import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.docker.DockerCli;
import dev.swarmsim.simulator.docker.DockerResult;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.run.cluster.LivenessGoal;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import dev.swarmsim.simulator.swarm.world.SimWorld;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A swarm has converged if a write succeeds, the managers' stores are equal, and every service has
 * its tasks or reports why it cannot.
 */
final class SwarmConvergence implements LivenessGoal {

  /** Timeout after which the write is retried on the next manager. */
  private static final long WRITE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(20);

  private final SimWorld world;
  private CompletableFuture<DockerResult> write = new CompletableFuture<>();
  private long writeUntilNanos;
  private int attempts;
  private boolean written;

  SwarmConvergence(SimWorld world) {
    this.world = world;
  }

  @Override
  public boolean canConnect(List<String> managers) {
    return world.canConnect(managers);
  }

  @Override
  public Optional<String> missing(List<String> managers) {
    if (!written) {
      write(managers);
      if (!written) {
        return Optional.of("no write has succeeded");
      }
    }
    List<StoreView> stores =
        managers.stream().flatMap(manager -> world.objects(manager).stream()).toList();
    if (stores.isEmpty()) {
      return Optional.of("no manager of the core runs");
    }
    if (!stores.stream().allMatch(store -> objects(store).equals(objects(stores.getFirst())))) {
      return Optional.of("the managers' objects differ");
    }
    // Any of these managers may have dated a task; the clock furthest behind makes none look too
    // old.
    long wallNanos =
        managers.stream()
            .mapToLong(name -> world.network().clock(name).wallNanos())
            .min()
            .orElseThrow();
    return ServiceConvergence.problem(stores.getFirst(), wallNanos);
  }

  private void write(List<String> managers) {
    if (write.isDone() && write.join().exitCode() == 0) {
      written = true;
      return;
    }
    if (world.nowNanos() < writeUntilNanos && !write.isDone()) {
      return;
    }
    write.cancel(false);
    write = new CompletableFuture<>();
    String manager = managers.get(attempts % managers.size());
    Optional<Engine> engine = world.engine(manager);
    attempts++;
    if (engine.isPresent()) {
      writeUntilNanos = world.nowNanos() + WRITE_TIMEOUT_NANOS;
      write =
          new DockerCli(engine.get(), world)
              .run(
                  DockerCommandLine.parse(
                      "service create --detach --name alive-%d --replicas 0 nginx"
                          .formatted(attempts)));
    }
  }

  private static List<Object> objects(StoreView store) {
    return List.of(
        store.all(ObjectKind.NODE),
        store.all(ObjectKind.SERVICE),
        store.all(ObjectKind.TASK),
        store.all(ObjectKind.CLUSTER));
  }
}
