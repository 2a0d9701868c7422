package dev.swarmsim.simulator.kube;

import dev.swarmsim.kubernetes.control.CacheChange;
import dev.swarmsim.kubernetes.control.Controller;
import dev.swarmsim.kubernetes.control.SyncPlan;
import dev.swarmsim.kubernetes.controller.ControllerTable;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.kube.imported.ClusterFile;
import dev.swarmsim.simulator.kube.imported.CustomResources;
import dev.swarmsim.simulator.kube.imported.StartingStore;
import dev.swarmsim.simulator.kube.wire.ProcessTimers;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** Adapts the controllers to an imported cluster, whose load and storage drivers are unknown. */
record ImportedControllers(ClusterFile file, LongSupplier nowNanos) {
  /** The first leader has listed all objects by then, and no step has changed one. */
  private static final long START_NANOS = 3 * Times.SECOND;

  /** Returns the controllers of a controller manager of the copy. */
  List<Controller> create(boolean cloud) {
    var adapted = new ArrayList<>(ControllerTable.create(cloud, file::hasUid));
    adapted.replaceAll(one ->
        one.name().equals("garbage-collector-controller")
            ? new Ignoring(
                one, change -> !change.after().isDeleting() && hasAbsentOwner(change.after()))
            : one);
    if (file.standIns().lazy()) {
      adapted.replaceAll(one ->
          StartingStore.DERIVING.contains(one.name())
              ? new Ignoring(one, this::isDerivedFrom)
              : one);
    }
    adapted.add(new AssumedProvisioner(file.capture()));
    if (!file.standIns().operators().isEmpty()) {
      adapted.add(file.operator());
    }
    return adapted;
  }

  /**
   * Returns whether an object's owner exists only in the real cluster. A step may create the
   * definition of a custom one, which then seems to be deleted.
   */
  private boolean hasAbsentOwner(Tree object) {
    return file.unsavedOwners().own(object)
        || (file.hasUid(object.uid())
            && object.trees(Owners.PATH).stream().anyMatch(CustomResources::isOne)
            && object.trees(Owners.PATH).stream().allMatch(owner -> ApiKind.of(owner).isEmpty()));
  }

  /**
   * Returns whether a change only lists an object that the starting store has taken into account.
   */
  private boolean isDerivedFrom(CacheChange change) {
    return nowNanos.getAsLong() < START_NANOS
        && change.before().isEmpty()
        && (change.kind() != ApiKind.POD
            || file.storeAt(ProcessTimers.EPOCH_NANOS).hasStatusOf(change.after()));
  }

  /** Keeps some changes from a controller. */
  private record Ignoring(Controller controller, Predicate<CacheChange> ignored)
      implements Controller {
    @Override
    public String name() {
      return controller.name();
    }

    @Override
    public void changed(CacheChange change, Consumer<String> enqueue) {
      if (!ignored.test(change)) {
        controller.changed(change, enqueue);
      }
    }

    @Override
    public void sync(String key, SyncPlan plan) {
      controller.sync(key, plan);
    }
  }
}
