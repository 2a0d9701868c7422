package dev.swarmsim.simulator.engine.imported;

import dev.swarmsim.scheduler.model.Config;
import dev.swarmsim.scheduler.model.ConfigSpec;
import dev.swarmsim.scheduler.model.ControlRequest;
import dev.swarmsim.scheduler.model.Platform;
import dev.swarmsim.scheduler.model.SecretSpec;
import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.scheduler.model.StoreSnapshot;
import dev.swarmsim.scheduler.model.TaskSpec;
import dev.swarmsim.simulator.engine.ImageName;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Rewrites updates of imported objects, so that what would be no change in the real swarm is none
 * in the simulation.
 */
final class UnchangedValues {
  private final HiddenValues hidden;
  private final OlderEngine engine;
  private final StatedDefaults defaults;
  private final Set<String> placeholders;
  private final Map<String, TaskSpec> templates = new HashMap<>();

  /** Secrets and configs whose data was not available. */
  private final Set<String> unknownData = new HashSet<>();

  UnchangedValues(StoreSnapshot objects, SwarmCapture capture, String text) {
    this.hidden = capture.hidden();
    this.defaults = new StatedDefaults(objects, capture);
    this.engine = OlderEngine.of(objects);
    this.placeholders =
        HiddenValues.PLACEHOLDER
            .matcher(text)
            .results()
            .map(found -> found.group())
            .collect(Collectors.toCollection(HashSet::new));
    objects
        .getServicesList()
        .forEach(service -> templates.put(service.getId(), service.getSpec().getTask()));
    objects.getSecretsList().forEach(secret -> unknownData.add(secret.getId()));
    for (Config config : objects.getConfigsList()) {
      String data = config.getSpec().getData().toStringUtf8();
      if (data.isEmpty() || (HiddenValues.isHidden(data) && !hidden.canCompare())) {
        unknownData.add(config.getId());
      } else if (HiddenValues.isHidden(data)) {
        placeholders.add(data);
      }
    }
  }

  ControlRequest restoreIn(ControlRequest request) {
    ControlRequest.Builder changed = request.toBuilder();
    if (request.hasUpdateService()) {
      String id = request.getUpdateService().getId();
      ServiceSpec.Builder spec = changed.getUpdateServiceBuilder().getSpecBuilder();
      fields(id).replaceIn(spec);
      adapt(spec, templates.getOrDefault(id, TaskSpec.getDefaultInstance()));
      defaults.restoreIn(id, spec);
    } else if (request.hasCreateService()) {
      adapt(changed.getCreateServiceBuilder().getSpecBuilder(), TaskSpec.getDefaultInstance());
    } else if (request.hasUpdateConfig()) {
      String id = request.getUpdateConfig().getId();
      ConfigSpec.Builder spec = changed.getUpdateConfigBuilder().getSpecBuilder();
      fields(id).replaceIn(unknownData.contains(id) ? spec.clearData() : spec);
    } else if (request.hasUpdateSecret()) {
      String id = request.getUpdateSecret().getId();
      SecretSpec.Builder spec = changed.getUpdateSecretBuilder().getSpecBuilder();
      fields(id).replaceIn(unknownData.contains(id) ? spec.clearData() : spec);
    }
    return changed.build();
  }

  private PrivateFields fields(String ownerId) {
    return new PrivateFields((_, name, value) ->
        hidden.canCompare()
            ? Optional.of(hidden.placeholder(ownerId, name, value)).filter(placeholders::contains)
            : Optional.empty());
  }

  private void adapt(ServiceSpec.Builder spec, TaskSpec imported) {
    restoreImage(spec, imported);
    if (spec.getTask().hasContainer()) {
      engine.dropUnknown(spec.getTaskBuilder().getContainerBuilder(), imported.getContainer());
    }
  }

  /**
   * Replaces the digest and platforms that the simulated registry has invented with those from the
   * real one.
   */
  private static void restoreImage(ServiceSpec.Builder spec, TaskSpec imported) {
    ImageName image = ImageName.of(spec.getTask().getContainer().getImage());
    boolean invented =
        image.digest().equals(Optional.of(ImageName.of(image.tagged()).manifestDigest()));
    String known = imported.getContainer().getImage();
    if (invented && image.tagged().equals(ImageName.of(known).tagged())) {
      spec.getTaskBuilder().getContainerBuilder().setImage(known);
    }
    List<Platform> platforms = imported.getPlacement().getPlatformsList();
    if (invented
        || (!platforms.isEmpty() && spec.getTask().getPlacement().getPlatformsCount() == 0)) {
      spec.getTaskBuilder().getPlacementBuilder().clearPlatforms().addAllPlatforms(platforms);
    }
  }
}
