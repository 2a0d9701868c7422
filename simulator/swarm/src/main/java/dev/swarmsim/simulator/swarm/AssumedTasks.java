package dev.swarmsim.simulator.swarm;

import dev.swarmsim.scheduler.model.StoreSnapshot;
import dev.swarmsim.simulator.engine.imported.ImportGap;
import dev.swarmsim.simulator.engine.imported.SwarmCapture;
import dev.swarmsim.simulator.engine.imported.SwarmFile;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.swarm.world.WorldCapture;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Gives tasks to services that were imported without any, by running the swarm. */
public final class AssumedTasks {
  private static final long RUN_NANOS = TimeUnit.MINUTES.toNanos(2);

  private AssumedTasks() {}

  /**
   * Returns the swarm with the tasks that its scheduler creates; unchanged if it has tasks or no
   * quorum.
   */
  public static SwarmFile addTo(SwarmFile file) {
    if (file.objects().getTasksCount() > 0
        || file.objects().getServicesCount() == 0
        || !file.hasQuorum()) {
      return file;
    }
    long begins = Math.max(0, file.capture().capturedNanos() - RUN_NANOS);
    WorldStage stage = WorldStage.open(file.spec("import"), RunOptions.DEFAULT, begins);
    stage.runTo(begins + RUN_NANOS);
    var placed =
        new SwarmCapture(file.objects(), stage.nowNanos(), file.hidden(), file.capture().notes());
    StoreSnapshot objects = WorldCapture.of(SwarmCluster.of(stage.cluster()).world()).objects();
    return objects.getTasksCount() == 0
        ? file
        : file.with(placed.with(objects, List.of(ImportGap.PLACEMENT.note())));
  }
}
