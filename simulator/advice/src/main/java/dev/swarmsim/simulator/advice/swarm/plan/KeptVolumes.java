package dev.swarmsim.simulator.advice.swarm.plan;

import dev.swarmsim.scheduler.model.Mount;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.TaskSpec;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.advice.swarm.rehearsal.SwarmState;
import dev.swarmsim.simulator.base.text.NaturalOrder;
import dev.swarmsim.simulator.base.text.Prose;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/**
 * Finds changes of a named volume that cannot take effect. A node creates the volume for its first
 * task, and from then on ignores the options and labels of mounts (moby, volume/service).
 */
final class KeptVolumes {
  private KeptVolumes() {}

  /** Returns a warning for each existing volume whose definition a service changes. */
  static List<String> of(SwarmState before, Service service) {
    TaskSpec old =
        before
            .store()
            .get(ObjectKind.SERVICE, service.getId())
            .orElse(Service.getDefaultInstance())
            .getSpec()
            .getTask();
    var warnings = new LinkedHashSet<String>();
    for (Mount mount : volumes(service.getSpec().getTask())) {
      volumes(old).stream()
          .filter(earlier -> earlier.getSource().equals(mount.getSource()))
          .findFirst()
          .flatMap(earlier -> changedPart(earlier.getVolume(), mount.getVolume()))
          .map(part -> warning(before, mount.getSource(), part))
          .ifPresent(warnings::add);
    }
    return List.copyOf(warnings);
  }

  private static List<Mount> volumes(TaskSpec spec) {
    return spec.getContainer().getMountsList().stream()
        .filter(mount -> mount.getType() == Mount.Type.VOLUME && !mount.getSource().isEmpty())
        .toList();
  }

  private static Optional<String> changedPart(Mount.VolumeOptions old, Mount.VolumeOptions now) {
    if (!old.getDriver().getOptionsMap().equals(now.getDriver().getOptionsMap())) {
      return Optional.of("driver options");
    }
    return old.getLabelsMap().equals(now.getLabelsMap()) ? Optional.empty() : Optional.of("labels");
  }

  /** The tasks that have had a container show on which nodes the volume exists. */
  private static String warning(SwarmState before, String volume, String part) {
    List<String> nodes =
        before.store().all(ObjectKind.TASK).stream()
            .filter(task -> !task.getStatus().getContainerId().isEmpty())
            .filter(task ->
                volumes(task.getSpec()).stream().map(Mount::getSource).anyMatch(volume::equals))
            .map(task -> before.name(task.getNodeId()))
            .distinct()
            .sorted(NaturalOrder.INSTANCE)
            .toList();
    return "the new %s of volume %s have no effect on %s; give the volume a new name, or remove it there"
        .formatted(
            part,
            volume,
            nodes.isEmpty() ? "a node that has it" : Prose.list(nodes) + ", where it exists");
  }
}
